/** One handed-in file, as a row of the marks table and of its CSV file, in the terminal and on the page. */
import type { CsvCell } from '../../lib/formats/csv.ts';
import { currentRelease } from '../../lib/release.ts';
import type { ExamMark } from '../exam/exam-mark.ts';
import { exams } from '../exams-data.ts';
import { type MarkStatus, markStatusOf } from './comparison.ts';
import { describeHelp } from './describe-help.ts';
import { describeMarkReview } from './mark-review.ts';
import { englishMarkNotes, markNotes, type MarkNoteWords, shortList } from './mark-notes.ts';
import type { Mark } from './marks.ts';
import { SetGroups } from './set-groups.ts';

export interface ResultRow {
  readonly file: string;
  readonly name?: string | undefined;
  /** The id of the lesson or the exam. */
  readonly lesson?: string;
  readonly title?: string | undefined;
  /** When its mark was earned, in ISO 8601. */
  readonly at?: string | undefined;
  /** Absent if the file cannot be marked. */
  readonly mark?: Mark | undefined;
  /** Set instead of `mark` for an exam. */
  readonly exam?: ExamMark | undefined;
  /** All files with this history, including this one. */
  readonly copies?: readonly string[];
  /** The learner's other files with the same work. They are not counted. */
  readonly duplicates?: readonly string[];
  /** The reason why the file cannot be marked, or why its replay failed. */
  readonly problem?: string | undefined;
}

/** Replaces control and bidirectional characters with spaces. */
export const oneLine = (text: string): string =>
  text.replaceAll(/[\p{C}\p{Zl}\p{Zp}]+/gu, ' ').trim();

/** Returns a text as one short line. */
export const sanitize = (text: string): string => oneLine(text).slice(0, 80);

const withProblem = (row: ResultRow, message: string): ResultRow => ({
  ...row,
  mark: undefined,
  exam: undefined,
  problem: oneLine(message).slice(0, 500),
});

/** Records why a row's replay failed. The mark that the file claims stays, as not verified. */
export function withFailedReplay(claim: ResultRow, message: string): ResultRow {
  const failed = <Claim extends Mark | ExamMark>(mark: Claim | undefined): Claim | undefined =>
    mark && { ...mark, comparison: { ...mark.comparison, hasReplayFailed: true } };
  const unmarked = withProblem(claim, message);
  const kept = { ...unmarked, mark: failed(claim.mark), exam: failed(claim.exam) };
  return (claim.mark ?? claim.exam)?.comparison.stored === undefined ? unmarked : kept;
}

/** Returns undefined if the row has no mark. */
export function statusOfRow({ mark, exam }: ResultRow): MarkStatus | undefined {
  const comparison = (mark ?? exam)?.comparison;
  return comparison && markStatusOf(comparison);
}

export const setGroupsOf = (rows: readonly ResultRow[]): SetGroups =>
  new SetGroups(rows.map(({ exam }) => exam?.setCode));

/** The columns of assignments and exams follow those of lessons, if there are any. Releases, help, the review and the title come last. */
export function marksRows(rows: readonly ResultRow[]): CsvCell[][] {
  const marks = rows.flatMap(({ exam }) => exam ?? []);
  const hasExams = marks.length > 0;
  const hasPoints = hasExams || rows.some(({ mark }) => mark && isGraded(mark));
  const hasSets = marks.some(({ setCode }) => setCode !== undefined);
  const sets = setGroupsOf(rows);
  const domains = [...new Set(marks.flatMap((mark) => [...domainColumns(mark).keys()]))];
  return [
    [
      ...csvHeader,
      ...(hasPoints ? pointsHeader : []),
      ...(hasExams ? examHeader : []),
      ...(hasSets ? ['Set'] : []),
      ...domains,
      ...releaseHeader,
      ...['Help used (not verified)', 'Review', 'Title'],
    ],
    ...rows.map((row) => {
      const points = row.exam && domainColumns(row.exam);
      return [
        ...csvCells(row, sets),
        ...(hasPoints ? pointsCells(row) : []),
        ...(hasExams ? examCells(row) : []),
        ...(hasSets ? [row.exam?.setCode] : []),
        ...domains.map((name) => points?.get(name)),
        ...releaseCells(row),
        row.mark && describeHelp(row.mark.help).join('; '),
        row.mark?.review && describeMarkReview(row.mark.review),
        oneLine(row.title ?? ''),
      ];
    }),
  ];
}

