/** One handed-in file, as a row of the marks table and of its CSV file, in the terminal and on the page. */
import { type CsvCell, formatCsv } from '../../lib/csv.ts';
import type { ExamMark } from '../exam/exam-mark.ts';
import { exams } from '../exams-data.ts';
import type { Mark } from './marks.ts';

/** The real seconds that the replay of one session may take. An ordinary one takes a few. */
export const maxReplaySeconds = 60;

export interface ResultRow {
  readonly file: string;
  readonly name?: string | undefined;
  /** The id of the lesson or the exam. */
  readonly lesson?: string;
  /** When it was handed in, in ISO 8601. */
  readonly at?: string | undefined;
  /** Absent if the file cannot be marked. */
  readonly mark?: Mark | undefined;
  /** Set instead of `mark` for an exam. */
  readonly exam?: ExamMark | undefined;
  readonly isVerified?: boolean;
  /** An earlier file with the same history. */
  readonly copyOf?: string | undefined;
  /** The reason why the file cannot be marked. */
  readonly problem?: string | undefined;
}

/** Replaces control and bidirectional characters with spaces. */
export const oneLine = (text: string): string =>
  text.replaceAll(/[\p{C}\p{Zl}\p{Zp}]+/gu, ' ').trim();

/** Returns a text as one short line. */
export const sanitize = (text: string): string => oneLine(text).slice(0, 80);

export const withProblem = (row: ResultRow, message: string): ResultRow => ({
  ...row,
  mark: undefined,
  exam: undefined,
  problem: oneLine(message).slice(0, 500),
});

/** If there are exams among the rows, their columns follow those of lessons. */
export function marksCsv(rows: readonly ResultRow[]): string {
  const marks = rows.flatMap(({ exam }) => exam ?? []);
  if (marks.length === 0) return formatCsv([csvHeader, ...rows.map(csvCells)]);
  const domains = [...new Set(marks.flatMap((mark) => [...domainColumns(mark).keys()]))];
  return formatCsv([
    [...csvHeader, ...examHeader, ...domains],
    ...rows.map((row) => {
      const points = row.exam && domainColumns(row.exam);
      return [...csvCells(row), ...examCells(row), ...domains.map((name) => points?.get(name))];
    }),
  ]);
}

const csvHeader = [
  ...['Name', 'Lesson', 'Solved steps', 'Steps', 'Percent', 'Verified by replay'],
  ...['Questions answered', 'Right at first try', 'Guesses', 'Handed in (UTC)', 'File', 'Note'],
];

const examHeader = ['Points', 'Max points', 'Passed', 'Practice mode', 'Seed', 'Minutes used'];

const examCells = ({ exam }: ResultRow): CsvCell[] =>
  exam === undefined
    ? examHeader.map(() => undefined)
    : [
        ...[exam.points, exam.maxPoints, yesOrNo(exam.isPassed), yesOrNo(exam.isPractice)],
        ...[exam.seed, minutesUsed(exam)],
      ];

const yesOrNo = (isTrue: boolean): string => (isTrue ? 'yes' : 'no');

export const minutesUsed = ({ seconds }: Pick<ExamMark, 'seconds'>): number =>
  Math.ceil(seconds / 60);

/** Returns the domains in which an exam has points, with their titles. */
export const domainsOf = ({
  certification,
  domains,
}: Pick<ExamMark, 'certification' | 'domains'>) =>
  exams[certification].flatMap(({ id, title }) => {
    const score = domains.find((domain) => domain.id === id);
    return score?.maxPoints ? [{ ...score, title }] : [];
  });

/** Returns the points by column heading: `CKA: Storage (of 10)`. */
const domainColumns = (mark: ExamMark): ReadonlyMap<string, number> =>
  new Map(
    domainsOf(mark).map(({ title, points, maxPoints }) => [
      `${mark.certification}: ${title.en} (of ${maxPoints})`,
      points,
    ]),
  );

function csvCells(row: ResultRow): CsvCell[] {
  const { mark, exam } = row;
  const guesses = [...(mark?.guesses ?? [])].slice(0, 50);
  return [
    sanitize(row.name ?? ''),
    sanitize(row.lesson ?? ''),
    mark?.solved,
    mark?.steps,
    mark?.steps ? Math.round((100 * mark.solved) / mark.steps) : exam?.percent,
    (mark ?? exam) && yesOrNo(row.isVerified === true),
    mark?.questions?.answered,
    mark?.questions?.right,
    guesses.map(([id, option]) => sanitize(`${id}: ${option}`)).join(', '),
    minuteOf(row),
    oneLine(row.file),
    row.problem ?? notesOf(row),
  ];
}

export const minuteOf = ({ at = '' }: ResultRow): string =>
  sanitize(at).slice(0, 16).replace('T', ' ');

/** Returns a text such as `drain-a-node (6 points instead of 2)`. */
export const describeWrongClaims = ({ unproven }: ExamMark): string =>
  unproven
    .map(({ task, claimed, earned }) => `${task} (${claimed} points instead of ${earned})`)
    .join(', ');

export function notesOf({ mark, exam, copyOf }: ResultRow): string {
  if (mark === undefined && exam === undefined) return '';
  const { earlierEdition, missing = [], unproven = [] } = mark ?? {};
  return [
    mark && mark.steps === undefined && 'unknown lesson',
    earlierEdition && `edition ${earlierEdition} of the lesson; steps were added later`,
    missing.length > 0 && `missing ${missing.join(', ')}`,
    unproven.length > 0 && `wrongly claims ${unproven.join(', ')}`,
    exam?.unproven.length && `wrongly claims ${describeWrongClaims(exam)}`,
    copyOf && `same history as ${oneLine(copyOf)}`,
  ]
    .filter((note) => typeof note === 'string')
    .join('; ');
}
