/** `lesson play`: prints one playthrough as on the console, with the lesson's goals and hints. */
import { type PlacedAction, withNames } from '../../../lesson/read/index.ts';
import { Learner } from '../../../lesson/check/learner.ts';
import type { Leftovers } from '../../../lesson/check/leftovers.ts';
import type { StepResult } from '../../../lesson/check/recording.ts';
import { formatAction } from '../../../lesson/check/attempts.ts';
import { loadLesson, findPlaythrough } from './playthrough.ts';
import {
  type CountValue,
  periods,
  type VisitorsValue,
} from '../../../lesson/goals/visitors/visitor-count.ts';
import { VisitorTracker } from '../../../lesson/goals/visitors/visitor-tracker.ts';
import { countPeriodOf } from '../../../lesson/lesson-visitors.ts';
import type { Lesson } from '../../../lesson/lesson.ts';
import { ClusterState } from '../../../trace/cluster-state.ts';
import { moduleOf, solutionsOf } from '../../../lesson/page-parts.ts';
import { isLastTask } from '../../../lesson/last-tasks.ts';
import { printReview } from '../print-review.ts';

/** @param asked see `findPlaythrough`. */
export function showPlay(folder: string, id: string, asked: string | undefined): number {
  const source = loadLesson(folder, id);
  const { seedOffset, play } = findPlaythrough(source, asked);
  const learner = new VerboseLearner(source.lesson, seedOffset);
  if (!learner.setUp()) {
    console.log(`the lesson setup did not finish; last output:\n${learner.printed}`);
    return 1;
  }
  play(learner);
  const { kind = 'lesson', steps } = source.lesson;
  const solved = { module: moduleOf(source), solutions: solutionsOf(source) };
  const last = learner.view.steps.findLast(({ id }) => isLastTask(steps, id));
  if (kind === 'challenge') printReview(learner.session, solved);
  if (kind === 'lesson' && last?.solvedAt !== undefined)
    printReview(learner.session, { ...solved, step: last.id });
  learner.printSummary();
  return 0;
}

/** Prints the step's counts, and those of each period that differs. */
function printVisitors(visitors: VisitorsValue): void {
  if (visitors.total === 0n) return;
  console.log(`visitors: ${formatCount(visitors)}`);
  for (const period of periods) {
    if (visitors[period].total !== visitors.total)
      console.log(`visitors.${period}: ${formatCount(visitors[period])}`);
  }
}

const formatCount = (count: CountValue): string =>
  [
    ...(['served', 'failed', 'meanMs', 'slowestMs', 'secondsWithoutFailure'] as const).map(
      (field) => `${field} ${count[field]}`,
    ),
    ...Object.entries(count.versions).map(([image, served]) => `${served} from ${image}`),
  ].join(', ');

/** A learner that prints each action and its result. */
class VerboseLearner extends Learner {
  /** Whether an action other than a click was done since the last summary. */
  private hasActed = false;

  private readonly tracker: VisitorTracker;

  constructor(lesson: Lesson, seedOffset: number) {
    // The lesson's own tracker exists only if an expression reads the counts.
    const cluster = new ClusterState();
    const tracker = new VisitorTracker(cluster);
    super(lesson, seedOffset, (entry) => {
      cluster.apply(entry);
      tracker.handleEntry(entry);
    });
    this.tracker = tracker;
  }

  override begin(step: string): void {
    if (this.view.step !== undefined) this.printSummary();
    console.log(`--- ${step}`);
    super.begin(step);
    this.tracker.restart(countPeriodOf(this.lesson, step, this.now));
  }

  override do(action: PlacedAction): void {
    const words = withNames(formatAction(action), this.view.names).replace(/^# /, '');
    console.log(`${'command' in action ? '$' : '#'} ${words}`);
    this.hasActed = true;
    this.printed = '';
    super.do(action);
    process.stdout.write(this.printed);
  }

  override leave(leftovers: Leftovers): void {
    super.leave(leftovers);
    if (this.printed !== '') process.stdout.write(`# leftovers\n${this.printed}`);
  }

  override click(command: string): void {
    // A hint's button may fix the problem, so print the attempt's result first.
    if (this.hasActed && !this.isSolved) this.printSummary();
    console.log(`$ ${withNames(command, this.view.names)}  # clicked`);
    super.click(command);
    process.stdout.write(this.printed);
  }

  printSummary(): void {
    const { isSolved, advised, outcomes, cause }: StepResult = this.checkpoint('sum');
    const { goals, prediction } = this.view;
    if (cause !== undefined) console.log(cause);
    printVisitors(this.tracker.update(this.now));
    for (const { id, isMet } of goals) console.log(`${isMet ? '✓' : ' '} ${id}`);
    for (const hint of advised) console.log(`hint: ${hint}`);
    for (const outcome of outcomes) console.log(`${prediction?.id ?? ''}: ${outcome}`);
    console.log(isSolved ? 'solved' : 'not solved');
    this.hasActed = false;
  }
}
