/** Adds handed-in files to the gradebook of their class, and takes the packs and the class list among them. */
import {
  groupByWork,
  type HandedInFile,
  isTeachersFile,
  keyOfSender,
  matchLearner,
  rosterOfRecords,
  shortList,
} from '../../../worker/for-gradebook.ts';
import { type ClassFile, maxClassFiles } from '../../../lib/import/class-files.ts';
import { groupFiles } from '../../../lib/import/listing.ts';
import { library } from '../../learning/packs/library.svelte.ts';
import { packMessages } from '../../learning/packs/messages.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { readFileText } from '../../session/read-file.ts';
import { notify, showNotice } from '../../ui/notices.svelte.ts';
import { boardBook, books, newBook } from './books.svelte.ts';
import { type ClassFiles, contentOf } from './class-files.ts';
import { classListDraft } from './class-list-draft.svelte.ts';
import { markMessages } from './messages.ts';
import { addWorkIds, readFiles } from './read-files.ts';
import { type Book, deleteFiles, saveFiles, type StoredFile, stores, valuesIn } from './store.ts';

/** How many of the files that are being added have been read. */
export const reading = $state({ done: 0, total: 0 });

let queue: Promise<unknown> = Promise.resolve();

/** Runs one addition at a time, so that two cannot each start a gradebook. */
function inTurn(add: () => Promise<void>): Promise<void> {
  const added = queue.then(() => books.load()).then(add);
  queue = added.catch(() => undefined);
  return added;
}

async function read(files: readonly ClassFile<File>[]): Promise<HandedInFile[]> {
  reading.total = files.length;
  const all = await readFiles(files, (done) => (reading.done = done));
  reading.total = 0;
  return all;
}

export const addFiles = ({ files, leftOut, isCut }: ClassFiles): Promise<void> =>
  inTurn(async () => {
    const own = files.filter(isTeachersFile);
    const packs = own.filter(({ kind }) => kind === 'pack');
    const list = own.find(({ kind }) => kind === 'list');
    for (const pack of packs) await addPack(pack);
    const all = await read(files.filter((file) => file !== list && !packs.includes(file)));
    await addToBooks(all, [...leftOut]);
    if (isCut) notify(markMessages.current.tooMany(maxClassFiles), 'bad');
    if (list !== undefined) await classListDraft.openFile(contentOf(list));
  });

/** Replaces the work that a live class's server sent before. Marks of unchanged work stay. */
export const replaceBoardFiles = (files: readonly ClassFile<File>[]): Promise<void> =>
  inTurn(async () => {
    await books.save(stores.books.all.get(boardBook) ?? newBook({ id: boardBook }));
    const all = await read(files);
    const records = all.flatMap((file) => file.records);
    const ids = new Set(records.map(({ id }) => id));
    const sent = records.map((record) => ({ ...record, isFromBoard: true }));
    await saveFiles(boardBook, sent, textsOf(all));
    const before = valuesIn(stores.files, boardBook);
    await deleteFiles(
      boardBook,
      before.filter(({ id, isFromBoard }) => isFromBoard && !ids.has(id)),
    );
  });

const textsOf = (files: readonly HandedInFile[]): Map<string, string> =>
  new Map(files.flatMap(({ texts }) => [...texts]));

async function addPack(file: ClassFile<File>): Promise<void> {
  const { path } = file;
  const text = await readFileText(contentOf(file));
  if (text === undefined) return;
  const contents = await library.add(text);
  const words = packMessages.current;
  if ('problem' in contents)
    return notify(words.unreadable(path, contents.problem.slice(0, 300)), 'bad');
  const { plan, lessons } = contents;
  if (plan === undefined) return notify(words.added(lessons.length), 'good');
  await books.save(bookFor({ id: plan.id, title: plan.title }, []));
  notify(markMessages.current.planAdded(plan.title), 'good');
}

