/** Tries many ways in as few worlds as it takes. */
import type { LessonSource } from '../read/index.ts';
import type { Step } from '../lesson.ts';
import { clickOn } from './click.ts';
import { Learner } from './learner.ts';
import { type Before, putBack, remember } from './put-back.ts';
import { quietMs } from './quiet.ts';
import type { Tape } from './tape.ts';
import { firstSolution, isFirstSolution, keyOfWay, type Way } from './ways.ts';

/** People read before they act. */
export const readingMs = 5_000;
/** What is due is judged at the next look. */
export const lateMs = 1_000;

/** Ways whose meaning is what was done before them. */
const looksBack = /rollout (undo|history)|--to-revision|kubectl (get )?ev/;

/**
 * @param learner somebody before the first step, when there is one.
 * @returns the tapes of all worlds that it took.
 */
export function playWays(source: LessonSource, ways: readonly Way[], learner?: Learner): Tape[] {
  const player = new WayPlayer(source, learner);
  for (const step of source.lesson.steps) {
    const own = ways.filter((way) => way.step === step.id);
    // Whoever reads along may go on to the next step from there.
    own.sort((a, b) => Number(a.isReading ?? false) - Number(b.isReading ?? false));
    for (const way of own) if (!player.try(step, way)) return player.tapes;
  }
  return player.tapes;
}

/** Goes one way and stays where it ends. @param learner somebody before the first step. */
export function playAlone(source: LessonSource, way: Way, learner: Learner): void {
  const player = new WayPlayer(source, learner);
  const step = source.lesson.steps.find(({ id }) => id === way.step) as Step;
  player.reach(step);
  player.play(learner, step, way);
}

class WayPlayer {
  readonly tapes: Tape[] = [];
  private readonly source: LessonSource;
  private learner: Learner | undefined;
  /** How many steps lie behind the learner. */
  private passed = 0;
  private before: Before | undefined;

  constructor(source: LessonSource, learner: Learner | undefined) {
    this.source = source;
    this.learner = learner;
    if (learner !== undefined) this.tapes.push(learner.tape);
  }

  /** @returns whether one could get there. */
  try(step: Step, way: Way): boolean {
    if (looksBack.test(keyOfWay(way))) this.learner = undefined;
    let learner = this.reach(step);
    if (learner === undefined) return false;
    const isFresh = learner.isFresh;
    const isFine = this.play(learner, step, way);
    if (!isFine && !isFresh) {
      this.learner = undefined;
      learner = this.reach(step);
      if (learner === undefined) return false;
      this.play(learner, step, way);
    }
    if (learner.isSystemTouched && isFine && isFirstSolution(this.source, way)) {
      // A machine cannot be put back, but a new world would only be brought to this very point.
      learner.isFresh = false;
      this.leave(learner, step);
    } else if (this.before === undefined || !putBack(learner, this.before)) {
      this.learner = undefined;
    }
    return true;
  }

  /** Somebody for whom the step can begin. */
  reach(step: Step): Learner | undefined {
    const { lesson } = this.source;
    const number = lesson.steps.indexOf(step);
    if (this.learner === undefined) {
      const learner = new Learner(lesson);
      this.tapes.push(learner.tape);
      if (!learner.setUp()) return undefined;
      this.learner = learner;
      this.passed = 0;
      this.before = undefined;
    }
    const { learner } = this;
    while (this.passed < number) this.pass(learner, lesson.steps[this.passed] as Step);
    if (this.before === undefined && step.setup !== undefined) {
      learner.prepare(step.id);
      learner.rest(quietMs, lateMs);
    }
    this.before ??= remember(learner);
    return learner;
  }

  /** Takes a step as the first solution does. */
  private pass(learner: Learner, step: Step): void {
    learner.begin(step.id);
    learner.wait(readingMs);
    learner.act(firstSolution(this.source)[step.id] ?? []);
    this.leave(learner, step);
  }

  /** All is done that solves a step: it comes to its end. */
  private leave(learner: Learner, { id, predict }: Step): void {
    const most = this.source.proofs.waits[id] ?? 0;
    learner.until(() => learner.isSolved, most);
    if (predict !== undefined && !learner.isAnswered) learner.wait(predict.afterMs + lateMs);
    learner.rest(most);
    this.passed += 1;
    this.before = undefined;
  }

  /** @returns whether it led where it should. */
  play(learner: Learner, step: Step, way: Way): boolean {
    const { id } = step;
    const key = keyOfWay(way);
    learner.begin(id);
    learner.wait(way.isReading ? 0 : readingMs);
    learner.act(way.actions);
    const most = way.isReading ? 0 : (this.source.proofs.waits[id] ?? 0);
    const latest = learner.now + most;
    learner.rest(most, leastRestMs(step));
    let isFine = way.isExpected(learner.look(key));
    if (!isFine && learner.now < latest) {
      learner.wait(latest - learner.now);
      isFine = way.isExpected(learner.look(key));
    }
    let last = way.clicks[0]?.place;
    for (const [number, click] of way.clicks.entries()) {
      if (way.isReading && click.place !== last && learner.isSolved) break;
      last = click.place;
      const cause = clickOn(learner, click);
      learner.look(`${key} ${number}`, cause);
      isFine &&= cause === undefined;
    }
    return isFine;
  }
}

/** For so long nothing has to change before nothing in a step can come any more. */
const leastRestMs = ({ goals, faults = [] }: Step): number =>
  Math.max(
    quietMs,
    ...goals.map(({ holdForMs = 0 }) => holdForMs + lateMs),
    ...faults.map(({ afterMs = 0 }) => afterMs + quietMs),
  );
