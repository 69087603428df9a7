/** The files of an assignment in its results, for a teacher whose browser lacks its pack. */
import { runTask } from '../../state/connection/run-task.ts';
import { fetchLesson } from '../library/fetch-lesson.ts';
import { library } from './library.svelte.ts';

/** Whether a lesson was made on the page, so that its id vouches for its files. */
export const isMadeOnPage = (id: string): boolean => /^assignment-[\da-f]{12}$/.test(id);

/** Returns the files for a result of an assignment, by path. Returns undefined for any other lesson. */
export function filesToCarry(id: string): Readonly<Record<string, string>> | undefined {
  const pack = library.packs.findLast(({ lessons }) =>
    lessons.some(({ entry }) => entry.id === id),
  );
  if (pack === undefined || !isMadeOnPage(id)) return undefined;
  const { files } = JSON.parse(pack.text.replace(/^\ufeff/, '')) as {
    files: Record<string, string>;
  };
  return Object.fromEntries(Object.entries(files).filter(([path]) => path.startsWith(`${id}/`)));
}

/** Opens an unknown assignment from the text of one of its results, until the page closes. */
export async function openCarried(id: string, readResult: () => Promise<string>): Promise<void> {
  if (!isMadeOnPage(id) || (await fetchLesson(id)) !== undefined) return;
  const text = await readResult().catch(() => '');
  if (!text.includes('"assignment"')) return;
  const pack = await runTask('carriedPack', [text, id]).catch(() => undefined);
  if (pack !== undefined) await library.openLessons(id, pack);
}
