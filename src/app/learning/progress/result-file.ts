/** The result file that a learner hands in, at any step. Anyone can replay it to verify it. */
import { resultVersions, solvedStepsOf } from '../../../worker/for-lessons.ts';
import type { ResultFile } from '../../../worker/protocol.ts';
import { download } from '../../ui/download.ts';
import { world } from '../../state/world.svelte.ts';
import { fetchLesson } from '../lesson/fetch-lesson.ts';

export interface SavedResult {
  readonly lesson: string;
  readonly fileName: string;
  readonly text: string;
}

/** Called when the learner saves a result. */
export const resultListeners = new Set<(result: SavedResult) => void>();

/** Returns the name of the downloaded file. */
export async function downloadResult(name: string): Promise<string | undefined> {
  const result = await createResult(name);
  if (result === undefined) return undefined;
  download(result.fileName, result.text);
  for (const listener of resultListeners) listener(result);
  return result.fileName;
}

/** Returns undefined if no lesson is open. */
export async function createResult(name: string): Promise<SavedResult | undefined> {
  const session = await world.director?.export();
  const { lesson } = world;
  const module = lesson && (await fetchLesson(lesson.id));
  if (session === undefined || lesson === undefined || module === undefined) return undefined;
  const reached = solvedStepsOf(lesson);
  // Other branches are private, so they are left out.
  const { branches: _branches, at: _at, record, ...history } = session;
  const { end: _end, ...kept } = record ?? {};
  const file = {
    ...history,
    ...(record === undefined ? {} : { record: kept as typeof record }),
    result: {
      name: name.trim(),
      at: new Date().toISOString(),
      reached,
      ...resultVersions(session, module.lesson),
    },
  } satisfies ResultFile;
  const fileName = `${[lesson.id, ...fileNameParts(name)].join('-')}.json`;
  return { lesson: lesson.id, fileName, text: JSON.stringify(file) };
}

/** Returns the parts of a name that are safe in a file name on any system. */
export const fileNameParts = (name: string): readonly string[] =>
  name.match(/[\p{L}\p{N}]+/gu) ?? [];
