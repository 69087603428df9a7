/** Joins a class's records with their learners and marks, and counts a learner's repeated work once. */
import { groupFiles } from '../../lib/import/listing.ts';
import { CopyGroups } from '../results/copied-sessions.ts';
import { type ResultRow, statusOfRow, withFailedReplay } from '../results/result-row.ts';
import type { ListedLearner } from './learner.ts';
import { type Owner, type Roster, rosterOf } from './table-learners.ts';
import { type GradedFile, isVerified, shareOf } from './table.ts';
import type { Problem } from './work-problem.ts';
import type { HandIn } from './hand-in.ts';

/** The mark of a piece of work, or why it has none. With both, the mark is a claim whose replay has failed. */
export interface WorkMark extends Pick<ResultRow, 'mark' | 'exam'> {
  readonly problem?: Problem | undefined;
}

export interface WorkEntry extends GradedFile {
  readonly record: HandIn;
  /** Whether no replay is still to come. */
  readonly isDone: boolean;
  readonly problem: Problem | undefined;
}

export const rosterOfRecords = (
  records: readonly HandIn[],
  list: readonly ListedLearner[],
  decisions?: readonly Owner[],
  marked?: readonly ListedLearner[],
): Roster =>
  rosterOf(
    records.map(({ id, sender, lesson }) => ({
      id,
      sender,
      isUnreadable: !lesson && !sender.name,
    })),
    list,
    decisions,
    marked,
  );

/** Returns the records of each piece of work. Two learners with the same work have a group each. */
export const groupByWork = (records: readonly HandIn[], { owners }: Roster): HandIn[][] => [
  ...groupFiles(records, ({ id, workId, digest }) => [
    `${owners.get(id)}\n${workId ?? digest ?? id}`,
  ]).values(),
];

/** Returns the paths of each record's copies, by its id. A learner's later work continues their own history, and is none. */
export function copiesOf(records: readonly HandIn[], { owners }: Roster): Map<string, string[]> {
  const copies = new Map<string, string[]>();
  for (const ofLesson of groupFiles(records, ({ lesson }) => [lesson]).values()) {
    const groups = new CopyGroups<HandIn>();
    for (const record of ofLesson) if (record.lines) groups.add(record, '', record.lines);
    for (const record of ofLesson) {
      const group = groups.groupOf(record);
      if (new Set(group.map(({ id }) => owners.get(id))).size < 2) continue;
      const paths = group.map(
        ({ id, sender: { path } }) => [`${owners.get(id)} ${path}`, path] as const,
      );
      copies.set(record.id, [...new Map(paths).values()]);
    }
  }
  return copies;
}

export function entryOf(
  record: HandIn,
  { mark, exam, ...marked }: WorkMark & { readonly isDone?: boolean },
  about: Pick<ResultRow, 'title' | 'copies'>,
): WorkEntry {
  const { id, sender, lesson, seed, attempt, at, problem = marked.problem } = record;
  const row: ResultRow = {
    ...{ file: sender.path, name: sender.name, at, mark, exam },
    ...(lesson && { lesson, ...about }),
  };
  return {
    ...{ id, seed, attempt, record, problem },
    row: problem ? withFailedReplay(row, problem.message) : row,
    isDone: problem !== undefined || marked.isDone === true,
  };
}

/**
 * Returns the entry that stands for one piece of work, with the earliest time of all. Once a replay has
 * confirmed one file, the others need none. Otherwise each gets its turn, so that their order does not matter.
 */
export function countedEntry<Entry extends WorkEntry>(same: readonly Entry[]): Entry {
  const isConfirmed = (entry: Entry): boolean =>
    isVerified(entry) && statusOfRow(entry.row) !== 'contradicted';
  const counted = (same.find(isConfirmed) ??
    same.find(({ isDone }) => !isDone) ??
    same.toSorted(
      (a, b) => Number(isVerified(b)) - Number(isVerified(a)) || shareOf(b) - shareOf(a),
    )[0]) as Entry;
  if (same.length === 1) return counted;
  const [at] = same.flatMap(({ row }) => row.at || []).toSorted();
  const duplicates = same.flatMap((entry) => (entry === counted ? [] : entry.row.file));
  const earlierScore = counted.earlierScore ?? same.find((each) => each.earlierScore)?.earlierScore;
  return { ...counted, earlierScore, row: { ...counted.row, at, duplicates } };
}
