/**
 * "Show me": demonstrates the current step on a separate branch, then returns to where the learner
 * was. It does not solve the step, because the session records it as a demonstration.
 */
import { parseTaskName } from '../../../worker/for-lessons.ts';
import type { LearnerAction, Pace, Solutions } from '../../../worker/protocol.ts';
import type { Action } from '../../state/actions.ts';
import { shell } from '../../workspace/console/console.svelte.ts';
import { clearPromptBlocker } from '../../workspace/console/prompt-blocker.ts';
import { world } from '../../state/world.svelte.ts';
import { lesson } from './lesson.svelte.ts';
import { sleep, performAction, typeLines, waitUntil } from './perform.ts';

/** Real ms to read each action before it runs. */
const READ_MS = 1_400;

interface ReturnPoint {
  readonly branch: string;
  /** The time, if the learner was not at the end of the branch. */
  readonly at: number | undefined;
  readonly isPlaying: boolean;
  readonly pace: Pace;
}

class Demonstration {
  /** The actions so far. The last is the current one. */
  actions = $state.raw<readonly LearnerAction[]>([]);
  /** Whether actions remain to be run. */
  isRunning = $state(false);
  /** Whether all actions have run, and only their effects are awaited. */
  isDone = $state(false);
  /** Whether the step has another solution. */
  hasAnother = $state(false);
  #returnPoint: ReturnPoint | undefined;
  /** The number of solutions shown so far, by lesson and step. */
  readonly #shown: Record<string, number> = {};
  #number = 0;

  /**
   * Starts a demonstration.
   * @param act runs an action as if its button were clicked.
   */
  async start(act: (action: Action) => void): Promise<void> {
    const { lessonId = '', lesson: view, playback, now } = world;
    const { step = '', isShown } = view ?? {};
    const { loadSolutions } = await import('../../state/lessons.ts');
    const variants = stepSolutions(await loadSolutions(lessonId), step);
    const isTask = parseTaskName(lessonId) !== undefined;
    const login = isTask ? await loginOf(lessonId) : [];
    const { branch, isPlaying, pace } = playback;
    if (isShown !== true) {
      this.#returnPoint = { branch, at: lesson.isInPast ? now : undefined, isPlaying, pace };
    }
    const shown = this.#shown[`${lessonId}/${step}`] ?? 0;
    this.#shown[`${lessonId}/${step}`] = shown + 1;
    this.hasAnother = variants.length > 1;
    this.actions = [];
    this.isDone = false;
    this.isRunning = true;
    const number = (this.#number += 1);
    const isCurrent = (): boolean =>
      number === this.#number && world.lessonId === lessonId && world.lesson?.isShown === true;
    // Use explain speed so that it can be followed. The learner's speed is restored afterwards.
    if (pace !== 'explain') world.setPace('explain');
    await world.move({ do: 'show' });
    await waitUntil(() => world.lesson?.isShown === true);
    for (const action of [...login, ...(variants[shown % variants.length] ?? [])]) {
      this.actions = [...this.actions, action];
      await sleep(READ_MS);
      if (isTask && 'command' in action) await typeLines(action.command, act, isCurrent);
      else {
        // The step may have begun inside `ssh` or a command that never ends.
        while ('command' in action && isCurrent() && !shell.isIdle) {
          await clearPromptBlocker();
          await sleep(READ_MS);
        }
        await performAction(action, act, isCurrent);
      }
      if (!isCurrent()) return;
    }
    if (!isCurrent()) return;
    this.isRunning = false;
    this.isDone = true;
  }

  /** Ends the demonstration and returns to where the learner was. */
  async end(): Promise<void> {
    this.#number += 1;
    this.isRunning = false;
    shell.cancelWaiting();
    const { playback } = world;
    const [, ...others] = playback.branches;
    // After a reload, return to the branch with the latest fork.
    const latest = others.toSorted((a, b) => b.forkedAt - a.forkedAt)[0];
    const home = others.find(({ id }) => id === this.#returnPoint?.branch) ?? latest;
    const { at, isPlaying = true, pace = playback.pace } = this.#returnPoint ?? {};
    this.#returnPoint = undefined;
    if (home === undefined) return world.restartStep();
    await world.switchBranch(home.id, at);
    if (pace !== playback.pace) world.setPace(pace);
    if (isPlaying) world.play();
  }
}

/** Returns the `ssh` command that a task's solutions begin with, if it has a host. */
async function loginOf(lessonId: string): Promise<readonly LearnerAction[]> {
  const { host } = await (await import('../../exams/practice/library.ts')).loadTask(lessonId);
  return host === undefined ? [] : [{ command: `ssh ${host}` }];
}

/** Returns a step's distinct solutions. */
function stepSolutions(solutions: Solutions, step: string): readonly (readonly LearnerAction[])[] {
  const variants = solutions.map((solution) => solution[step] ?? []);
  return [...new Map(variants.map((variant) => [JSON.stringify(variant), variant])).values()];
}

export const demonstration = new Demonstration();
