/** The learner's first answers to the questions of assignments. They outlast a restart and an undo. */
import { isObject } from '../../../lib/json.ts';
import { storageKey } from '../../storage/profile.ts';
import { parseStrings, StoredValue } from '../../storage/stored-value.ts';

/** The chosen options by `LESSON/STEP/QUESTION`. */
type Answers = ReadonlyMap<string, readonly string[]>;

const stored = new StoredValue<Answers>({
  key: () => storageKey('kubarium-first-answers'),
  empty: new Map(),
  parse(json) {
    if (!isObject(json) || !isObject(json['answers'])) return undefined;
    return new Map(
      Object.entries(json['answers']).map(([key, answer]) => [key, parseStrings(answer) ?? []]),
    );
  },
  toJson: (answers) => ({ version: 1, answers: Object.fromEntries(answers) }),
});

export const firstAnswers = {
  find: (key: string): readonly string[] | undefined => stored.current.get(key),

  /** Does nothing if the question has an answer. */
  add(key: string, answer: readonly string[]): void {
    stored.update((all) => (all.has(key) ? all : new Map([...all, [key, [...answer]]])));
  },

  /** Gives another version of an assignment the answers that it lacks. */
  copy(
    from: string,
    to: string,
    convert: (question: string, answer: readonly string[]) => readonly string[],
  ): void {
    for (const [key, answer] of stored.read()) {
      const [lesson, step, question = ''] = key.split('/');
      if (lesson === from) firstAnswers.add(`${to}/${step}/${question}`, convert(question, answer));
    }
  },

  /** Forgets the answers of one lesson, or of all. Returns a function that restores them. */
  reset(lesson?: string): () => void {
    const before = stored.read();
    const isKept = ([key]: [string, unknown]): boolean =>
      lesson !== undefined && !key.startsWith(`${lesson}/`);
    if (![...before].every(isKept)) stored.update((all) => new Map([...all].filter(isKept)));
    return () => before.forEach((answer, key) => firstAnswers.add(key, answer));
  },
};
