/** The open drill: its task, and the results of its checks. */
import { type Task, type TaskScore, taskStep } from '../../../worker/for-lessons.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { judgeTask } from '../practice/judge.ts';
import { loadTask } from '../practice/library.ts';
import { world } from '../../state/world.svelte.ts';
import { afterEvent, type Attempt, type AttemptEvent } from './attempt.ts';
import { reviews } from './reviews.svelte.ts';
import { lessonIdOf, saveAttempt } from './round.ts';

export class OpenDrill {
  task = $state.raw<Task | undefined>();
  /** The result of the last check since the page was loaded. */
  score = $state.raw<TaskScore | undefined>();
  isChecking = $state(false);
  problem = $state<'loadFailed' | 'checkFailed' | undefined>();
  readonly #lessonId: string;

  constructor(lessonId: string) {
    this.#lessonId = lessonId;
  }

  /** Undefined for a drill outside the current round, such as one from an old link. */
  get attempt(): Attempt | undefined {
    if (lifecycle.isForeign) return undefined;
    return reviews.round?.attempts.find((each) => lessonIdOf(each) === this.#lessonId);
  }

  /** Whether its cluster is set up. */
  get isReady(): boolean {
    const { id, step } = world.lesson ?? {};
    return this.task !== undefined && id === this.#lessonId && step === taskStep;
  }

  get isRight(): boolean {
    if (this.score) return this.score.points === this.task?.points;
    return this.attempt?.outcome === 'right' || this.attempt?.outcome === 'corrected';
  }

  async load(): Promise<void> {
    this.problem = undefined;
    try {
      this.task = await loadTask(this.#lessonId);
      await lesson.fetch(this.#lessonId);
    } catch {
      this.problem = 'loadFailed';
    }
  }

  async check(): Promise<void> {
    if (this.task === undefined || this.isChecking) return;
    this.isChecking = true;
    this.problem = undefined;
    try {
      const session = await world.director?.export();
      const score = session && (await judgeTask(this.task, session));
      // A score without goals means that the session was not judged.
      if (!score?.goals.length) throw new Error('nothing was judged');
      this.score = score;
      this.record(this.isRight ? 'passed' : 'failed');
    } catch {
      this.problem = 'checkFailed';
    }
    this.isChecking = false;
  }

  async startOver(): Promise<void> {
    this.score = undefined;
    await world.restartStep();
  }

  record(event: AttemptEvent): void {
    const { attempt } = this;
    if (attempt && attempt.outcome === undefined) saveAttempt(afterEvent(attempt, event));
  }
}
