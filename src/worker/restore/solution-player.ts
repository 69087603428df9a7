/** Plays a lesson's solution as ordinary inputs and moves, at the pace of `lesson check`. */
import type { Ms } from '../../kernel/index.ts';
import {
  answerMove,
  faultInput,
  formRequest,
  pageLoadMs,
  type VisitAction,
  visitRequest,
} from '../../lesson/action-inputs.ts';
import { deadlineMarginMs, readingMs } from '../../lesson/check/play-attempts.ts';
import { actionText, type LearnerAction } from '../../lesson/course.ts';
import type { Lesson, LessonMove, LessonView, Step } from '../../lesson/lesson.ts';
import type { Progress } from '../../lesson/progress/progress.ts';
import { namesIn, withNames } from '../../lesson/read/names.ts';
import { setupInputs, stepSetupLimit } from '../../lesson/setup-inputs.ts';
import {
  betweenCommandsMs,
  commandTimeoutMs,
  marginMs,
  pauseBefore,
} from '../../lesson/solution-limits.ts';
import { parseTerminalComment, terminalName } from '../../lib/terminal/terminal-name.ts';
import { type PageResponse, visitOf } from '../../programs/browser/record.ts';
import { parseInterruption, stayingCommand } from '../../session/interruption.ts';
import { type Input, mainTerminal } from '../../world/index.ts';
import type { DirectorEnvironment } from '../director-environment.ts';
import { type AdvanceLimits, InlineEngine } from '../engine.ts';
import {
  lessonSetupLimit,
  pollInterval,
  recordMove,
  recordStepSetup,
} from '../playback/lesson-setup.ts';
import { enterScriptedInputs } from '../playback/scripted-inputs.ts';
import { Timeline } from '../playback/timeline.ts';
import { Learner } from '../../lesson/check/learner.ts';
import { runTrials } from '../../lesson/trial/run-trials.ts';
import { bookOfLesson } from '../../lesson/lesson-world.ts';

/** Work that yields whenever a slice of real time is used up. */
export type Sliced<Result = void> = Generator<unknown, Result>;

export interface PlayContext {
  readonly lesson: Lesson;
  readonly descriptions: DirectorEnvironment['descriptions'];
  /** Returns the limits of a slice that starts now. */
  readonly limits: () => AdvanceLimits;
}

export class SolutionPlayer {
  /** A timeline of its own, so that unfinished work never reaches the learner's session. */
  readonly timeline: Timeline;
  readonly engine: InlineEngine;
  private readonly context: PlayContext;
  private readonly progress: Progress;
  /** The pause at the beginning of each step. */
  readonly readingMs: Ms;
  private slice: AdvanceLimits;
  private isAtPrompt = true;
  private page: PageResponse | undefined;

  /** @param number the solution's index. The checker gives each further one a longer pause. */
  constructor(
    { world, seed, epoch }: Pick<Timeline, 'world' | 'seed' | 'epoch'>,
    context: PlayContext,
    number: number,
  ) {
    this.readingMs = readingMs * (number + 1);
    this.context = context;
    this.slice = context.limits();
    this.timeline = new Timeline(world, seed, epoch, 0);
    this.timeline.lesson = context.lesson;
    this.timeline.current.book = bookOfLesson(context.lesson.world);
    const { inputs } = this.timeline.current;
    this.engine = new InlineEngine(this.timeline.engineOptions(inputs, context.descriptions));
    this.progress = this.engine.lesson as Progress;
    this.engine.onEntry = (entry) => {
      const { record } = entry;
      if (record.type === 'prompt' && record['terminal'] === mainTerminal)
        this.isAtPrompt = record['isAtPrompt'] === true;
      const visit = visitOf(entry);
      if (visit !== undefined) this.page = visit.state === 'loaded' ? visit.page : undefined;
    };
  }

  get view(): LessonView {
    return this.progress.view;
  }

  get isSolved(): boolean {
    const { step, steps } = this.view;
    return steps.some(({ id, solvedAt }) => id === step && solvedAt !== undefined);
  }

  /** Boots the world and runs the lesson's setup. Returns whether that completed. */
  *setUp(): Sliced<boolean> {
    const { openAt } = this.engine.definition;
    this.timeline.current.inputs.push(...setupInputs(this.context.lesson, openAt));
    yield* this.advanceTo(openAt + pollInterval);
    return yield* this.until(() => this.progress.isReady, lessonSetupLimit);
  }

