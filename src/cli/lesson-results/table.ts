/** Formats the marks as a table for the terminal. */
import type { ExamMark } from '../../lesson/exam/exam-mark.ts';
import { percentOf } from '../../lesson/gradebook/table-csv.ts';
import { type Cell, isVerified, type Table } from '../../lesson/gradebook/table.ts';
import { describeHelp } from '../../lesson/results/describe-help.ts';
import { describeMarkReview } from '../../lesson/results/mark-review.ts';
import {
  domainsOf,
  minutesUsed,
  minuteOf,
  isGraded,
  notesOf,
  oneLine,
  type ResultRow,
  sanitize,
  statusOfRow,
} from '../../lesson/results/result-row.ts';
import type { SetGroups } from '../../lesson/results/set-groups.ts';
import { widthOf } from '../terminal-text.ts';

export const tableHeader = ['NAME', 'LESSON', 'REACHED', 'WHEN (UTC)', 'FILE', 'NOTE'];

export function tableCells(row: ResultRow, sets: SetGroups): string[] {
  const { mark, exam } = row;
  const status = statusOfRow(row);
  const notes = [
    status === undefined && 'not marked',
    status !== undefined && !isVerified({ id: '', row }) && 'NOT VERIFIED',
    exam && describeExam(exam),
    notesOf(row, sets),
    mark?.review && `review: ${describeMarkReview(mark.review)}`,
    mark?.help.used.length && `help (not verified): ${describeHelp(mark.help).join('; ')}`,
  ]
    .filter((note) => note)
    .join('; ');
  return [
    sanitize(row.name ?? '') || '-',
    sanitize(row.lesson ?? '-'),
    mark && isGraded(mark)
      ? `${mark.score.points} of ${mark.score.maxPoints} points`
      : mark
        ? `${mark.solved} of ${mark.score.maxPoints}`
        : exam
          ? `${exam.points} of ${exam.maxPoints}`
          : '-',
    minuteOf(row) || '-',
    oneLine(row.file),
    notes,
  ];
}

function describeExam(mark: ExamMark): string {
  const verdict = mark.isPassed ? 'passed' : 'not passed';
  const result =
    mark.setCode === undefined
      ? `${mark.percent}%, ${verdict}`
      : `set ${mark.setCode}; ${mark.percent}%`;
  const mode = `${mark.isPractice ? 'practice mode, ' : ''}${minutesUsed(mark)} min, seed ${mark.seed}`;
  const domains = domainsOf(mark).map(
    ({ title, points, maxPoints }) => `${title.en} ${points}/${maxPoints}`,
  );
  return [result, mode, domains.join(', ')].join('; ');
}

/** Returns the table of learners by tasks. It leaves out the tasks that nobody has handed in. */
export function formatGradebook(table: Table): string {
  const { columns, rows, maxTotal } = table;
  const begun = columns.filter((_, i) => rows.some(({ cells }) => cells[i]?.files.length));
  const headings = begun.map(
    ({ work, points, kind }) =>
      `${sanitize(work.lesson)} (of ${points}${kind === 'required' ? '' : ', not in the total'})`,
  );
  const lines = [
    ['LEARNER', 'NUMBER', `TOTAL (of ${maxTotal})`, 'PERCENT', ...headings],
    ...rows.map((row) => [
      ...[row.learner.name, row.learner.id ?? '-'].map(sanitize),
      ...[String(row.total), String(percentOf(row, table) ?? '-')],
      ...row.cells.filter(({ column }) => begun.includes(column)).map(describeCell),
    ]),
  ];
  return lines.map(rowFormatter(lines)).join('');
}

const describeCell = ({ points, state, isLate }: Cell): string =>
  [
    points ?? (state === 'unmarked' ? 'not marked' : '-'),
    ...(state === 'unverified' ? ['not verified'] : []),
    ...(isLate ? ['late'] : []),
  ].join(', ');

/** Returns a function that formats one row, in columns that are wide enough for `rows`. */
export function rowFormatter(
  rows: readonly (readonly string[])[],
): (row: readonly string[]) => string {
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(...rows.map((row) => widthOf(row[column] ?? ''))),
  );
  const padded = (text: string, column: number): string =>
    text + ' '.repeat(Math.max(0, (widths[column] ?? 0) - widthOf(text)) + 3);
  return (row) => `${row.map(padded).join('').trimEnd()}\n`;
}
