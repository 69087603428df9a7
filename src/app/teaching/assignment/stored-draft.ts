/** The stored fields of the assignment that the teacher is writing. */
import { isObject } from '../../../lib/json.ts';
import type { LessonLanguage } from '../../../lib/languages.ts';
import { storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';

export interface DraftFields {
  language: LessonLanguage;
  title: string;
  task: string;
  hints: string[];
  /** The teacher's changes to goals, by the proposed English sentence. */
  sentences: Record<string, string>;
  ticks: Record<string, boolean>;
  /** Identifies the first action of the solution. */
  first?: string;
  /** The lesson that the teacher last tried, and the fragment of the session that it is from. */
  tried?: { id: string; from: string };
}

/** Returns undefined for a damaged draft. */
export function parseDraft(json: unknown): Partial<DraftFields> | undefined {
  if (!isObject(json)) return undefined;
  const { title = '', task = '', hints = [], sentences = {}, ticks = {} } = json;
  if (!Array.isArray(hints) || !isObject(sentences) || !isObject(ticks)) return undefined;
  const texts: unknown[] = [title, task, ...hints, ...Object.values(sentences)];
  return texts.every((text) => typeof text === 'string') ? json : undefined;
}

export const storedDraft = new StoredValue<Partial<DraftFields>>({
  key: () => storageKey('kubarium-assignment'),
  empty: {},
  parse: parseDraft,
});
