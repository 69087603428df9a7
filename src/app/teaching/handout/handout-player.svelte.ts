/**
 * Plays a lesson's first solution to get what the handout needs: the final cluster, the object
 * names in its text, and the outcome of each prediction.
 */
import { terminalName } from '../../../lib/terminal/terminal-name.ts';
import type { LearnerAction } from '../../../worker/protocol.ts';
import { showSession } from '../../state/sessions/switch-session.ts';
import type { Action } from '../../workspace/actions/actions.ts';
import { lesson } from '../../learning/lesson/lesson.svelte.ts';
import { sleep, performAction, waitUntil } from '../../learning/lesson/actions/perform.ts';
import { world } from '../../state/world.svelte.ts';

/** Simulated seconds per second, or as fast as the computer allows. */
const PACE = 1_000;
/** Simulated ms to wait at the end, since Pods may still be starting or stopping. */
const SETTLE_MS = 30_000;
/** The timeout per step in real ms. After it, the step is printed as far as it got. */
const STEP_MAX_MS = 60_000;

export interface PlayedStep {
  readonly id: string;
  readonly actions: readonly LearnerAction[];
  readonly names: Readonly<Record<string, string>>;
  /** The prediction's option that came true. */
  readonly outcome?: string;
}

class HandoutPlayer {
  steps = $state.raw<readonly PlayedStep[]>([]);
  isOver = $state(false);

  async play(id: string): Promise<void> {
    const { loadLesson, loadSolutions } = await import('../../learning/library/lessons.ts');
    const [{ lesson: played }, [solution = {}]] = await Promise.all([
      loadLesson(id),
      loadSolutions(id),
    ]);
    const { name, seed } = played.world;
    // The text can be read while the cluster starts.
    await Promise.all([showSession({ lesson: played, world: name, seed }), lesson.fetch(id)]);
    world.setPace(PACE);
    for (const { id: step } of played.steps) {
      const isHere = (): boolean => world.lesson?.step === step;
      // The first step starts by itself after the setup.
      if (this.steps.length > 0) await world.move({ do: 'begin', step });
      await waitUntil(isHere);
      world.play();
      if (!lesson.isSandbox) await this.#playStep(step, solution[step] ?? []);
    }
    const end = world.now + SETTLE_MS;
    await waitUntil(() => world.now >= end);
    world.pause();
    // Wait for the last update to be drawn.
    await sleep(500);
    this.isOver = true;
  }

  async #playStep(id: string, actions: readonly LearnerAction[]): Promise<void> {
    const { names = {} } = world.lesson ?? {};
    const begun = performance.now();
    const isInTime = (): boolean => performance.now() - begun < STEP_MAX_MS;
    for (const action of actions) await performAction(action, act, isInTime, false);
    const isKnown = (): boolean => {
      const { prediction } = world.lesson ?? {};
      return lesson.isOver && (prediction === undefined || prediction.outcome !== undefined);
    };
    await waitUntil(() => !isInTime() || isKnown());
    const outcome = world.lesson?.prediction?.outcome;
    const played = { id, actions, names: { ...world.lesson?.names, ...names } };
    this.steps = [...this.steps, { ...played, ...(outcome === undefined ? {} : { outcome }) }];
  }
}

/** Runs an action directly, since a handout has no console. */
function act({ command, fault, visit, terminal = 1 }: Action): void {
  if (fault !== undefined) void world.act({ type: 'fault', fault });
  else if (visit !== undefined) void world.act({ type: 'visit', url: visit });
  else void world.act({ type: 'line', terminal: terminalName(terminal), text: command ?? '' });
}

export const handoutPlayer = new HandoutPlayer();
