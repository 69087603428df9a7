/**
 * "Show me": demonstrates the current step on a separate branch, then returns to where the learner
 * was. It does not solve the step, because the session records it as a demonstration.
 */
import {
  actionText,
  commandTimeoutMs,
  distinctSolutions,
  goalTimeoutMs,
  isOutdated,
  marginMs,
  parseTaskName,
  pauseBefore,
} from '../../../../worker/for-lessons.ts';
import type { LearnerAction, OpenRequest, Pace } from '../../../../worker/protocol.ts';
import { lifecycle } from '../../../state/lifecycle.svelte.ts';
import { openBeside } from '../../../state/sessions/lesson-sessions.ts';
import type { Action } from '../../../workspace/actions/actions.ts';
import { shell } from '../../../workspace/console/console.svelte.ts';
import { clearPromptBlocker } from '../../../workspace/console/prompt-blocker.ts';
import { world } from '../../../state/world.svelte.ts';
import { lesson } from '../lesson.svelte.ts';
import { sleep, performAction, typeLines, untilOpen, waitUntil } from './perform.ts';
import { fetchSolutions, restore } from '../../restore/restore.svelte.ts';
import { withTimeLimit } from '../goals/time-limit.ts';

/** Real ms to read each action before it runs. */
const READ_MS = 1_400;
/** Real ms to wait for the first update of the demonstration's branch. */
const UPDATE_MS = 10_000;

interface ReturnPoint {
  readonly branch: string;
  /** The time, if the learner was not at the end of the branch. */
  readonly at: number | undefined;
  readonly isPlaying: boolean;
  readonly pace: Pace;
  /** The learner's session, if the demonstration needed one of its own. */
  readonly left: OpenRequest | undefined;
}

class Demonstration {
  /** The actions so far. The last is the current one. */
  actions = $state.raw<readonly LearnerAction[]>([]);
  /** Whether actions remain to be run. */
  isRunning = $state(false);
  /** Whether all actions have run, and only their effects are awaited. */
  isDone = $state(false);
  /** Whether the solution ran out of time. */
  hasFailed = $state(false);
  /** Whether the step has another solution. */
  hasAnother = $state(false);
  #returnPoint: ReturnPoint | undefined;
  /** The number of solutions shown so far, by lesson and step. */
  readonly #shown: Record<string, number> = {};
  #number = 0;
  #isStarting = false;

