/** Brings a plan up to date with what the teacher has changed or opened elsewhere. */
import { mergeCopies, type OwnPlan, tasksOf } from '../../../worker/for-plans.ts';
import { library } from '../../learning/packs/library.svelte.ts';
import { ownAssignments } from '../assignment/own-assignments.ts';
import { PlanEditor } from './plan-editor.svelte.ts';
import { replaceLesson } from './edits.ts';
import { ownPlans } from './own-plans.ts';
import { readPlanFile } from './plan-files.ts';
import { sourcesIn } from './sources.ts';

export async function updatePlan(id: string): Promise<void> {
  await library.load();
  await takeLaterRevision(id);
  const own = ownPlans.find(id);
  if (own !== undefined) await takeChangedLessons(own);
}

/** The class would ignore a revision that is lower than one given out on another computer. */
async function takeLaterRevision(id: string): Promise<void> {
  const pack = library.packOfPlan(id);
  if (!pack?.plan || pack.plan.revision <= (ownPlans.find(id)?.plan.revision ?? Infinity)) return;
  const given = await readPlanFile(pack.text);
  if ('plan' in given) ownPlans.update(id, (own) => mergeCopies(own, given));
}

/** Takes the latest version of each of the teacher's assignments, and of each imported lesson. */
async function takeChangedLessons({ plan, sources }: OwnPlan): Promise<void> {
  const editor = new PlanEditor(plan.id);
  const ids = tasksOf(plan).flatMap((task) => (task.kind === 'exam' ? [] : task.lesson));
  const imported = new Map<string, string[]>();
  for (const id of ids.filter((each) => sources[each])) {
    const latest = ownAssignments.find(id);
    const pack = library.packs.findLast(
      (each) => !each.plan && each.lessons.some(({ entry }) => entry.id === id),
    );
    if (latest !== undefined && !ids.includes(latest.id))
      editor.apply(replaceLesson(id, latest.id), await sourcesIn(latest.pack, [latest.id]));
    else if (latest === undefined && pack !== undefined)
      imported.set(pack.text, [...(imported.get(pack.text) ?? []), id]);
  }
  for (const [pack, lessons] of imported) {
    const current = await sourcesIn(pack, lessons);
    const isChanged = (id: string): boolean =>
      JSON.stringify(current[id]) !== JSON.stringify(sources[id]);
    if (lessons.some(isChanged)) editor.apply((same) => same, current);
  }
}
