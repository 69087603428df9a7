/** The recaps of all lessons, by lesson id. Only the cheat sheet downloads this. */
import type { CheatSheetEntry } from '../../../worker/protocol.ts';

const files = import.meta.glob<CheatSheetEntry | null>('../../../../lessons/*/lesson.yaml', {
  eager: true,
  import: 'default',
  query: '?recap',
});

export const recaps: ReadonlyMap<string, CheatSheetEntry> = new Map(
  Object.values(files).flatMap((recap) => (recap === null ? [] : [[recap.id, recap]])),
);
