/** Moves the cluster to a moment of a picture. The picture stays as it was, so that its later moments can be chosen too. */
import { timesIn } from '../../../lib/picture/lanes/choose-time.ts';
import { can } from '../../route/capabilities.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { shows } from '../layout/controls.ts';
import { type OpenCloseUp, shownPicture } from './shown.svelte.ts';

interface Held {
  readonly closeUp: OpenCloseUp;
  readonly branch: string;
  /** The picture's first time. */
  readonly from: number;
  /** `world.resets` before the last choice. */
  readonly resets: number;
}

class ChosenMoment {
  held = $state.raw<Held | undefined>();

  get isOffered(): boolean {
    return can.interact && can.query && (shows('time') || lifecycle.isInPast);
  }

  choose(at: number): void {
    const { closeUp, layout } = shownPicture;
    if (closeUp === undefined || closeUp.isStale) return;
    const from = Math.min(...timesIn(layout?.shapes ?? []).map((times) => times.from));
    this.held = { closeUp, from, branch: world.playback.branch, resets: world.resets };
    world.seek(at);
  }

  /**
   * Lets the picture follow the cluster again: in the present, on another branch, or before its first time.
   * @param isAnswered whether the picture of the shown time has come.
   */
  follow(isAnswered: boolean): void {
    const { held } = this;
    if (held === undefined) return;
    const hasArrived = isAnswered && held.resets !== world.resets;
    const isOutside = !lifecycle.isInPast || world.now < held.from;
    if (held.branch !== world.playback.branch || (hasArrived && isOutside)) this.held = undefined;
  }
}

export const chosenMoment = new ChosenMoment();
