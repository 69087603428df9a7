/** Links to a plan's tasks, for the teacher. */
import { type OwnPlan, packOfSources, type PlanTask } from '../../../worker/for-plans.ts';
import { addressOfSet } from '../../exams/sitting/attempts.ts';
import { library } from '../../learning/packs/library.svelte.ts';
import { fragmentOfPack } from '../../learning/packs/pack-link.ts';
import { fragmentOf } from '../../route/route.ts';

/** Returns a fragment that also works in a new tab: it carries a lesson that only the plan has. */
export function addressOfTask(task: PlanTask, sources: OwnPlan['sources'] = {}): string {
  if (task.kind === 'exam') {
    const { exam, seed, tasks } = task;
    return tasks ? addressOfSet(exam, seed, tasks) : `#exam=${exam}&seed=${seed}`;
  }
  const { lesson } = task;
  const files = sources[lesson];
  const isStored = library.packs.some(({ lessons }) =>
    lessons.some(({ entry }) => entry.id === lesson),
  );
  if (files === undefined || isStored) return fragmentOf(lesson);
  return fragmentOfPack(JSON.stringify(packOfSources({ [lesson]: files })));
}
