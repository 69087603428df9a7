/** Finds the course plan that has a lesson. A learner without a plan downloads nothing for it. */
import type { CoursePlan } from '../../../worker/for-plans.ts';
import { pageOptions } from '../../route/page-options.ts';
import { followedPlanId } from './followed-plan.ts';

let findPlan = $state.raw<(lesson: string) => CoursePlan | undefined>();
let loading: Promise<void> | undefined;

async function load(): Promise<void> {
  const [{ library }, { isWorkOfTask, tasksOf }] = await Promise.all([
    import('../packs/library.svelte.ts'),
    import('../../../worker/for-plans.ts'),
  ]);
  await library.load();
  findPlan = (lesson) => {
    const plans = library.plans.filter((plan) =>
      [...tasksOf(plan), ...plan.retired].some((task) => isWorkOfTask(task, { lesson })),
    );
    return plans.find(({ id }) => id === followedPlanId()) ?? plans.at(-1);
  };
}

/** Resolves when `planOfLesson` can answer. In a SCORM package, a task may open before its plan's page. */
export async function loadPlans(): Promise<void> {
  if (followedPlanId() === undefined && pageOptions.profile === undefined) return;
  await (loading ??= load().catch(() => (loading = undefined)));
}

/** Returns undefined until the plans have loaded. It is reactive. */
export function planOfLesson(lesson: string | undefined): CoursePlan | undefined {
  void loadPlans();
  return lesson === undefined ? undefined : findPlan?.(lesson);
}
