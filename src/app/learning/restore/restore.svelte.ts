/** "Start this step from a working cluster": the question before it, its progress, and its outcome. */
import { tick } from 'svelte';
import { minorOfWorld } from '../../../lib/kubernetes/world-name.ts';
import type { FileCopy, RestoreOutcome, Solutions } from '../../../worker/protocol.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { openBeside } from '../../state/sessions/lesson-sessions.ts';
import { saver } from '../../state/sessions/saver.ts';
import { world } from '../../state/world.svelte.ts';
import { showNotice, notify } from '../../ui/notices.svelte.ts';
import { shell } from '../../workspace/console/console.svelte.ts';
import { noteHelp } from '../help/note-help.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { messages as lessonMessages } from '../lesson/messages.ts';
import { messages } from './messages.ts';
import { untilOpen } from '../lesson/actions/perform.ts';

/** Loads the open lesson's solutions. If that fails, it shows a notice and returns undefined. */
export async function fetchSolutions(): Promise<Solutions | undefined> {
  const { lessonId = '' } = world;
  try {
    const solutions = await (await import('../library/lessons.ts')).loadSolutions(lessonId);
    return world.lessonId === lessonId ? solutions : undefined;
  } catch {
    notify(lessonMessages.current.fetchFailed, 'bad');
    return undefined;
  }
}

class Restore {
  /** The screen that the panel shows in place of the step. */
  phase = $state<'asking' | 'building' | 'failed' | undefined>();
  /** Whether "Show me" led to the question, because the solution needs the lesson's version. */
  isForSolution = $state(false);
  #last = $state.raw<{ readonly branch: string; readonly copies: readonly FileCopy[] }>();

  /** The files with two versions, in the step and on the branch that started from a working cluster. */
  get copies(): readonly FileCopy[] {
    return this.#last?.branch === world.playback.branch ? this.#last.copies : [];
  }

  async ask(isForSolution = false): Promise<void> {
    await untilOpen();
    this.isForSolution = isForSolution;
    this.phase ??= 'asking';
  }

  /** Returns to the step. A seek ends the building. */
  cancel(): void {
    if (this.phase === 'building') world.replay(world.now);
    this.phase = undefined;
  }

  /** Forgets the last outcome, for another step or session. */
  reset(): void {
    this.phase = this.#last = undefined;
  }

  async start(): Promise<void> {
    const { branch, isPlaying } = world.playback;
    const step = world.lesson?.step;
    const solutions = await fetchSolutions();
    if (solutions === undefined || this.phase !== 'asking') return;
    const outcome = await this.build(solutions);
    if (outcome.is === 'failed') this.phase = 'failed';
    if (outcome.is === 'ready' || outcome.is === 'moved') noteHelp({ restore: 1 }, step);
    if (outcome.is === 'moved') await this.#openMoved(outcome);
    if (outcome.is !== 'ready') return;
    this.#last = outcome;
    const undo = async (): Promise<void> => {
      await world.switchBranch(branch);
      if (isPlaying) world.play();
    };
    showNotice({
      text: lesson.isChallenge ? messages.current.challengeReady : messages.current.ready,
      kind: 'good',
      action: { text: i18n.current.undo, run: () => void undo() },
      closesOnInput: true,
    });
  }

  /** Opens the session that continues the lesson on its own version of Kubernetes. */
  async #openMoved({ session, copies }: Extract<RestoreOutcome, { is: 'moved' }>): Promise<void> {
    const own = lesson.source?.lesson;
    const left = await world.director?.export();
    if (own === undefined || left?.lesson?.id !== own.id) return;
    if (!(await openBeside({ session, lesson: own }))) return;
    await saver.saveNow();
    // The first update of a session resets this state.
    await lifecycle.until(() => !lifecycle.isOpening);
    await tick();
    this.#last = { branch: world.playback.branch, copies };
    const undo = (): void => {
      if (world.lessonId === own.id) void openBeside({ session: left, lesson: own });
    };
    showNotice({
      text: messages.current.moved(minorOfWorld(session.world)),
      kind: 'good',
      action: { text: i18n.current.undo, run: undo },
      closesOnInput: true,
    });
  }

  /** Builds a working cluster and shows the progress. "Show me" passes its solution's index. */
  async build(solutions: Solutions, shown?: number): Promise<RestoreOutcome> {
    this.phase = 'building';
    shell.cancelWaiting();
    try {
      await saver.saveNow();
      if (this.phase !== 'building') return { is: 'cancelled' };
      return await world.restoreStep({ solutions, waits: lesson.module?.waits, shown });
    } finally {
      this.phase = undefined;
    }
  }
}

export const restore = new Restore();
