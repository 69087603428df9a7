/** Exports the gradebooks for the progress file, and merges imported ones. Imported marks are verified again. */
import { isObject, type JsonObject } from '../../../lib/json.ts';
import {
  classListLimits,
  isPlainProblem,
  type ListedLearner,
  type Problem,
  type Score,
} from '../../../worker/for-gradebook.ts';
import { TaskWorker } from '../../state/connection/task-worker.ts';
import {
  type Book,
  isUnsaved,
  loadStores,
  readText,
  saveFiles,
  type StoredFile,
  stores,
  valuesIn,
  verifiedScoreOf,
} from './store.ts';

/** Returns undefined if there is no gradebook. Calls `onError` if something cannot be read. */
export async function exportBooks(onError: () => void): Promise<unknown> {
  await loadStores();
  const books = [...stores.books.all.values()].map(async (book) => {
    const files = valuesIn(stores.files, book.id);
    const work = [];
    for (const digest of new Set(files.flatMap((file) => file.digest ?? []))) {
      const mark = stores.marks.all.get(`${book.id}/${digest}`);
      const text = await readText(book.id, digest).catch(onError);
      work.push({ digest, text, score: mark && verifiedScoreOf(mark) });
    }
    return {
      ...book,
      files: files.map(({ lines: _lines, workId: _workId, ...file }) => file),
      work,
      owners: valuesIn(stores.owners, book.id),
      overrides: valuesIn(stores.overrides, book.id),
    };
  });
  if (books.length === 0 && isUnsaved()) onError();
  return books.length === 0 ? undefined : Promise.all(books);
}

const isText = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= 5_000;
const isOptionalText = (value: unknown): boolean => value === undefined || isText(value);
const isCount = (value: unknown): value is number => typeof value === 'number' && value >= 0;
const isOptionalCount = (value: unknown): boolean => value === undefined || isCount(value);
const isKey = (value: unknown): value is string => isText(value) && /^\w{1,64}$/.test(value);

const isLearner = (value: unknown): value is ListedLearner =>
  isObject(value) &&
  [value['key'], value['name']].every(isText) &&
  [value['id'], value['email']].every(isOptionalText) &&
  isListOf(value['otherIds'] ?? [], isText);

const isListOf = <Item>(value: unknown, isItem: (item: unknown) => item is Item): value is Item[] =>
  Array.isArray(value) && value.every(isItem);

const isScore = (value: unknown): value is Score =>
  isObject(value) && isCount(value['points']) && isCount(value['maxPoints']);

/** A refusal's details are left out: its message has them. */
function readProblem({ is, message }: JsonObject): Problem {
  const text = isText(message) ? message : '';
  return isPlainProblem(is)
    ? { is, message: text }
    : { is: 'refused', refusal: { error: 'damaged', detail: text }, message: text };
}

function readFile(json: unknown): StoredFile | undefined {
  if (!isObject(json) || !isObject(json['sender'])) return undefined;
  const { id, lesson, seed, attempt, at, digest, problem, isFromBoard } = json;
  const { name, id: learnerId, path } = json['sender'];
  const isValid =
    isKey(id) &&
    isText(path) &&
    [name, learnerId, lesson, at].every(isOptionalText) &&
    [seed, attempt].every(isOptionalCount) &&
    (isObject(problem) ? digest === undefined : isKey(digest));
  if (!isValid) return undefined;
  return {
    ...{ id, sender: { name, id: learnerId, path }, lesson, seed, attempt, at, digest },
    problem: isObject(problem) ? readProblem(problem) : undefined,
    isFromBoard: isFromBoard === true,
  } as StoredFile;
}

function readBook({ id, title, plan, learners }: JsonObject): Book | undefined {
  if (!isKey(id) || !isText(title) || !isListOf(learners, isLearner)) return undefined;
  const keys = new Set(learners.map(({ key }) => key));
  if (keys.size < learners.length || keys.size > classListLimits.learners) return undefined;
  if (plan === undefined) return { id, title, learners };
  if (!isObject(plan) || !isText(plan['id']) || !isText(plan['title'])) return undefined;
  return { id, title, learners, plan: { id: plan['id'], title: plan['title'] } };
}

