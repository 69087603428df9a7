/**
 * Does the present step before the learner's eyes, on a branch of its own, and then goes back to where
 * the learner was. It earns nothing: history says that it was only shown.
 */
import type { LearnerAction, Pace, Solutions } from '../../worker/protocol.ts';
import type { Action } from '../state/actions.ts';
import { shell } from '../console/console.svelte.ts';
import { clearPromptBlocker } from '../console/prompt-blocker.ts';
import { world } from '../state/world.svelte.ts';
import { lesson } from './lesson.svelte.ts';
import { pass, perform, until } from './perform.ts';

/** Real ms: to read what comes. */
const READ_MS = 1_400;

interface Home {
  readonly branch: string;
  /** When it was not the end of it. */
  readonly at: number | undefined;
  readonly isPlaying: boolean;
  readonly pace: Pace;
}

class Show {
  /** What has been done, the present action last. */
  actions = $state.raw<readonly LearnerAction[]>([]);
  /** Whether something is still to be done. */
  isUnderWay = $state(false);
  /** Whether all is done, and only what comes of it is waited for. */
  isDone = $state(false);
  /** Whether the step can be solved in yet another way. */
  hasAnother = $state(false);
  #home: Home | undefined;
  /** How many ways were shown, by step. */
  readonly #shown: Record<string, number> = {};
  #number = 0;

  /** @param act does what a click on a command or a fault does. */
  async begin(act: (action: Action) => void): Promise<void> {
    const { lessonId = '', lesson: view, playback, now } = world;
    const { step = '', isShown } = view ?? {};
    const { loadSolutions } = await import('../state/lessons.ts');
    const ways = waysOf(await loadSolutions(lessonId), step);
    const { branch, isPlaying, pace } = playback;
    if (isShown !== true) {
      this.#home = { branch, at: lesson.isInPast ? now : undefined, isPlaying, pace };
    }
    const shown = this.#shown[step] ?? 0;
    this.#shown[step] = shown + 1;
    this.hasAnother = ways.length > 1;
    this.actions = [];
    this.isDone = false;
    this.isUnderWay = true;
    const number = (this.#number += 1);
    const isOn = (): boolean => number === this.#number && world.lesson?.isShown === true;
    // A speed at which nobody can follow is one's own business again afterwards.
    if (pace !== 'explain') world.setPace('explain');
    await world.move({ do: 'show' });
    await until(() => world.lesson?.isShown === true);
    for (const action of ways[shown % ways.length] ?? []) {
      this.actions = [...this.actions, action];
      await pass(READ_MS);
      // The step may have begun inside `ssh` or a command that never ends.
      while ('command' in action && isOn() && !shell.isIdle) {
        await clearPromptBlocker();
        await pass(READ_MS);
      }
      await perform(action, act, isOn);
      if (!isOn()) return;
    }
    if (!isOn()) return;
    this.isUnderWay = false;
    this.isDone = true;
  }

  /** Back to where the learner was. */
  async end(): Promise<void> {
    this.#number += 1;
    this.isUnderWay = false;
    shell.cancelWaiting();
    const { playback } = world;
    const [, ...others] = playback.branches;
    // After a reload, it is the one that parts from this one last.
    const latest = others.toSorted((a, b) => b.forkedAt - a.forkedAt)[0];
    const home = others.find(({ id }) => id === this.#home?.branch) ?? latest;
    const { at, isPlaying = true, pace = playback.pace } = this.#home ?? {};
    this.#home = undefined;
    if (home === undefined) return world.beginStepAgain();
    await world.switchBranch(home.id, at);
    if (pace !== playback.pace) world.setPace(pace);
    if (isPlaying) world.play();
  }
}

/** The ways to solve a step: two solutions may have one of them in common. */
function waysOf(solutions: Solutions, step: string): readonly (readonly LearnerAction[])[] {
  const ways = solutions.map((solution) => solution[step] ?? []);
  return [...new Map(ways.map((way) => [JSON.stringify(way), way])).values()];
}

export const show = new Show();
