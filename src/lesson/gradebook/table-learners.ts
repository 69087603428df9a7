/** Decides the rows of a gradebook, and whose each handed-in file is. */
import { sanitize } from '../results/result-row.ts';
import type { ListedLearner, NameMatch, Sender } from './learner.ts';
import { matchLearner, nameInPath } from './match-learner.ts';

export interface SentFile {
  readonly id: string;
  readonly sender: Sender;
  /** Whether it holds no result, such as a PDF file. It then adds no row. */
  readonly isUnreadable?: boolean | undefined;
}

/** The teacher's decision on whose work something is. */
export interface Owner {
  /** The id of one file, or the key of a sender for all their files. */
  readonly of: string;
  readonly learner: ListedLearner;
  /** Whether the learner is to have a row although the class list lacks them. */
  readonly isUnlisted?: boolean | undefined;
}

/** A sender whom the teacher must identify. */
export interface NameQuestion {
  readonly senderKey: string;
  readonly sender: Sender;
  readonly match: Exclude<NameMatch, { is: 'sure' }>;
  /** The row that has the sender's work until then. */
  readonly learner: ListedLearner;
}

export interface Roster {
  /** The class list in its order, and then the other senders by name. */
  readonly learners: readonly ListedLearner[];
  /** The keys of those who are not in the class list, if there is one. */
  readonly unlisted: ReadonlySet<string>;
  /** The key of each file's learner, by the file's id. */
  readonly owners: ReadonlyMap<string, string>;
  readonly questions: readonly NameQuestion[];
  /** Returns the key of the row for a learner who was given a mark by hand. */
  readonly rowOfMarked: (learner: ListedLearner) => string | undefined;
}

const fold = (text = ''): string =>
  sanitize(text).normalize('NFKC').toLowerCase().replaceAll(/\s+/g, ' ');

/** Returns a key that is the same for a sender's files in every week. */
export function keyOfSender({ name, id, path }: Sender): string {
  const clues = [name, id, nameInPath(path)].map(fold);
  return `sender:${clues.some((clue) => clue !== '') ? clues.join('|') : path}`;
}

/** Returns the listed learner who was meant by an earlier list's row. Its key may have changed. */
export function findAgain(
  { key, name, id, email }: ListedLearner,
  learners: readonly ListedLearner[],
): ListedLearner | undefined {
  const same = learners.find((each) => each.key === key);
  if (same !== undefined) return same;
  const match = matchLearner({ name, id: id ?? email, path: '' }, learners);
  return match.is === 'sure' ? learners.find((each) => each.key === match.key) : undefined;
}

/**
 * @param list the class list; empty if there is none.
 * @param marked the learners with a mark by hand. Each has a row, whatever the list and the files say.
 */
export function rosterOf(
  files: readonly SentFile[],
  list: readonly ListedLearner[],
  decisions: readonly Owner[] = [],
  marked: readonly ListedLearner[] = [],
): Roster {
  const senders = new Map(files.map(({ sender }) => [keyOfSender(sender), sender]));
  const ownRows = rowsOfSenders(senders);
  // Only the path may tell two senders of one name apart.
  const keyOfFile = (sender: Sender): string => `${keyOfSender(sender)}\n${sender.path}`;
  const sent = new Map(files.map(({ sender }) => [keyOfFile(sender), sender]));
  const matches = new Map(
    list.length === 0 ? [] : [...sent].map(([key, sender]) => [key, matchLearner(sender, list)]),
  );
  const decided = new Map(
    decisions.flatMap(({ of, learner, isUnlisted }) => {
      const found = list.length === 0 ? learner : findAgain(learner, list);
      return (found ?? isUnlisted) ? [[of, found ?? learner] as const] : [];
    }),
  );
  const listed = new Map(list.map((learner) => [learner.key, learner]));
  const others = new Map<string, ListedLearner>();
  const owners = new Map<string, string>();
  const questions = new Map<string, NameQuestion>();
  /** The learner of each sender whose work has left their own row, by that row's key. */
  const moved = new Map<string, ListedLearner>();
  for (const { id, sender, isUnreadable } of files) {
    const senderKey = keyOfSender(sender);
    const match = matches.get(keyOfFile(sender));
    const known =
      decided.get(id) ??
      decided.get(senderKey) ??
      (match?.is === 'sure' ? listed.get(match.key) : undefined);
    const ownRow = ownRows.get(senderKey) as ListedLearner;
    const learner = known ?? ownRow;
    owners.set(id, learner.key);
    if (isUnreadable) continue;
    if (known && !decided.has(id)) moved.set(ownRow.key, known);
    if (!listed.has(learner.key)) others.set(learner.key, learner);
    if (known === undefined && match !== undefined && match.is !== 'sure')
      questions.set(senderKey, { senderKey, sender, match, learner });
  }
  const markedRows = new Map<string, string>();
  for (const learner of new Map(marked.map((each) => [keyOfMarked(each), each])).values()) {
    const row =
      others.get(learner.key) ??
      moved.get(learner.key) ??
      findAgain(learner, list) ??
      findAgain(learner, [...others.values()]) ??
      learner;
    if (!listed.has(row.key)) others.set(row.key, row);
    markedRows.set(keyOfMarked(learner), row.key);
  }
  const byName = [...others.values()].toSorted((a, b) => (fold(a.name) < fold(b.name) ? -1 : 1));
  return {
    learners: [...list, ...byName],
    unlisted: new Set(list.length === 0 ? [] : others.keys()),
    owners,
    questions: [...questions.values()],
    rowOfMarked: (learner) => markedRows.get(keyOfMarked(learner)),
  };
}

const keyOfMarked = ({ key, name }: ListedLearner): string => `${key}\n${name}`;

/** Returns the row of each sender by their own words. Only different numbers separate senders of one name. */
function rowsOfSenders(senders: ReadonlyMap<string, Sender>): Map<string, ListedLearner> {
  const nameOf = ({ name, path }: Sender): string => sanitize(nameInPath(path) || (name ?? ''));
  const numbers = new Map<string, Map<string, string>>();
  for (const sender of senders.values()) {
    const name = fold(nameOf(sender));
    const seen = numbers.get(name) ?? new Map<string, string>();
    if (fold(sender.id) !== '') seen.set(fold(sender.id), sanitize(sender.id ?? ''));
    numbers.set(name, seen);
  }
  const rowOf = (sender: Sender): ListedLearner => {
    const name = nameOf(sender);
    const own = sanitize(sender.id ?? '') || undefined;
    if (name === '')
      return {
        key: `unlisted:|${own ?? sender.path}`,
        name: own ?? sanitize(sender.path),
        id: own,
      };
    const all = [...(numbers.get(fold(name))?.values() ?? [])];
    return all.length > 1
      ? { key: `unlisted:${fold(name)}|${fold(own)}`, name, id: own }
      : { key: `unlisted:${fold(name)}`, name, id: all[0] };
  };
  return new Map([...senders].map(([key, sender]) => [key, rowOf(sender)]));
}