/** Files that name no plan go with most of those that do. */
async function addToBooks(
  files: readonly HandedInFile[],
  leftOut: readonly string[],
): Promise<void> {
  if (files.length === 0 && leftOut.length === 0) return;
  const byPlan = [...groupFiles(files, ({ plan }) => (plan ? [plan.id] : [])).values()];
  const [most = [], ...others] = byPlan.toSorted((a, b) => b.length - a.length);
  const groups = [[...most, ...files.filter(({ plan }) => !plan)], ...others];
  const added: { book: Book; records: StoredFile[]; count: number }[] = [];
  for (const group of groups) {
    const all = group.flatMap(({ records }) => records);
    const plan = group[0]?.plan;
    const book = plan ? bookFor({ id: plan.id, title: plan.title }, all) : books.open;
    await books.save(book);
    await addWorkIds(book.id);
    const countBefore = countWork(book);
    const known = new Map(valuesIn(stores.files, book.id).map((file) => [file.id, file]));
    // Of equal work, the oldest stays: it may be the one that was on time.
    const records = all.filter((record) => {
      const before = known.get(record.id);
      const isKept = before === undefined || (record.at || '~') < (before.at || '~');
      if (isKept) known.set(record.id, record);
      return isKept;
    });
    const isNew = ({ id }: StoredFile): boolean => !stores.files.all.has(`${book.id}/${id}`);
    const fresh = records.filter(isNew);
    await saveFiles(book.id, records, textsOf(group));
    added.push({ book, records: fresh, count: countWork(book) - countBefore });
  }
  books.select(added[0]?.book.id ?? '');
  const words = markMessages.current;
  const refused = files.flatMap(({ records }) => records).filter(({ problem }) => problem);
  const sentences = [
    ...added.flatMap(({ book, count }) =>
      files.some(({ texts }) => texts.size > 0) ? words.added(count, books.titleOf(book)) : [],
    ),
    ...(refused.length > 0 ? [words.refused(refused.length)] : []),
    ...(leftOut.length > 0 ? [words.leftOut(shortList(leftOut))] : []),
  ];
  const undo = (): void => {
    for (const { book, records } of added) void deleteFiles(book.id, records);
  };
  const hasNew = added.some(({ records }) => records.length > 0);
  showNotice({
    text: sentences.join('\n'),
    kind: 'good',
    ...(hasNew && { offer: { text: i18n.current.undo, run: undo } }),
  });
}

/** Returns the number of results in a gradebook. A learner's repeated work is one. */
function countWork({ id, learners }: Book): number {
  const files = valuesIn(stores.files, id);
  const roster = rosterOfRecords(files, learners, valuesIn(stores.owners, id));
  return groupByWork(
    files.filter(({ digest }) => digest),
    roster,
  ).length;
}

/**
 * Returns the gradebook for a plan's files. Of several classes with that plan, it is the open one,
 * unless that has learners and another knows more of the senders.
 */
function bookFor(plan: NonNullable<Book['plan']>, records: readonly StoredFile[]): Book {
  const { open } = books;
  const filesOf = ({ id }: Book): StoredFile[] => valuesIn(stores.files, id);
  const senders = [...new Map(records.map(({ sender }) => [keyOfSender(sender), sender]))];
  const countKnown = (book: Book): number => {
    const seen = new Set(filesOf(book).map(({ sender }) => keyOfSender(sender)));
    return senders.filter(
      ([key, sender]) => seen.has(key) || matchLearner(sender, book.learners).is === 'sure',
    ).length;
  };
  const isEmpty = filesOf(open).length === 0;
  const isFree = open.plan === undefined && open.id !== boardBook;
  // A gradebook without a plan takes one, unless most senders are new to it.
  const fits =
    open.plan?.id === plan.id || (isFree && (isEmpty || 2 * countKnown(open) >= senders.length));
  if (fits && isEmpty && open.learners.length === 0 && (open.plan || open.title))
    return { ...open, plan };
  const candidates = [
    ...(fits ? [open] : []),
    ...books.all.filter((book) => book.plan?.id === plan.id && book.id !== open.id),
  ].map((book) => ({ book, known: countKnown(book) }));
  const [best] = candidates.toSorted((a, b) => b.known - a.known);
  return { ...(best?.book ?? newBook()), plan };
}