  /**
   * Starts a demonstration.
   * @param act runs an action as if its button were clicked.
   */
  async start(act: (action: Action) => void): Promise<void> {
    if (this.#isStarting) return;
    this.#isStarting = true;
    const number = (this.#number += 1);
    const { lessonId = '' } = world;
    const actions = await this.#begin(lessonId).finally(() => (this.#isStarting = false));
    const isCurrent = (): boolean =>
      number === this.#number && world.lessonId === lessonId && world.lesson?.isShown === true;
    const isFinished = actions === undefined || (await this.#play(actions, act, isCurrent));
    if (number !== this.#number) return;
    this.isRunning = false;
    this.hasFailed = isCurrent() && !isFinished;
  }

  /** Switches to a branch for the step's next solution. Returns its actions, unless that was cancelled. */
  async #begin(lessonId: string): Promise<readonly LearnerAction[] | undefined> {
    await untilOpen();
    const { step = '', isShown } = world.lesson ?? {};
    const written = await fetchSolutions();
    if (written === undefined) return undefined;
    const isTask = parseTaskName(lessonId) !== undefined;
    const solutions = isTask ? written : lesson.forSession(written);
    const variants = distinctSolutions(solutions, step);
    const login = isTask ? await loginOf(lessonId) : [];
    const left = isTask && isShown !== true ? await leaveOutdatedTask(lessonId) : undefined;
    const { branch, isPlaying, pace } = world.playback;
    if (isShown !== true) {
      this.#returnPoint = {
        branch,
        at: lifecycle.isInPast ? world.now : undefined,
        isPlaying,
        pace,
        left,
      };
    }
    const shown = this.#shown[`${lessonId}/${step}`] ?? 0;
    const solution = variants[shown % variants.length] ?? {};
    this.hasAnother = variants.length > 1;
    this.actions = [];
    this.isDone = this.hasFailed = false;
    this.isRunning = true;
    // A task has one step, which begins with nothing of the learner's.
    const outcome = isTask
      ? undefined
      : await restore.build(solutions, solutions.indexOf(solution));
    if (outcome?.is === 'cancelled') return undefined;
    if (outcome?.is === 'failed' && lesson.versionGap) {
      await this.end();
      await restore.ask(true);
      return undefined;
    }
    if (outcome?.is !== 'ready') await world.move({ do: 'show' });
    const hasBegun = (): boolean =>
      world.lesson?.isShown === true &&
      world.playback.branch !== branch &&
      !world.playback.isSeeking;
    const end = performance.now() + UPDATE_MS;
    await waitUntil(() => hasBegun() || (performance.now() > end && !document.hidden));
    if (!hasBegun()) return undefined;
    this.#shown[`${lessonId}/${step}`] = shown + 1;
    // Use explain speed so that it can be followed. The learner's speed is restored afterwards.
    if (pace !== 'explain') world.setPace('explain');
    return [...login, ...(solution[step] ?? [])];
  }

  /** Plays the actions and waits for the goals. Returns whether both ended in time. */
  async #play(
    actions: readonly LearnerAction[],
    act: (action: Action) => void,
    isCurrent: () => boolean,
  ): Promise<boolean> {
    const isTask = parseTaskName(world.lessonId ?? '') !== undefined;
    const waitFor = (condition: () => boolean, ms: number): Promise<boolean> =>
      withTimeLimit(ms, isCurrent, (isInTime) => waitUntil(() => condition() || !isInTime()));
    for (const action of actions) {
      this.actions = [...this.actions, action];
      const due = world.now + (isTask ? 0 : pauseBefore(action));
      await sleep(READ_MS);
      await waitFor(() => world.now >= due, marginMs);
      if (!(await waitFor(() => !lesson.isMissing(actionText(action)), marginMs))) return false;
      const limit = commandTimeoutMs + ('waitMs' in action ? action.waitMs : 0);
      const hasEnded = await withTimeLimit(limit, isCurrent, async (isInTime) => {
        if (isTask && 'command' in action) return typeLines(action.command, act, isInTime);
        // The learner may have typed `ssh`, or a command that never ends.
        while ('command' in action && isInTime() && !shell.isIdle) {
          await clearPromptBlocker();
          await sleep(READ_MS);
        }
        await performAction(action, act, isInTime);
      });
      if (!hasEnded || !isCurrent()) return false;
    }
    this.isRunning = false;
    this.isDone = true;
    const timeoutMs = goalTimeoutMs(lesson.module?.waits, world.lesson?.step ?? '');
    return isTask || waitFor(() => lesson.isOver, timeoutMs);
  }

  /** Ends the demonstration and returns to where the learner was. */
  async end(): Promise<void> {
    this.#number += 1;
    this.isRunning = false;
    shell.cancelWaiting();
    await untilOpen();
    // A second click must not switch branches again.
    if (world.lesson?.isShown !== true) return;
    const { playback } = world;
    const [, ...others] = playback.branches;
    // After a reload, return to the branch that was left last. Earlier releases kept no such order.
    const isOrdered = world.lesson?.earned !== undefined;
    const latest = (isOrdered ? others : others.toSorted((a, b) => a.forkedAt - b.forkedAt)).at(-1);
    const home = others.find(({ id }) => id === this.#returnPoint?.branch) ?? latest;
    const { at, left, isPlaying = true, pace = playback.pace } = this.#returnPoint ?? {};
    this.#returnPoint = undefined;
    if (home === undefined) return world.restartStep();
    await world.switchBranch(home.id, at);
    if (pace !== playback.pace) world.setPace(pace);
    if (left && left.lesson?.id === world.lessonId) await openBeside(left);
    else if (isPlaying) world.play();
  }
}

/** Opens a task on the release that its solutions need. Returns the session that it had to leave. */
async function leaveOutdatedTask(lessonId: string): Promise<OpenRequest | undefined> {
  const { lesson: task } = await (await import('../../library/lessons.ts')).loadLesson(lessonId);
  if (!isOutdated(world.playback.world ?? task.world.name, task.world)) return undefined;
  const session = await world.director?.export();
  if (session === undefined || !(await openBeside({ lesson: task }))) return undefined;
  await lifecycle.until(() => !lifecycle.isOpening);
  return { session, lesson: task };
}

/** Returns the `ssh` command that a task's solutions begin with, if it has a host. */
async function loginOf(lessonId: string): Promise<readonly LearnerAction[]> {
  const { host } = await (await import('../../practice/library.ts')).loadTask(lessonId);
  return host === undefined ? [] : [{ command: `ssh ${host}` }];
}

export const demonstration = new Demonstration();
