/** One step of a lesson, from the moment at which the learner began it. */
import type { Ms, TraceEntry } from '../kernel/index.ts';
import { recordOf } from '../world/records.ts';
import { watchRecordOf } from '../world/watch-records.ts';
import type { CompiledStep } from './compiled.ts';
import type { GoalView, Cost, PredictionView, QuizView } from './lesson.ts';
import { QuizProgress } from './quiz-progress.ts';
import { callKind, clockKind, type Judge } from './scope.ts';
import type { Sight } from './sight.ts';
import { StepGoals } from './step-goals.ts';
import { StepScene } from './step-scene.ts';
import type { Told } from './told.ts';

/** A wrong turn has to last before one hears of it, and advice stays long enough to be read. */
const comesAfter: Ms = 2_000;
const staysFor: Ms = 20_000;

interface Advice {
  readonly id: string;
  readonly when: Judge;
  isSo: boolean;
  /** Since when that has been so. */
  since: Ms;
  /** When it came; undefined while it is not shown. */
  shownAt: Ms | undefined;
}

export class StepProgress {
  readonly step: CompiledStep;
  readonly begunAt: Ms;
  isShown = false;
  private readonly sight: Sight;
  private readonly watched: StepGoals;
  readonly scene: StepScene;
  /** Until it was solved. */
  effort: Cost | undefined;
  private readonly quizzing: QuizProgress | undefined;
  /** Of a question-only step, by id. */
  private readonly asked: ReadonlyMap<string, QuizProgress>;
  /** When the last of them was answered correctly. */
  private answeredAt: Ms | undefined;
  private readonly advised: Advice[];
  private answer: string | undefined;
  private doneAt: Ms | undefined;
  private outcome: string | undefined;
  /** Whole seconds since it began: the `now` of its expressions. */
  private seconds = 0;

  constructor(step: CompiledStep, begunAt: Ms, given: Sight) {
    const lookUp = (name: string): unknown => {
      if (name === 'now') return BigInt(this.seconds);
      if (name === 'requests' && !given.names.includes(name)) return given.calls?.visible;
      return given.lookUp(name);
    };
    const sight = { ...given, lookUp };
    this.step = step;
    this.begunAt = begunAt;
    this.sight = sight;
    this.advised = step.advice.map((advice) => ({
      ...advice,
      isSo: false,
      since: begunAt,
      shownAt: undefined,
    }));
    this.quizzing = step.quiz && new QuizProgress(step.quiz);
    this.asked = new Map(step.questions.map((each) => [each.id, new QuizProgress(each)]));
    this.watched = new StepGoals(step.goals, sight);
    this.scene = new StepScene(step.scene, begunAt, sight);
    this.judge(begunAt);
  }

  get solvedAt(): Ms | undefined {
    return this.watched.solvedAt ?? this.answeredAt;
  }

  /** Whether a guess still counts: what was asked about has not been done. */
  get isOpen(): boolean {
    return this.doneAt === undefined;
  }

  private get isPredicting(): boolean {
    return this.step.prediction !== undefined && this.outcome === undefined;
  }

  guess(option: string): void {
    const { prediction } = this.step;
    const isOne = prediction?.options.some(({ id }) => id === option) === true;
    if (isOne && this.isOpen) this.answer = option;
  }

  /** Takes an entry before it is judged; gives whether a request has come to its end with it. */
  watch(entry: TraceEntry): boolean {
    const { effort, commands, calls } = this.sight;
    // A prediction may still ask for requests when the goals are met.
    if (this.solvedAt !== undefined) return this.isPredicting && calls?.take(entry) === true;
    const watched = watchRecordOf(entry);
    if (watched?.type === 'watched-ssh') commands.end(watched);
    effort.take(entry);
    const record = recordOf(entry);
    if (record !== undefined) commands.take(record);
    return calls?.take(entry) === true;
  }

