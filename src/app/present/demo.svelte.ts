/**
 * A demo as whoever presents it goes through it. One press does one thing: it plays the step before
 * everybody's eyes, or brings the next one. Back is a step's beginning: history is played up to there, so
 * it can be seen again exactly as it was.
 */
import type { LearnerAction, Solutions } from '../../worker/protocol.ts';
import type { Action } from '../state/actions.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { perform, until } from '../lesson/perform.ts';
import { world } from '../state/world.svelte.ts';

type Act = (action: Action) => void;

/** Simulated seconds a second, for whoever has said enough and wants to see the end of it. */
const HURRIED_PACE = 20;
/** Real ms: a remote's button that bounces, or a nervous thumb, is one press. */
const BOUNCE_MS = 350;

class Demo {
  /** The present step is being done. */
  isUnderWay = $state(false);
  isBlack = $state(false);
  /** Real ms since 1970: when the first press came. */
  startedAt = $state<number | undefined>();
  /** The way in which all is done, by step. */
  way = $state.raw<Solutions[number]>({});
  /** The step that has been done; what comes of it may still be under way. */
  #played = $state<string | undefined>();
  #loaded: string | undefined;
  #number = 0;
  #pressedAt = -Infinity;

  /** What the next press does. */
  get phase(): 'set-up' | 'past' | 'question' | 'playing' | 'over' | 'end' {
    const step = world.lesson?.step;
    if (lesson.isAtEnd) return 'end';
    if (step === undefined) return 'set-up';
    if (this.isUnderWay) return 'playing';
    if (lesson.isInPast) return 'past';
    if (lesson.isOver) return 'over';
    return this.#played === step ? 'playing' : 'question';
  }

  get actions(): readonly LearnerAction[] {
    return this.way[world.lesson?.step ?? ''] ?? [];
  }

  async load(id: string): Promise<void> {
    if (this.#loaded === id) return;
    this.#loaded = id;
    this.startedAt = undefined;
    this.isBlack = false;
    const { loadSolutions } = await import('../state/lessons.ts');
    const [way = {}] = await loadSolutions(id);
    if (this.#loaded === id) this.way = way;
  }

  /** @param act does what a click on a command or a fault does. */
  async forward(act: Act): Promise<void> {
    if (!this.#isPressed()) return;
    if (this.isBlack) {
      this.isBlack = false;
      return;
    }
    this.startedAt ??= Date.now();
    const { phase } = this;
    if (phase === 'past') return world.replay(world.playback.until);
    if (!world.playback.isPlaying) world.play();
    if (phase === 'question') return this.#play(act);
    if (phase === 'playing') return this.#hurry();
    if (phase === 'over') await lesson.goOn();
  }

  /** To where the present step began; from there, to where the one before began. */
  async back(): Promise<void> {
    if (!this.#isPressed()) return;
    const { phase } = this;
    if (phase === 'set-up') return;
    if (phase === 'end') {
      lesson.isAtEnd = false;
      return;
    }
    const isAtStart = phase === 'question' && !this.#hasActed;
    this.#stop();
    const before = isAtStart ? world.lesson?.steps[lesson.at - 1]?.begunAt : undefined;
    if (before !== undefined) await world.director?.seek(before);
    await world.beginStepAgain();
  }

  /** The whole demo once more, as for the next class. */
  async again(): Promise<void> {
    this.#stop();
    this.startedAt = undefined;
    lesson.isAtEnd = false;
    const first = world.lesson?.steps[0]?.begunAt;
    if (first !== undefined) await world.director?.seek(first);
    await world.beginStepAgain();
  }

  /** By hand, perhaps: whoever presents may try something else in between. */
  get #hasActed(): boolean {
    const { begunAt } = lesson;
    return world.model.ticks.some(
      ({ at, kind }) => at > begunAt && (kind === 'input' || kind === 'fault'),
    );
  }

  #isPressed(): boolean {
    const now = performance.now();
    const isNew = now - this.#pressedAt > BOUNCE_MS;
    if (isNew) this.#pressedAt = now;
    return isNew;
  }

  #stop(): void {
    this.#number += 1;
    this.#played = undefined;
    this.isUnderWay = false;
    if (world.playback.pace !== 'explain') world.setPace('explain');
  }

  async #play(act: Act): Promise<void> {
    this.#stop();
    const { id, number } = { id: world.lesson?.step, number: this.#number };
    const isOn = (): boolean => number === this.#number && world.lesson?.step === id;
    this.isUnderWay = true;
    for (const action of this.actions) {
      await perform(action, act, isOn);
      if (!isOn()) break;
    }
    if (number !== this.#number) return;
    this.isUnderWay = false;
    this.#played = id;
  }

  async #hurry(): Promise<void> {
    const number = this.#number;
    world.setPace(HURRIED_PACE);
    await until(() => number !== this.#number || this.phase !== 'playing');
    if (number === this.#number) world.setPace('explain');
  }
}

export const demo = new Demo();
