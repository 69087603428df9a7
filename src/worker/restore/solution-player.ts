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
import { parseInterruption, stayingCommand } from '../../session/interruption.ts';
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
import type { Work } from '../../lib/work.ts';
import { ScriptedUser } from '../../session/scripted-user.ts';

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
  readonly user = new ScriptedUser({
    now: () => this.engine.now,
    enter: (input) =>
      this.advanceTo(this.timeline.record(this.engine.now, (at) => ({ at, input }))),
    advance: (ms) => this.advanceBy(ms),
    pollMs: pollInterval,
  });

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
    this.engine.onEntry = (entry) => this.user.handleEntry(entry);
  }

  get view(): LessonView {
    return this.progress.view;
  }

  get isSolved(): boolean {
    const { step, steps } = this.view;
    return steps.some(({ id, solvedAt }) => id === step && solvedAt !== undefined);
  }

  /** Boots the world and runs the lesson's setup. Returns whether that completed. */
  *setUp(): Work<boolean> {
    const { openAt } = this.engine.definition;
    this.timeline.current.inputs.push(...setupInputs(this.context.lesson, openAt));
    yield* this.advanceTo(openAt + pollInterval);
    return yield* this.user.waitUntil(() => this.progress.isReady, lessonSetupLimit);
  }

  /** Runs a step's setup. Returns whether it completed. */
  *prepare({ id, setup }: Step): Work<boolean> {
    if (setup === undefined) return true;
    recordStepSetup(this.engine, this.timeline, id, setup);
    yield* this.advanceTo(this.engine.now + pollInterval);
    return yield* this.user.waitUntil(() => this.progress.isPrepared, stepSetupLimit);
  }

  /** Plays the actions of the step that has begun. Returns whether they solve it. */
  *solve({ predict }: Step, actions: readonly LearnerAction[], timeoutMs: Ms): Work<boolean> {
    yield* this.user.wait(this.readingMs);
    for (const action of actions) if (!(yield* this.perform(action))) return false;
    if (!(yield* this.user.waitUntil(() => this.isSolved, timeoutMs))) return false;
    if (predict === undefined) return true;
    const hasOutcome = (): boolean => this.view.prediction?.outcome !== undefined;
    yield* this.user.waitUntil(hasOutcome, timeoutMs + predict.afterMs + deadlineMarginMs);
    return true;
  }

  /** Makes moves, all at the same time. */
  *move(...moves: readonly LessonMove[]): Work {
    for (const move of moves) recordMove(this.timeline, this.engine.now, move);
    yield* this.advanceTo(this.timeline.current.until);
  }

  /** Returns false if the action names an object that does not appear, or does not finish. */
  private *perform(action: LearnerAction): Work<boolean> {
    yield* this.user.wait(pauseBefore(action));
    const wanted = namesIn(actionText(action));
    const hasNames = (): boolean => wanted.every((name) => name in this.view.names);
    if (!(yield* this.user.waitUntil(hasNames, marginMs))) return false;
    const { names } = this.view;
    const text = withNames(actionText(action), names);
    if ('command' in action) return yield* this.type(text);
    if ('fault' in action || 'visitors' in action) {
      const input = faultInput(action, names);
      if (this.progress.allows(input)) yield* this.user.enter(input);
    } else if ('write' in action)
      yield* this.user.enter({ type: 'file', path: action.write, text });
    else if ('visit' in action) yield* this.visit(action);
    else if ('waitMs' in action) yield* this.user.wait(action.waitMs);
    else yield* this.move(answerMove(action, names));
    return true;
  }

  private *type(written: string): Work<boolean> {
    const { text: command, terminal } = parseTerminalComment(written);
    const staying = terminal > 1 ? command : stayingCommand(command);
    const { text, afterMs } = parseInterruption(staying ?? command);
    const { user } = this;
    yield* user.type(terminal > 1 ? command : text, terminalName(terminal));
    if (staying !== undefined) {
      yield* user.wait(betweenCommandsMs);
      return true;
    }
    const status = yield* user.waitForPrompt(afterMs ?? commandTimeoutMs);
    return (afterMs === undefined ? status : yield* user.interrupt(commandTimeoutMs)) !== undefined;
  }

  private *visit(action: VisitAction): Work {
    const { names } = this.view;
    yield* this.user.enter({ type: 'visit', ...visitRequest(action, names) });
    yield* this.user.wait(pageLoadMs);
    const request = formRequest(action, names, this.user.page, this.engine.world);
    if (request === undefined) return;
    yield* this.user.enter({ type: 'visit', ...request });
    yield* this.user.wait(pageLoadMs);
  }

  /** Lets time pass, with the lesson's own inputs and trials. */
  private *advanceBy(ms: Ms): Work {
    const { engine, timeline } = this;
    enterScriptedInputs(engine, timeline);
    if (this.progress.isTrialDue(engine.now)) yield* this.runTrials();
    yield* this.advanceTo(Math.max(engine.now + ms, timeline.current.until));
  }

  private *runTrials(): Work {
    const session = this.timeline.session(this.engine.now);
    const resume = (trials: Lesson): Learner => new Learner(trials, session);
    yield* this.move(runTrials(this.context.lesson, this.view, resume));
  }

  private *advanceTo(at: Ms): Work {
    while (!this.engine.replay(at, this.slice)) {
      yield;
      this.slice = this.context.limits();
    }
    this.timeline.reach(at);
  }
}
