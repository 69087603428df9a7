/** The plans that come with Kubarium. */
import type { LessonLanguage } from '../../../lib/languages.ts';
import { type CoursePlan, planOfReady, type ReadyPlan } from '../../../worker/for-plans.ts';

const files = import.meta.glob<ReadyPlan>('../../../../lessons/plans/*.yaml', {
  import: 'default',
  eager: true,
});

/** Returns them with the longest first. */
export const readyPlans = (language: LessonLanguage): CoursePlan[] =>
  Object.entries(files)
    .map(([path, ready]) => planOfReady(path.replaceAll(/^.*\/|\.yaml$/g, ''), ready, language))
    .toSorted((a, b) => b.weeks.length - a.weeks.length);
