/** The page's side of "What if?": the dialog's screen, the running work, and the last comparison. */
import { tick } from 'svelte';
import type { BranchComparison } from '../../../worker/protocol.ts';
import { can } from '../../route/capabilities.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { saver } from '../../state/sessions/saver.ts';
import { showInAddress } from '../../state/sessions/session-address.ts';
import { world } from '../../state/world.svelte.ts';
import { shell } from '../console/console.svelte.ts';
import { panes } from '../layout/panes.svelte.ts';
import { offersAids, guide } from '../guide.ts';

/** The screens on which the learner chooses. The others are states of the session. */
type Choice = 'moments' | 'branches';
type Screen = Choice | keyof typeof EVENTS;

const EVENTS = {
  replaying: 'repeatInputs',
  comparing: 'compare',
  comparison: 'showComparison',
} as const;

class WhatIf {
  #choice = $state<Choice>();
  comparison = $state.raw<BranchComparison | undefined>();
  /** False if the last replay started before the change had rolled out. */
  isSettled = $state(true);
  /** Whether playback resumes when the dialog closes. */
  #resumes = false;

  get screen(): Screen | undefined {
    return lifecycle.comparing ?? this.#choice;
  }

  #show(screen: Screen | undefined): void {
    const isChoice = screen === undefined || screen === 'moments' || screen === 'branches';
    this.#choice = isChoice ? screen : undefined;
    lifecycle.send({ type: isChoice ? 'closeComparison' : EVENTS[screen] });
  }

  get isAvailable(): boolean {
    // The snapshot that is shown during a reload has other branch ids than the opened session.
    if (!lifecycle.isOpen) return false;
    return can.openSessions && offersAids.current && guide.current.isDemonstrating !== true;
  }

  get isChanging(): boolean {
    return world.playback.whatIf?.isRequested === true;
  }

  get isWorking(): boolean {
    return this.screen === 'replaying' || this.screen === 'comparing';
  }

  /** Opens the dialog. It covers the cluster, so playback pauses. */
  open(screen: Screen): void {
    if (this.screen === undefined) this.#resumes = world.playback.isPlaying;
    this.#show(screen);
    world.pause();
  }

  /** Closes the dialog. A seek cancels the director's work. */
  close(): void {
    if (this.screen === undefined) return;
    if (this.isWorking) world.seek(this.screen === 'replaying' ? Infinity : world.now);
    if (this.#resumes) void lifecycle.started.then(world.play);
    this.#show(undefined);
  }

  /** Forgets the comparison, whose branch ids mean something else in another session. */
  reset(): void {
    this.#show(undefined);
    this.comparison = undefined;
  }

  async goBackBefore(at: number): Promise<void> {
    this.reset();
    shell.cancelWaiting();
    await world.director?.startWhatIf(at);
    world.changes.emit('branch');
    await tick();
    panes.focusConsole();
  }

  async abandon(): Promise<void> {
    await world.director?.abandonWhatIf();
    world.changes.emit('branch');
  }

  async replay(leftOut: readonly number[]): Promise<void> {
    const { whatIf: pending, branch } = world.playback;
    if (pending === undefined || this.isWorking) return;
    this.open('replaying');
    const outcome = await world.director?.completeWhatIf(leftOut);
    if (outcome?.is === 'done') {
      showInAddress();
      await saver.saveNow();
    }
    if (this.screen !== 'replaying') return;
    if (outcome?.is === 'done') await this.compare(pending.original, branch, outcome.isSettled);
    else this.#show(undefined);
  }

  async compare(one: string, other: string, isSettled = true): Promise<void> {
    this.open('comparing');
    const comparison = await world.director?.compareBranches(one, other);
    if (this.screen !== 'comparing') return;
    this.comparison = comparison;
    this.isSettled = isSettled;
    this.#show(comparison && 'comparison');
  }

  /** Closes the dialog and shows a branch, paused. */
  async switchTo(branch: string, at?: number): Promise<void> {
    this.#show(undefined);
    if (branch !== world.playback.branch) await world.switchBranch(branch, at);
  }
}

export const whatIf = new WhatIf();
