/**
 * Plays a lesson through its first solution, for what a sheet of paper says of it: how it looks in the end,
 * what the names in its words stand for, and which guess comes true.
 */
import type { LearnerAction } from '../../worker/protocol.ts';
import type { Action } from '../state/actions.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { pass, perform, until } from '../lesson/perform.ts';
import { world } from '../state/world.svelte.ts';

/** Simulated seconds a second, or as many as the computer can do. */
const PACE = 1_000;
/** Simulated ms: a step may be solved while its last Pods still come and go. */
const CALM_MS = 30_000;
/** Real ms: what takes longer is printed as far as it has come. */
const STEP_MAX_MS = 60_000;

export interface PlayedStep {
  readonly id: string;
  readonly actions: readonly LearnerAction[];
  readonly names: Readonly<Record<string, string>>;
  /** The option of its question that came true. */
  readonly outcome?: string;
}

class Rehearsal {
  steps = $state.raw<readonly PlayedStep[]>([]);
  isOver = $state(false);

  async play(id: string): Promise<void> {
    const { loadLesson, loadSolutions } = await import('../state/lessons.ts');
    const [{ lesson: played }, [way = {}]] = await Promise.all([loadLesson(id), loadSolutions(id)]);
    // Its words can be read while the cluster is on its way.
    world.lessonId = id;
    await lesson.fetch(id);
    await world.opened;
    const { name, seed } = played.world;
    await world.director?.open({ lesson: played, world: name, seed });
    world.setPace(PACE);
    for (const { id: step } of played.steps) {
      const isHere = (): boolean => world.lesson?.step === step;
      // The first one begins by itself, when all is set up.
      if (this.steps.length > 0) await world.move({ do: 'begin', step });
      await until(isHere);
      world.play();
      if (!lesson.isSandbox) await this.#playStep(step, way[step] ?? []);
    }
    const end = world.now + CALM_MS;
    await until(() => world.now >= end);
    world.pause();
    // The last picture is on its way to the stage.
    await pass(500);
    this.isOver = true;
  }

  async #playStep(id: string, actions: readonly LearnerAction[]): Promise<void> {
    const { names = {} } = world.lesson ?? {};
    const begun = performance.now();
    const isInTime = (): boolean => performance.now() - begun < STEP_MAX_MS;
    for (const action of actions) await perform(action, act, isInTime, false);
    const isKnown = (): boolean => {
      const { prediction } = world.lesson ?? {};
      return lesson.isOver && (prediction === undefined || prediction.outcome !== undefined);
    };
    await until(() => !isInTime() || isKnown());
    const outcome = world.lesson?.prediction?.outcome;
    const played = { id, actions, names: { ...world.lesson?.names, ...names } };
    this.steps = [...this.steps, { ...played, ...(outcome === undefined ? {} : { outcome }) }];
  }
}

/** There is no console to see it typed. */
function act({ command, fault, visit }: Action): void {
  if (fault !== undefined) void world.act({ type: 'fault', fault });
  else if (visit !== undefined) void world.act({ type: 'visit', url: visit });
  else void world.act({ type: 'line', terminal: world.terminal, text: command ?? '' });
}

export const rehearsal = new Rehearsal();