/** Adds what this browser lacks. Of two marks by hand, the later stays. Returns false if something is left out. */
export async function importBook(json: unknown): Promise<boolean> {
  const book = isObject(json) ? readBook(json) : undefined;
  if (book === undefined) return false;
  await loadStores();
  const here = stores.books.all.get(book.id);
  const merged = {
    ...{ ...here, id: book.id, title: here?.title || book.title, plan: here?.plan ?? book.plan },
    learners: here?.learners.length ? here.learners : book.learners,
  };
  const listOf = (name: string): unknown[] => {
    const list = (json as JsonObject)[name];
    return Array.isArray(list) ? list : [undefined];
  };
  const outcomes = [
    await stores.books.set([[book.id, merged]]),
    await importFiles(book.id, listOf('files'), listOf('work')),
    await importOwners(book.id, listOf('owners')),
    await importOverrides(book.id, listOf('overrides')),
  ];
  return !outcomes.includes(false);
}

async function importFiles(book: string, listed: unknown[], work: unknown[]): Promise<boolean> {
  const byDigest = new Map(work.filter(isObject).map((each) => [each['digest'], each]));
  const worker = new TaskWorker();
  const files: StoredFile[] = [];
  const texts = new Map<string, string>();
  const scores = new Map<string, Score>();
  let isComplete = true;
  for (const file of listed.map(readFile)) {
    if (file && stores.files.all.has(`${book}/${file.id}`)) continue;
    if (file?.problem) {
      files.push(file);
      continue;
    }
    const { text, score } = byDigest.get(file?.digest) ?? {};
    const bytes = new TextEncoder().encode(typeof text === 'string' ? text : '');
    const read = await worker
      .call(async (marker) => await marker.read('', bytes))
      .catch(() => undefined);
    const [found] = read?.records ?? [];
    if (file === undefined || found?.digest === undefined) {
      isComplete = false;
      continue;
    }
    const { digest, workId, lesson, seed, lines } = found;
    files.push({ ...file, digest, workId, lesson, seed, lines });
    texts.set(digest, text as string);
    const key = `${book}/${digest}`;
    if (isScore(score) && !stores.marks.all.has(key))
      scores.set(key, { points: score.points, maxPoints: score.maxPoints });
  }
  worker.stop();
  await stores.marks.set(
    [...scores].map(([key, earlierScore]) => [key, { markedBy: '', isDone: false, earlierScore }]),
  );
  return (await saveFiles(book, files, texts)) && isComplete;
}

async function importOwners(book: string, listed: unknown[]): Promise<boolean> {
  const valid = listed
    .filter(isObject)
    .flatMap(({ of, learner, isUnlisted }) =>
      isText(of) && isLearner(learner) ? { of, learner, isUnlisted: isUnlisted === true } : [],
    );
  const entries = valid.map((owner) => [`${book}/${owner.of}`, owner] as const);
  const isStored = await stores.owners.set(entries.filter(([key]) => !stores.owners.all.has(key)));
  return isStored && valid.length === listed.length;
}

async function importOverrides(book: string, listed: unknown[]): Promise<boolean> {
  const valid = listed.filter(isObject).flatMap((json) => {
    const { learner, column, work, note, changedAt } = json;
    const { lesson, seed } = isObject(work) ? work : ({} as JsonObject);
    const isValid =
      isScore(json) &&
      isLearner(learner) &&
      isText(column) &&
      isText(note) &&
      isText(lesson) &&
      isCount(changedAt);
    if (!isValid) return [];
    const { points, maxPoints } = json;
    const name = { lesson, seed: isCount(seed) ? seed : undefined };
    return { points, maxPoints, learner, column, work: name, note, changedAt };
  });
  const isStored = await stores.overrides.set(
    valid
      .map((override) => [`${book}/${override.column} ${override.learner.key}`, override] as const)
      .filter(
        ([key, { changedAt }]) => changedAt > (stores.overrides.all.get(key)?.changedAt ?? -1),
      ),
  );
  return isStored && valid.length === listed.length;
}
