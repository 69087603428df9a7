/** The gradebooks' database. Every key starts with its gradebook's id and a slash, or is that id. */
import {
  isVerified,
  type ListedLearner,
  type Override,
  type Owner,
  type Score,
  scoreOf,
  type WorkMark,
  type HandIn,
} from '../../../worker/for-gradebook.ts';
import { Database, keysWithPrefix } from '../../storage/database.ts';
import { storageKey } from '../../storage/profile.ts';
import { StoredMap } from '../../storage/stored-map.svelte.ts';

export interface Book {
  readonly id: string;
  /** Empty until the teacher names it. */
  readonly title: string;
  /** The title stays in case this browser lacks the plan. */
  readonly plan?: { readonly id: string; readonly title: string } | undefined;
  /** The class list; empty without one. */
  readonly learners: readonly ListedLearner[];
  readonly isPaused?: boolean;
}

export interface StoredFile extends HandIn {
  /** Whether a live class's server sent it. The next collection replaces it. */
  readonly isFromBoard?: boolean | undefined;
}

/** The mark of one piece of work, and the state of its verification. */
export interface StoredMark extends WorkMark {
  /** The release and the lesson's version that gave it. With others, the work is marked again. */
  readonly markedBy: string;
  /** Until the replay has ended, the mark is the file's own claim. */
  readonly isDone: boolean;
  /** How many replays were started. One that is slow, or crashes the tab, must not block the others. */
  readonly starts?: number;
  /** The real seconds that the replay took. */
  readonly seconds?: number;
  readonly earlierScore?: Score | undefined;
}

/** Returns the score that the latest successful replay gave. */
export function verifiedScoreOf(stored: StoredMark): Score | undefined {
  const { mark, exam, isDone, problem, earlierScore } = stored;
  const file = { id: '', row: { file: '', mark, exam } };
  return isDone && !problem && isVerified(file) ? scoreOf(file) : earlierScore;
}

export interface StoredOverride extends Override {
  /** Real ms since 1970. */
  readonly changedAt: number;
}

const database = new Database({
  isWork: true,
  name: () => storageKey('kubarium-gradebooks'),
  stores: { books: {}, files: {}, texts: {}, marks: {}, owners: {}, overrides: {} },
  // A busy computer can take many seconds.
  timeoutMs: 30_000,
});

export const stores = {
  books: new StoredMap<Book>(database, 'books'),
  files: new StoredMap<StoredFile>(database, 'files'),
  marks: new StoredMap<StoredMark>(database, 'marks'),
  owners: new StoredMap<Owner>(database, 'owners'),
  overrides: new StoredMap<StoredOverride>(database, 'overrides'),
};

/** The marks that this tab has verified. A tab of another release may replace them in the store. */
export const ownMarks = new Map<string, StoredMark>();

export const loadStores = (): Promise<unknown> =>
  Promise.all(Object.values(stores).map((store) => store.load()));

export const valuesIn = <Value>(store: StoredMap<Value>, book: string): Value[] =>
  store.under(`${book}/`).map(([, value]) => value);

/** The texts that the browser has refused to store. */
const unsavedTexts = new Map<string, string>();

/** Returns the text of a piece of work. Rejects if it is gone. */
export async function readText(book: string, digest: string): Promise<string> {
  const key = `${book}/${digest}`;
  const text = unsavedTexts.get(key) ?? (await database.read<string>('texts', key)).get(key);
  if (text === undefined) throw new Error('the browser has lost this file; add it again');
  return text;
}

/** Stores files with their texts by digest. Returns false if they last only as long as the page. */
export async function saveFiles(
  book: string,
  files: readonly StoredFile[],
  texts: ReadonlyMap<string, string>,
): Promise<boolean> {
  for (const [digest, text] of texts) unsavedTexts.set(`${book}/${digest}`, text);
  const written = [...unsavedTexts];
  const hasTexts = await database
    .change('texts', (store) => Promise.all(written.map(([key, text]) => store.put(text, key))))
    .then(
      () => true,
      () => false,
    );
  if (hasTexts) for (const [key] of written) unsavedTexts.delete(key);
  const hasFiles = await stores.files.set(files.map((file) => [`${book}/${file.id}`, file]));
  return hasTexts && hasFiles;
}

export const isUnsaved = (): boolean =>
  Object.values(stores).some((store) => store.isUnsaved) ||
  (stores.files.all.size > 0 && unsavedTexts.size > 0);

/** Deletes files, and the texts and marks that no other file has. */
export async function deleteFiles(book: string, files: readonly StoredFile[]): Promise<void> {
  const keys = files.map(({ id }) => [`${book}/${id}`, undefined] as const);
  await Promise.all([stores.files.set(keys), stores.owners.set(keys)]);
  const used = new Set(valuesIn(stores.files, book).map(({ digest }) => digest));
  const unused = files.flatMap(({ digest }) =>
    digest === undefined || used.has(digest) ? [] : `${book}/${digest}`,
  );
  for (const key of unused) unsavedTexts.delete(key);
  await stores.marks.set(unused.map((key) => [key, undefined]));
  await database
    .change('texts', (store) => Promise.all(unused.map((key) => store.delete(key))))
    .catch(() => undefined);
}

export async function deleteBook(book: string): Promise<void> {
  const { books, ...others } = stores;
  const prefix = `${book}/`;
  for (const key of unsavedTexts.keys()) if (key.startsWith(prefix)) unsavedTexts.delete(key);
  await Promise.all([
    ...Object.values(others).map((store) => store.deleteUnder(prefix)),
    books.set([[book, undefined]]),
    database
      .change('texts', (store) => store.delete(keysWithPrefix(prefix)))
      .catch(() => undefined),
  ]);
}
