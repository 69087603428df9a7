/**
 * Controls a demo. Each press of Forward either plays the current step or moves to the next one.
 * Back replays to the start of a step, so that it can be shown again exactly as it was.
 */
import type { LearnerAction, Solutions } from '../../../worker/protocol.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import type { Action } from '../../workspace/actions/actions.ts';
import { lesson } from '../../learning/lesson/lesson.svelte.ts';
import { performAction, waitUntil } from '../../learning/lesson/actions/perform.ts';
import { world } from '../../state/world.svelte.ts';
import { paceFor } from '../../workspace/timeline/paces.ts';

type Act = (action: Action) => void;

/** The speed, in simulated seconds per second, when the presenter skips ahead. */
const FAST_PACE = 20;
/** Presses within this many real ms count as one. */
const DEBOUNCE_MS = 350;

class Demo {
  /** Whether the current step's actions are running. */
  isRunning = $state(false);
  isBlack = $state(false);
  /** The time of the first press, in real ms since 1970. */
  startedAt = $state<number | undefined>();
  /** The solution that the demo plays, by step. */
  solution = $state.raw<Solutions[number]>({});
  /** The step whose actions have run. Its effects may still be in progress. */
  #played = $state<string | undefined>();
  #loaded: string | undefined;
  #number = 0;
  #pressedAt = -Infinity;

  /** The demo's phase, which decides what the next press does. */
  get phase(): 'set-up' | 'past' | 'question' | 'playing' | 'over' | 'end' {
    const step = world.lesson?.step;
    if (lesson.isAtEnd) return 'end';
    if (step === undefined) return 'set-up';
    if (this.isRunning) return 'playing';
    if (lifecycle.isInPast) return 'past';
    if (lesson.isOver) return lesson.awaitsOutcome ? 'playing' : 'over';
    return this.#played === step ? 'playing' : 'question';
  }

  /** The number of commands in this step, including the presenter's own experiments. */
  readonly commands = $derived(this.#countTicks('input'));

  get actions(): readonly LearnerAction[] {
    return lesson.forSession(this.solution[world.lesson?.step ?? ''] ?? []);
  }

  async load(id: string): Promise<void> {
    if (this.#loaded === id) return;
    this.#loaded = id;
    this.startedAt = undefined;
    this.isBlack = false;
    const { loadSolutions } = await import('../../learning/library/lessons.ts');
    const [solution = {}] = await loadSolutions(id);
    if (this.#loaded === id) this.solution = solution;
  }

  /**
   * Handles Forward.
   * @param act runs an action as if its button were clicked.
   */
  async forward(act: Act): Promise<void> {
    if (!this.#acceptPress()) return;
    if (this.isBlack) {
      this.isBlack = false;
      return;
    }
    this.startedAt ??= Date.now();
    const { phase } = this;
    if (phase === 'past') return world.replay(world.playback.until);
    if (!world.playback.isPlaying) world.play();
    if (phase === 'question') return this.#play(act);
    if (phase === 'playing') return this.#speedUp();
    if (phase === 'over') await lesson.advance();
  }

  /** Returns to the start of the current step, or from there to the start of the previous one. */
  async back(): Promise<void> {
    if (!this.#acceptPress()) return;
    const { phase } = this;
    if (phase === 'set-up') return;
    if (phase === 'end') {
      lesson.isAtEnd = false;
      return;
    }
    const isAtStart = phase === 'question' && this.commands + this.#countTicks('fault') === 0;
    this.#stop();
    const before = isAtStart ? world.lesson?.steps[lesson.stepIndex - 1]?.begunAt : undefined;
    if (before !== undefined) await world.director?.seek(before);
    await world.restartStep();
  }

  /** Restarts the whole demo. */
  async restart(): Promise<void> {
    this.#stop();
    this.startedAt = undefined;
    lesson.isAtEnd = false;
    const first = world.lesson?.steps[0]?.begunAt;
    if (first !== undefined) await world.director?.seek(first);
    await world.restartStep();
  }

  #countTicks(wanted: 'input' | 'fault'): number {
    void world.version;
    const { begunAt } = lesson;
    return world.model.ticks.filter(({ at, kind }) => at > begunAt && kind === wanted).length;
  }

  #acceptPress(): boolean {
    const now = performance.now();
    const isNew = now - this.#pressedAt > DEBOUNCE_MS;
    if (isNew) this.#pressedAt = now;
    return isNew;
  }

  #stop(): void {
    this.#number += 1;
    this.#played = undefined;
    this.isRunning = false;
    if (world.playback.pace !== 'explain') world.setPace('explain');
  }

  async #play(act: Act): Promise<void> {
    this.#stop();
    const { id, number } = { id: world.lesson?.step, number: this.#number };
    const isCurrent = (): boolean => number === this.#number && world.lesson?.step === id;
    this.isRunning = true;
    for (const action of this.actions) {
      await performAction(action, act, isCurrent);
      if (!isCurrent()) break;
    }
    if (number !== this.#number) return;
    this.isRunning = false;
    this.#played = id;
  }

  async #speedUp(): Promise<void> {
    const number = this.#number;
    world.setPace(paceFor(FAST_PACE, world.playback.pace));
    await waitUntil(() => number !== this.#number || this.phase !== 'playing');
    if (number === this.#number) world.setPace('explain');
  }
}

export const demo = new Demo();
