/** A finished lesson as one small file: whoever has it can play it again, and see what was reached. */
import { editionOf, solvedStepsOf, type ResultFile } from '../../worker/protocol.ts';
import { download } from '../ui/download.ts';
import { world } from '../state/world.svelte.ts';
import { fetchLesson } from '../lesson/fetch-lesson.ts';

export async function handIn(name: string): Promise<void> {
  const session = await world.director?.export();
  const { lesson } = world;
  const module = lesson && (await fetchLesson(lesson.id));
  if (session === undefined || lesson === undefined || module === undefined) return;
  const reached = solvedStepsOf(lesson);
  if (reached.length === 0) return;
  // What was tried and taken back is nobody's business.
  const { branches: _branches, at: _at, record, ...history } = session;
  const { end: _end, ...kept } = record ?? {};
  const file = {
    ...history,
    ...(record === undefined ? {} : { record: kept as typeof record }),
    result: {
      name: name.trim(),
      at: new Date().toISOString(),
      reached,
      edition: editionOf(module.lesson),
    },
  } satisfies ResultFile;
  download(`${[lesson.id, ...wordsIn(name)].join('-')}.json`, JSON.stringify(file));
}

/** What every system takes as part of a file's name. */
const wordsIn = (name: string): readonly string[] => name.match(/[\p{L}\p{N}]+/gu) ?? [];
