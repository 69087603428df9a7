/**
 * The lesson that is open: its words, where one stands in it, and what the column alone remembers:
 * questions that were skipped, hints that were asked for. All else is history's.
 */
import type {
  Course,
  GoalView,
  LessonModule,
  LessonWords,
  PredictionView,
  StepWords,
} from '../../worker/protocol.ts';
import { words } from '../words/index.svelte.ts';
import { world } from '../state/world.svelte.ts';
import { finish, isFinished } from '../progress/finished.svelte.ts';
import { showCatalogue } from './place.svelte.ts';
import { progress } from '../progress/progress.svelte.ts';

/** Simulated ms: as near to the end as this is the end; while it plays, the page is a little behind. */
const PRESENT_MS = 50;
const PLAYING_MS = 2_000;
/** Real ms: how long an update may take to follow its move. */
const UPDATE_MS = 2_000;
const POLL_MS = 10;

class OpenLesson {
  course = $state.raw<Course | undefined>();
  following = $state.raw<Course['lessons'][number] | undefined>();
  /** Lessons that it builds on. */
  required = $state.raw<Course['lessons']>([]);
  module = $state.raw<LessonModule | undefined>();
  hasFailed = $state(false);
  /** The last step is behind the learner. */
  isAtEnd = $state(false);
  /** The next step is being set up. */
  isPreparing = $state(false);
  /** How often the learner asked to see the open prediction. */
  guessRequests = $state(0);
  /** The prediction whose answer is being changed. */
  #reopened = $state<string | undefined>();
  /** Questions that one would rather not answer, by step. */
  #skipped = $state.raw<ReadonlySet<string>>(new Set());
  /** How many hints were asked for, by step. */
  #asked = $state.raw<Readonly<Record<string, number>>>({});
  #names: Record<string, string> = {};

  /** Fetches the words of the lesson that the session is of. */
  async fetch(id: string): Promise<void> {
    this.hasFailed = false;
    this.forget();
    try {
      const { courses, courseOf, lessonAfter, loadLesson } = await import('../state/lessons.ts');
      const module = await loadLesson(id);
      if (world.lessonId !== id) return;
      this.course = courseOf(id);
      this.following = lessonAfter(id);
      this.required = courses
        .flatMap(({ lessons }) => lessons)
        .filter((each) => module.lesson.requires?.includes(each.id));
      this.module = module;
    } catch {
      this.hasFailed = true;
    }
  }

  /** Forgets what only the panel remembers, for a lesson that starts anew. */
  forget(): void {
    this.isAtEnd = false;
    this.guessRequests = 0;
    this.#reopened = undefined;
    this.#skipped = new Set();
    this.#asked = {};
    this.#names = {};
  }

  /** The manifest that the step is about. */
  get file(): string | undefined {
    return this.module?.lesson.steps.find(({ id }) => id === world.lesson?.step)?.open;
  }

  /** Ids of the steps that were added since the learner finished this lesson, and are not solved. */
  get newSteps(): readonly string[] {
    const { id = '', steps = [] } = this.module?.lesson ?? {};
    if (!isFinished(id)) return [];
    const reached = progress.stepsOf(id);
    return steps.flatMap((step) =>
      (step.edition ?? 1) > 1 && !reached.includes(step.id) ? [step.id] : [],
    );
  }

  get isNextStepNew(): boolean {
    const next = this.steps[this.at + 1];
    return next !== undefined && next.id === this.newSteps[0];
  }

  get words(): LessonWords | undefined {
    return this.module?.words[words.language];
  }

  /** Where the lesson stands in its course, from 1. */
  get number(): number {
    return 1 + (this.course?.lessons.findIndex(({ id }) => id === this.module?.lesson.id) ?? 0);
  }

  /** A broken cluster: it is in no course. */
  get isBroken(): boolean {
    return this.module?.lesson.kind === 'challenge';
  }

  /** A cluster to play with: there is nothing to solve. */
  get isSandbox(): boolean {
    return this.module?.lesson.kind === 'sandbox';
  }

  /** Shown to a class, by somebody who has notes. */
  get isDemo(): boolean {
    const open = this.module?.lesson;
    return open?.kind === 'demo' && open.id === world.lessonId;
  }

  /** Whether its course ends with it, or it is in none. */
  get isLast(): boolean {
    return this.course?.lessons[this.number] === undefined;
  }

  get steps(): readonly { readonly id: string; readonly solvedAt?: number }[] {
    return world.lesson?.steps ?? this.module?.lesson.steps ?? [];
  }

  /** From 0; -1 while the lesson is being set up. */
  get at(): number {
    return this.steps.findIndex(({ id }) => id === world.lesson?.step);
  }

  /** When the step began that is shown; later than all while there is none. */
  get begunAt(): number {
    return world.lesson?.steps[this.at]?.begunAt ?? Infinity;
  }

