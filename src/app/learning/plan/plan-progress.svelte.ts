/** A learner's progress in a plan, which follows the work of every tab. */
import { type CoursePlan, type PlanTask, tasksOf } from '../../../worker/for-plans.ts';
import { saver } from '../../state/sessions/saver.ts';
import { localDay } from '../daily/days.ts';
import { adoptOutsideVersions } from '../packs/assignment-versions.ts';
import { learningParts } from '../parts.ts';
import { watchBestResults } from '../progress/best-results.ts';
import { planHistory } from './plan-history.ts';
import { type Schedule, scheduleOf, type TaskState } from './schedule.ts';
import { earnedPoints, loadPlanWork, type PlanWork } from './task-work.ts';

/** A running session is saved often. */
const reloadDelayMs = 500;
const dayCheckMs = 60_000;

/** Create it while a component initialises. */
export class PlanProgress {
  /** Undefined until the stores have been read. */
  work = $state.raw<PlanWork>();
  today = $state(localDay());
  readonly #getPlan: () => CoursePlan;

  constructor(getPlan: () => CoursePlan) {
    this.#getPlan = getPlan;
    $effect(() => this.#follow(getPlan()));
  }

  get plan(): CoursePlan {
    return this.#getPlan();
  }

  readonly stateOf = (task: PlanTask): TaskState => this.work?.get(task.id)?.state ?? 'new';

  get schedule(): Schedule {
    return scheduleOf(this.plan, this.stateOf, this.today);
  }

  pointsOf(tasks: readonly PlanTask[]): number {
    return earnedPoints(this.work, tasks);
  }

  /** The tasks with work that the last saved file lacks. */
  get unsent(): PlanTask[] {
    const { stamps = {} } = planHistory.lastHandInOf(this.plan.id) ?? {};
    return [...tasksOf(this.plan), ...this.plan.retired].filter(({ id }) => {
      const stamp = this.work?.get(id)?.stamp;
      return stamp !== undefined && stamp !== stamps[id];
    });
  }

  #follow(plan: CoursePlan): () => void {
    let latest = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const load = async (): Promise<void> => {
      const own = (latest += 1);
      const work = await loadPlanWork(plan);
      if (own === latest) this.work = work;
    };
    const loadSoon = (): void => {
      clearTimeout(timer);
      timer = setTimeout(() => void load(), reloadDelayMs);
    };
    void saver
      .saveNow()
      .then(() => adoptOutsideVersions(plan))
      .then(load, load);
    const stopSessions = watchBestResults(loadSoon);
    const hasExams = tasksOf(plan).some(({ kind }) => kind === 'exam');
    const examStore = hasExams ? learningParts.current.examStore() : undefined;
    const stopExams = examStore?.then((store) => store.watchResults(loadSoon));
    const clock = setInterval(() => (this.today = localDay()), dayCheckMs);
    return () => {
      latest += 1;
      clearTimeout(timer);
      clearInterval(clock);
      stopSessions();
      void stopExams?.then((stop) => stop());
    };
  }
}
