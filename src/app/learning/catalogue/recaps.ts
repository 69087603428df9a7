/** The recaps of all lessons, by lesson id. Only the cheat sheet downloads this. */
import { entries } from 'virtual:lessons/recap';
import type { CheatSheetEntry } from '../../../worker/protocol.ts';

export const recaps: ReadonlyMap<string, CheatSheetEntry> = new Map(
  entries.flatMap((recap) => (recap === null ? [] : [[recap.id, recap]])),
);
