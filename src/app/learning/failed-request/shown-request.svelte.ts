/** The failed request that the page shows, and the way back from it. */
import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
import type { RequestExplanation } from '../../../worker/protocol.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { help } from '../diagnosis/help.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { world } from '../../state/world.svelte.ts';

/** The page's state before it went to the first request. */
interface Departure {
  readonly wasPlaying: boolean;
  readonly wasAtEnd: boolean;
  readonly focused: Element | null;
  /** The causes of requests until this time spoil no task. */
  readonly solvedUntil: number;
}

const hintId = ({ stream, number }: VisitorRequest): string => `request/${stream}/${number}`;

class ShownRequest {
  current = $state.raw<VisitorRequest>();
  /** Set once the world has reached the request. */
  explanation = $state.raw<RequestExplanation>();
  #departure = $state.raw<Departure>();

  get showsCause(): boolean {
    const { current } = this;
    if (current === undefined || help.level === 'none') return false;
    const isSolved = current.endedAt <= (this.#departure?.solvedUntil ?? 0);
    return isSolved || help.level === 'automatic' || lesson.diagnoses.includes(hintId(current));
  }

  /** Reveals the cause, which counts as a hint. */
  requestCause(): void {
    if (this.current) lesson.addDiagnosis(hintId(this.current));
  }

  async open(request: VisitorRequest): Promise<void> {
    this.#departure ??= {
      wasPlaying: world.playback.isPlaying,
      wasAtEnd: lesson.isAtEnd,
      focused: document.activeElement,
      solvedUntil: lesson.isSolved || help.level === 'automatic' ? world.now : 0,
    };
    this.current = request;
    this.explanation = undefined;
    let explanation: RequestExplanation | undefined;
    try {
      await world.director?.seek(request.endedAt);
      explanation = await world.director?.explainRequest($state.snapshot(request));
    } finally {
      if (this.current === request && explanation) this.explanation = explanation;
      else if (this.current === request) this.close();
    }
  }

  /** Closes the card, and stays at this time. */
  close(): void {
    this.current = this.explanation = this.#departure = undefined;
  }

  async returnToPresent(): Promise<void> {
    const { wasPlaying, wasAtEnd, focused } = this.#departure ?? {};
    const { resets } = world;
    this.close();
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    // Going back closed the lesson's last page.
    const stop = $effect.root(() => {
      $effect(() => {
        if (world.resets === resets || lifecycle.isPreviewing) return;
        if (wasAtEnd && lesson.isSolved) lesson.isAtEnd = true;
        stop();
      });
    });
    await world.director?.seek(world.playback.until);
    if (wasPlaying) world.play();
  }
}

export const shownRequest = new ShownRequest();