  /** Looks at what a change of this kind can have changed; without a kind, at everything. */
  judge(now: Ms, kind?: string): void {
    const concerns = ({ kinds }: Judge) => kind === undefined || kinds.has(kind);
    const { prediction } = this.step;
    if (prediction !== undefined && this.isOpen && concerns(prediction.done)) {
      if (this.isTrue(prediction.done)) this.doneAt = now;
    }
    if (this.solvedAt !== undefined) return;
    for (const advice of this.advised) {
      if (concerns(advice.when)) this.notice(advice, now);
    }
    this.scene.look(now, kind);
    this.watched.look(now, kind);
    this.conclude();
  }

  /** Takes what a goal asked for. */
  tell(now: Ms, goal: string, answer: Told): void {
    this.watched.tell(now, goal, answer);
    this.conclude();
  }

  /** Takes an answer to the quiz. */
  choose(answer: readonly string[]): void {
    this.quizzing?.take(answer);
  }

  /** Takes an answer to a question of a question-only step; returns false if it has no such question. */
  answerQuestion(now: Ms, id: string, answer: readonly string[]): boolean {
    const question = this.asked.get(id);
    if (question === undefined) return false;
    if (!question.isRight) question.take(answer);
    if ([...this.asked.values()].every(({ isRight }) => isRight)) this.answeredAt ??= now;
    this.conclude();
    return true;
  }

  /** Judges each whole second up to a moment, however seldom it is called; gives whether there was one. */
  tick(now: Ms): boolean {
    const before = this.seconds;
    for (let at = this.begunAt + (before + 1) * 1_000; at <= now; at += 1_000) {
      this.pass(at);
      this.seconds += 1;
      this.judge(at, clockKind);
    }
    return this.seconds > before;
  }

  /** Time has passed and nothing else; gives whether that changed something. */
  pass(now: Ms): boolean {
    const wasAnswered = this.outcome !== undefined;
    const { prediction } = this.step;
    const dueAt = (this.doneAt ?? Infinity) + (prediction?.afterMs ?? 0);
    if (!wasAnswered && dueAt <= now) {
      this.outcome = prediction?.options.find(({ judge }) => this.isTrue(judge))?.id;
    }
    let isChanged = !wasAnswered && this.outcome !== undefined;
    if (this.solvedAt !== undefined) return isChanged;
    this.scene.pass(now);
    if (this.sight.calls?.reach(now) === true) {
      this.judge(now, callKind);
      isChanged = true;
    }
    if (this.watched.pass(now)) isChanged = true;
    this.conclude();
    for (const advice of this.advised) {
      const isShown = advice.shownAt !== undefined;
      if (advice.isSo === isShown) continue;
      if (now - advice.since < (isShown ? staysFor : comesAfter)) continue;
      advice.shownAt = isShown ? undefined : now;
      isChanged = true;
    }
    return isChanged;
  }

  get goals(): readonly GoalView[] {
    return this.watched.views;
  }

  get quiz(): QuizView | undefined {
    return this.quizzing?.view;
  }

  get questions(): readonly QuizView[] {
    return [...this.asked.values()].map(({ view }) => view);
  }

  get prediction(): PredictionView | undefined {
    const { answer, outcome, isOpen } = this;
    const { prediction } = this.step;
    if (prediction === undefined) return undefined;
    return {
      id: prediction.id,
      options: prediction.options.map(({ id }) => id),
      isOpen,
      ...(answer === undefined ? {} : { answer }),
      ...(outcome === undefined ? {} : { outcome }),
    };
  }

  /** Hints that have come by themselves, the newest last. */
  get advice(): readonly string[] {
    if (this.solvedAt !== undefined) return [];
    const shown = this.advised.filter(({ shownAt }) => shownAt !== undefined);
    return shown.sort((a, b) => (a.shownAt ?? 0) - (b.shownAt ?? 0)).map(({ id }) => id);
  }

  private conclude(): void {
    const { solvedAt } = this;
    if (solvedAt !== undefined) this.effort ??= this.sight.effort.until(solvedAt);
  }

  private isTrue(judge: Judge): boolean {
    return judge.value(this.sight.lookUp) === true;
  }

  private notice(advice: Advice, now: Ms): void {
    const isSo = this.isTrue(advice.when);
    if (isSo === advice.isSo) return;
    advice.isSo = isSo;
    advice.since = now;
  }
}
