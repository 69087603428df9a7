/** The help that the learner has asked for, by lesson. It is kept apart from the session, so going back does not erase it. */
import { isObject } from '../../../lib/json.ts';
import { type HelpUsed, mergeHelp, parseHelpUsed } from '../../../worker/for-lessons.ts';
import { can } from '../../route/capabilities.ts';
import { storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';

type ByLesson = Readonly<Record<string, HelpUsed>>;

const parseLessons = (json: unknown): ByLesson | undefined =>
  isObject(json)
    ? Object.fromEntries(Object.entries(json).map(([id, help]) => [id, parseHelpUsed(help) ?? {}]))
    : undefined;

const stored = new StoredValue<ByLesson>({
  key: () => storageKey('kubarium.help'),
  empty: {},
  parse: (json) => (isObject(json) ? parseLessons(json['lessons']) : undefined),
  toJson: (lessons) => ({ lessons }),
});

const helpIn = (all: ByLesson, lesson: string): HelpUsed | undefined =>
  Object.hasOwn(all, lesson) ? all[lesson] : undefined;

function addAll(added: ByLesson): void {
  if (!can.useStorage) return;
  stored.update((all) => {
    const merged = Object.entries(added).map(([id, help]) => [
      id,
      mergeHelp(helpIn(all, id), help),
    ]);
    const next: ByLesson = { ...all, ...Object.fromEntries(merged) };
    return JSON.stringify(next) === JSON.stringify(all) ? all : next;
  });
}

export const usedHelp = {
  /** Returns undefined if nothing is recorded. */
  of: (lesson: string): HelpUsed | undefined => helpIn(stored.current, lesson),

  add(lesson: string, help: HelpUsed | undefined): void {
    if (help) addAll({ [lesson]: help });
  },

  export: (): ByLesson => stored.read(),

  /** Merges a progress file's field. Returns false if it is damaged. */
  import(json: unknown): boolean {
    const lessons = parseLessons(json);
    if (lessons) addAll(lessons);
    return lessons !== undefined;
  },

  /** Clears the record. Returns a function that restores it. */
  reset(): () => void {
    const cleared = stored.read();
    if (Object.keys(cleared).length > 0) stored.update(() => ({}));
    return () => addAll(cleared);
  },
};