const csvHeader = [
  ...['Name', 'Lesson', 'Solved steps', 'Steps', 'Percent', 'Verified by replay'],
  ...['Questions answered', 'Right at first try', 'Guesses', 'Handed in (UTC)', 'File', 'Note'],
];

export const isGraded = ({ comparison }: Mark): boolean => comparison.isGraded === true;

const pointsHeader = ['Points', 'Max points'];

function pointsCells({ mark, exam }: ResultRow): CsvCell[] {
  const score = mark && isGraded(mark) ? mark.score : exam;
  return [score?.points, score?.maxPoints];
}

const examHeader = ['Passed', 'Practice mode', 'Seed', 'Minutes used'];

const examCells = ({ exam }: ResultRow): CsvCell[] =>
  exam === undefined
    ? examHeader.map(() => undefined)
    : [
        exam.setCode === undefined ? yesOrNo(exam.isPassed) : undefined,
        ...[yesOrNo(exam.isPractice), exam.seed, minutesUsed(exam)],
      ];

const releaseHeader = ['Stored mark', 'Stored by release', 'Replayed mark', 'Marked by release'];

function releaseCells({ mark, exam }: ResultRow): CsvCell[] {
  const comparison = (mark ?? exam)?.comparison;
  if (comparison === undefined) return releaseHeader.map(() => undefined);
  const { stored, release, counted, isReplayed } = comparison;
  return [stored, release, isReplayed ? counted : undefined, currentRelease];
}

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

function csvCells(row: ResultRow, sets: SetGroups): CsvCell[] {
  const { mark, exam } = row;
  const status = statusOfRow(row);
  const guesses = [...(mark?.guesses ?? [])].slice(0, 50);
  return [
    sanitize(row.name ?? ''),
    sanitize(row.lesson ?? ''),
    mark?.solved,
    mark?.steps,
    mark?.score.maxPoints
      ? Math.round((100 * mark.score.points) / mark.score.maxPoints)
      : exam?.percent,
    // A contradicted file's row has the replay's mark.
    status && yesOrNo(status === 'verified' || status === 'contradicted'),
    mark?.questions?.answered,
    mark?.questions?.right,
    guesses.map(([id, option]) => sanitize(`${id}: ${option}`)).join(', '),
    minuteOf(row),
    oneLine(row.file),
    [row.problem, notesOf(row, sets)].filter((note) => note).join('; '),
  ];
}

export const minuteOf = ({ at = '' }: ResultRow): string =>
  sanitize(at).slice(0, 16).replace('T', ' ');

/** Returns the note that every file of a group of copies gets. */
export const copyNote = (
  { copies = [] }: ResultRow,
  words: MarkNoteWords = englishMarkNotes,
): string | undefined =>
  copies.length > 1 ? words.copies(shortList(copies.map(oneLine))) : undefined;

export const duplicateNote = (
  { duplicates = [] }: ResultRow,
  words: MarkNoteWords = englishMarkNotes,
): string | undefined =>
  duplicates.length > 0 ? words.duplicates(shortList(duplicates.map(oneLine))) : undefined;

/** Returns the English sentences that compare a row's stored mark with this release's. */
export function comparisonNote({ mark, exam }: ResultRow): string {
  const comparison = (mark ?? exam)?.comparison;
  return (comparison ? markNotes(comparison) : []).map(({ text }) => text).join(' ');
}

export function notesOf(row: ResultRow, sets: SetGroups): string {
  const { mark } = row;
  const { earlierEdition } = mark ?? {};
  const missing =
    mark && isGraded(mark)
      ? mark.missed.map(({ step, goal, points }) => `${step}/${goal} (${points})`)
      : (mark?.missing ?? []);
  return [
    earlierEdition && `edition ${earlierEdition} of the lesson; its steps changed later`,
    mark?.isGivenUp ? 'gave up' : missing.length > 0 && `missing ${missing.join(', ')}`,
    [sets.noteOn(row.exam?.setCode), comparisonNote(row), copyNote(row), duplicateNote(row)]
      .filter((note) => note)
      .join(' '),
  ]
    .filter((note) => note)
    .join('; ');
}
