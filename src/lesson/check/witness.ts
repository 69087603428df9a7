/**
 * What a lesson makes of a history: of one that is being played, or of one that was kept. Goals, hints
 * and predictions are judged here and nowhere else, so both come to the same.
 */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { StepCost, Lesson, LessonMove, LessonView } from '../lesson.ts';
import { Progress } from '../progress.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';

/** What there is to see at one moment. */
export interface Look {
  readonly at: Ms;
  readonly isSolved: boolean;
  /** Goals of this step that are not met. */
  readonly missed: readonly string[];
  /** Hints that have come by themselves in this step. */
  readonly advised: readonly string[];
  /** Cues that have come so far, as `STEP/cue/ID`. */
  readonly cued: readonly string[];
  /** Whether one can still guess. */
  readonly isOpen: boolean;
  /** What came true of the prediction: nothing yet, one option, or two of them. */
  readonly outcomes: readonly string[];
  /** What it has taken, when it is solved. */
  readonly cost: StepCost | undefined;
  /** Names that something has now. */
  readonly names: readonly string[];
}

export class Witness {
  readonly cluster: ClusterState;
  private readonly lesson: Lesson;
  private progress: Progress;
  /** Sees the options of predictions in the other order: of two that are true it finds the last. */
  private mirror: Progress;
  private readonly advised = new Set<string>();
  private readonly cued = new Set<string>();
  private looked: LessonView | undefined;

  constructor(lesson: Lesson, cluster: ClusterState) {
    this.lesson = lesson;
    this.cluster = cluster;
    this.progress = new Progress(lesson, cluster);
    this.mirror = new Progress(mirrored(lesson), cluster);
  }

  get isReady(): boolean {
    return this.progress.isReady;
  }

  get isPrepared(): boolean {
    return this.progress.isPrepared;
  }

  get watch(): Progress['watch'] {
    return this.progress.watch;
  }

  get view(): LessonView {
    return this.progress.view;
  }

  /** The lesson's own trouble that is to come now. */
  get faults(): Progress['faults'] {
    return this.progress.faults;
  }

  /** Whether the step that has begun last is solved. */
  get isSolved(): boolean {
    const { step, steps } = this.view;
    return steps.some(({ id, solvedAt }) => id === step && solvedAt !== undefined);
  }

  look(at: Ms): Look {
    const { view } = this;
    const predictions = [view, this.mirror.view].map(({ prediction }) => prediction);
    return {
      at,
      isSolved: this.isSolved,
      missed: view.goals.filter(({ isMet }) => !isMet).map(({ id }) => id),
      advised: [...this.advised],
      cued: [...this.cued],
      isOpen: view.prediction?.isOpen !== false,
      outcomes: [...new Set(predictions.flatMap((prediction) => prediction?.outcome ?? []))],
      cost: view.steps.find(({ id }) => id === view.step)?.effort,
      names: Object.keys(view.names),
    };
  }

  take(entry: TraceEntry): void {
    this.progress.advanceTo(entry.at);
    this.mirror.advanceTo(entry.at);
    this.cluster.follow(entry);
    this.progress.handleEntry(entry);
    this.mirror.handleEntry(entry);
    this.notice();
  }

  /** Time has passed, perhaps without an entry. */
  reach(now: Ms): void {
    this.progress.advanceTo(now);
    this.mirror.advanceTo(now);
    this.notice();
  }

  move(at: Ms, move: LessonMove): void {
    if (move.do === 'begin') this.advised.clear();
    for (const progress of [this.progress, this.mirror]) progress.move(at, move);
    this.notice();
  }

  /** Somebody else takes the lesson on this cluster, as it is now. */
  restart(): void {
    this.progress = new Progress(this.lesson, this.cluster);
    this.mirror = new Progress(mirrored(this.lesson), this.cluster);
  }

  private notice(): void {
    const { view } = this;
    if (view === this.looked) return;
    this.looked = view;
    for (const hint of view.advice) this.advised.add(hint);
    if (view.cue !== undefined) this.cued.add(`${view.step}/cue/${view.cue.id}`);
  }
}

const mirrors = new WeakMap<Lesson, Lesson>();

function mirrored(lesson: Lesson): Lesson {
  const known = mirrors.get(lesson);
  if (known !== undefined) return known;
  const steps = lesson.steps.map(({ predict, ...step }) => {
    if (predict === undefined) return step;
    const options = Object.fromEntries(Object.entries(predict.options).toReversed());
    return { ...step, predict: { ...predict, options } };
  });
  const made = { ...lesson, steps };
  mirrors.set(lesson, made);
  return made;
}