  /** Runs a step's setup. Returns whether it completed. */
  *prepare({ id, setup }: Step): Sliced<boolean> {
    if (setup === undefined) return true;
    recordStepSetup(this.engine, this.timeline, id, setup);
    yield* this.advanceTo(this.engine.now + pollInterval);
    return yield* this.until(() => this.progress.isPrepared, stepSetupLimit);
  }

  /** Plays the actions of the step that has begun. Returns whether they solve it. */
  *solve({ predict }: Step, actions: readonly LearnerAction[], timeoutMs: Ms): Sliced<boolean> {
    yield* this.wait(this.readingMs);
    for (const action of actions) if (!(yield* this.perform(action))) return false;
    if (!(yield* this.until(() => this.isSolved, timeoutMs))) return false;
    if (predict === undefined) return true;
    const hasOutcome = (): boolean => this.view.prediction?.outcome !== undefined;
    yield* this.until(hasOutcome, timeoutMs + predict.afterMs + deadlineMarginMs);
    return true;
  }

  /** Makes moves, all at the same time. */
  *move(...moves: readonly LessonMove[]): Sliced {
    for (const move of moves) recordMove(this.timeline, this.engine.now, move);
    yield* this.advanceTo(this.timeline.current.until);
  }

  *enter(input: Input): Sliced {
    yield* this.advanceTo(this.timeline.record(this.engine.now, (at) => ({ at, input })));
  }

  *wait(ms: Ms): Sliced {
    yield* this.until(() => false, ms);
  }

  /** Returns false if the action names an object that does not appear, or does not finish. */
  private *perform(action: LearnerAction): Sliced<boolean> {
    yield* this.wait(pauseBefore(action));
    const wanted = namesIn(actionText(action));
    const hasNames = (): boolean => wanted.every((name) => name in this.view.names);
    if (!(yield* this.until(hasNames, marginMs))) return false;
    const { names } = this.view;
    const text = withNames(actionText(action), names);
    if ('command' in action) return yield* this.type(text);
    if ('fault' in action || 'visitors' in action) {
      const input = faultInput(action, names);
      if (this.progress.allows(input)) yield* this.enter(input);
    } else if ('write' in action) yield* this.enter({ type: 'file', path: action.write, text });
    else if ('visit' in action) yield* this.visit(action);
    else if ('waitMs' in action) yield* this.wait(action.waitMs);
    else yield* this.move(answerMove(action, names));
    return true;
  }

  private *type(written: string): Sliced<boolean> {
    const { text: command, terminal } = parseTerminalComment(written);
    if (terminal > 1) {
      yield* this.enter({ type: 'line', terminal: terminalName(terminal), text: command });
      yield* this.wait(betweenCommandsMs);
      return true;
    }
    const staying = stayingCommand(command);
    const { text, afterMs } = parseInterruption(staying ?? command);
    const hasEnded = (): boolean => this.isAtPrompt;
    this.isAtPrompt = false;
    yield* this.enter({ type: 'line', terminal: mainTerminal, text });
    if (staying !== undefined) yield* this.wait(betweenCommandsMs);
    else if (afterMs !== undefined && !(yield* this.until(hasEnded, afterMs)))
      yield* this.enter({ type: 'interrupt', terminal: mainTerminal });
    return staying !== undefined || (yield* this.until(hasEnded, commandTimeoutMs));
  }

  private *visit(action: VisitAction): Sliced {
    const { names } = this.view;
    yield* this.enter({ type: 'visit', ...visitRequest(action, names) });
    yield* this.wait(pageLoadMs);
    const request = formRequest(action, names, this.page, this.engine.world);
    if (request === undefined) return;
    yield* this.enter({ type: 'visit', ...request });
    yield* this.wait(pageLoadMs);
  }

  /** Plays until a condition is true or `ms` have passed. Returns whether it became true. */
  private *until(condition: () => boolean, ms: Ms): Sliced<boolean> {
    const { engine } = this;
    const end = engine.now + ms;
    while (!condition()) {
      if (engine.now >= end) return false;
      enterScriptedInputs(engine, this.timeline);
      if (this.progress.isTrialDue(engine.now)) yield* this.runTrials();
      const next = Math.min(engine.now + pollInterval, end);
      yield* this.advanceTo(Math.max(next, this.timeline.current.until));
    }
    return true;
  }

  private *runTrials(): Sliced {
    const session = this.timeline.session(this.engine.now);
    const resume = (trials: Lesson): Learner => new Learner(trials, session);
    yield* this.move(runTrials(this.context.lesson, this.view, resume));
  }

  private *advanceTo(at: Ms): Sliced {
    while (!this.engine.replay(at, this.slice)) {
      yield;
      this.slice = this.context.limits();
    }
    this.timeline.reach(at);
  }
}