  get step(): StepWords | undefined {
    return this.words?.steps[world.lesson?.step ?? ''];
  }

  /** How many actions of this step have changed something; known when it is solved. */
  get actions(): number | undefined {
    return world.lesson?.steps[this.at]?.effort?.actions;
  }

  /** How few are enough. */
  get par(): number {
    return this.module?.par[world.lesson?.step ?? ''] ?? 0;
  }

  /** By the learner: what was only shown earns nothing. */
  get isSolved(): boolean {
    return this.isOver && world.lesson?.isShown !== true;
  }

  /** Whether all goals of the step were reached, whoever did it. */
  get isOver(): boolean {
    return this.steps[this.at]?.solvedAt !== undefined;
  }

  /**
   * All is done, and what was guessed at is about to come true: one sees that before one reads it. Who
   * solved the step in a way that answers nothing does not wait for ever.
   */
  get isForeseeing(): boolean {
    const { prediction } = this;
    if (prediction === undefined || prediction.isOpen || prediction.outcome !== undefined)
      return false;
    const { id, solvedAt = Infinity } = this.steps[this.at] ?? {};
    const { afterMs = 0 } = this.module?.lesson.steps.find((step) => step.id === id)?.predict ?? {};
    return world.now < solvedAt + afterMs + PLAYING_MS;
  }

  get isInPast(): boolean {
    const { until, isPlaying, isSeeking } = world.playback;
    return !isSeeking && until - world.now > (isPlaying ? PLAYING_MS : PRESENT_MS);
  }

  get goals(): readonly GoalView[] {
    return world.lesson?.goals ?? [];
  }

  get prediction(): PredictionView | undefined {
    return world.lesson?.prediction;
  }

  /** Whether a guess is still to come before the action. */
  get isAsking(): boolean {
    const { prediction } = this;
    if (prediction?.isOpen !== true || this.isOver) return false;
    if (this.#reopened === prediction.id) return true;
    return prediction.answer === undefined && !this.#skipped.has(prediction.id);
  }

  /** Shows the prediction, also if it was answered or skipped. */
  guessAgain(): void {
    this.#reopened = this.prediction?.id;
    this.guessRequests += 1;
  }

  /** The hints that were asked for in this step. */
  get hints(): readonly string[] {
    const { step = '', hints = [] } = world.lesson ?? {};
    return hints.slice(0, this.#asked[step] ?? 0);
  }

  get hasMoreHints(): boolean {
    return this.hints.length < (world.lesson?.hints.length ?? 0);
  }

  askForHint(): void {
    const { step = '' } = world.lesson ?? {};
    this.#asked = { ...this.#asked, [step]: this.hints.length + 1 };
  }

  skip(): void {
    const { prediction } = this;
    if (prediction !== undefined) this.#skipped = new Set([...this.#skipped, prediction.id]);
    this.#closePrediction();
  }

  async answer(option: string): Promise<void> {
    const { prediction } = this;
    if (prediction?.isOpen !== true) return;
    await world.move({ do: 'answer', prediction: prediction.id, option });
    this.#closePrediction();
  }

  #closePrediction(): void {
    this.#reopened = undefined;
    this.guessRequests = 0;
  }

  /** To the next step, or to the end; only from a step that is solved, and in the present. */
  async goOn(): Promise<void> {
    if (!this.isSolved || this.isInPast || this.isAtEnd || this.isPreparing) return;
    const next = this.steps[this.at + 1];
    if (next !== undefined) return this.#begin(next.id);
    if (this.isBroken) showCatalogue('challenges');
    else this.isAtEnd = true;
    finish(world.lessonId ?? '');
  }

  async #begin(step: string): Promise<void> {
    this.isPreparing = true;
    this.#closePrediction();
    await world.move({ do: 'begin', step });
    // The update with the new step follows the move, unless its setup was interrupted.
    for (let waited = 0; world.lesson?.step !== step && waited < UPDATE_MS; waited += POLL_MS) {
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
    this.isPreparing = false;
  }

  /**
   * The names that such a text uses, as they are now, or were: a deleted Pod has its name still. What is
   * not there yet is left out: `worker-1:…`
   */
  filled(text: string): string {
    Object.assign(this.#names, world.lesson?.names);
    const known = this.module?.lesson.names ?? {};
    return text.replaceAll(
      NAME,
      (braced, name: string) => this.#names[name] ?? (Object.hasOwn(known, name) ? '…' : braced),
    );
  }

  /** Whether something that the text names is not there now. */
  isMissing(text: string): boolean {
    const known = this.module?.lesson.names ?? {};
    const names = world.lesson?.names ?? {};
    return [...text.matchAll(NAME)].some(
      ([, name = '']) => Object.hasOwn(known, name) && names[name] === undefined,
    );
  }
}

const NAME = /\{([A-Za-z][\w-]*)\}/g;

export const lesson = new OpenLesson();
