/** Reads a plan's file for its teacher, and names the files that the editor saves. */
import { asGiven, type CoursePlan, type OwnPlan, readOwnPlan } from '../../../worker/for-plans.ts';
import { parsePack } from '../../learning/packs/library.svelte.ts';
import { editorMessages } from './messages.ts';
import { sourcesIn } from './sources.ts';

/** Reads the teacher's file or the learners', which has no notes and counts as given out. */
export async function readPlanFile(text: string): Promise<OwnPlan | { readonly problem: string }> {
  const words = editorMessages.current;
  const contents = await parsePack(text);
  if ('problem' in contents) return contents;
  const { plan, lessons, isTeachersFile } = contents;
  if (plan === undefined) return { problem: words.noPlanInFile };
  const sources = await sourcesIn(
    text,
    lessons.map(({ entry }) => entry.id),
  );
  if (!isTeachersFile) return asGiven({ plan, sources, changedAt: 0 });
  const { teacher } = JSON.parse(text.replace(/^\ufeff/, '')) as { teacher: object };
  const own = readOwnPlan({ ...teacher, plan, sources });
  if (own === undefined) return { problem: words.damagedFile };
  return { ...own, changedAt: Math.min(own.changedAt, Date.now()) };
}

/** Returns a plan's title as the start of a file name. */
export const fileNameOf = ({ title }: CoursePlan): string =>
  title
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu)
    ?.join('-')
    .slice(0, 60) ?? 'course-plan';
