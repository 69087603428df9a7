/** A gradebook as a CSV file, and the notes on its marks. */
import { type CsvCell, formatCsv } from '../../lib/formats/csv.ts';
import { shortList } from '../results/mark-notes.ts';
import { englishVerdicts } from '../results/mark-review.ts';
import { oneLine, sanitize, statusOfRow } from '../results/result-row.ts';
import type { Cell, Column, Table, TableRow } from './table.ts';

/** The English words, which the page and the command line share. */
export const englishTableWords = {
  name: 'Name',
  number: 'Student number',
  email: 'Email',
  outOf: (title: string, points: number): string => `${title} (of ${points})`,
  notInTotal: (heading: string): string => `${heading}, not in the total`,
  total: 'Total',
  percent: 'Percent',
  allVerified: 'All marks verified',
  yes: 'yes',
  no: 'no',
  notes: 'Notes',
  noFile: 'no file handed in',
  unlisted: 'not in the class list',
  unreadable: 'not a result, or damaged',
  unverified: 'not verified',
  unmarked: 'handed in, but not marked',
  missing: 'missing',
  overridden: 'set by the teacher',
  late: 'late',
  timeUnknown: 'time unknown: the file has only that of a command after the mark',
  copy: 'same history as another learner',
  contradicted: 'the replay gives less than the file claims',
  practice: 'practice mode',
  laterAttempt: 'not the first attempt',
  gaveUp: 'gave up',
  sawSolution: 'watched the solution',
  verdicts: englishVerdicts,
  review: (verdict: string): string => `review: ${verdict}`,
};

export type TableWords = typeof englishTableWords;

/** Returns what a teacher should know before accepting a mark. */
export function cellNotes(cell: Cell, words: TableWords = englishTableWords): string[] {
  const { state, counted, override } = cell;
  const { help, review = 'failed', isGivenUp } = counted?.row.mark ?? {};
  return [
    state !== 'verified' && state !== 'open' && words[state],
    override && oneLine(override.note),
    cell.isLate && words.late,
    cell.isTimeUnknown && words.timeUnknown,
    cell.isCopy && words.copy,
    counted && statusOfRow(counted.row) === 'contradicted' && words.contradicted,
    (isGivenUp || help?.used.some((step) => step.help['give-up'])) && words.gaveUp,
    help?.used.some((step) => step.help.show) && words.sawSolution,
    review !== 'failed' &&
      review.verdict !== 'clean' &&
      words.review(words.verdicts[review.verdict]),
    counted?.row.exam?.isPractice && words.practice,
    (counted?.attempt ?? 1) > 1 && words.laterAttempt,
  ].filter((note): note is string => !!note);
}

export const rowNotes = (row: TableRow, words: TableWords = englishTableWords): string[] =>
  [
    !row.hasFiles && words.noFile,
    row.isUnlisted && words.unlisted,
    ...row.unreadable.map(
      ({ row: { file } }) => `${sanitize(file.replace(/.*\//, ''))}: ${words.unreadable}`,
    ),
  ].filter((note) => note !== false);

export const percentOf = ({ total }: TableRow, { maxTotal }: Table): number | undefined =>
  maxTotal > 0 ? Math.round((1000 * total) / maxTotal) / 10 : undefined;

export const gradebookCsv = (table: Table, words?: TableWords): string =>
  formatCsv(gradebookRows(table, words));

/** Returns the headings, and one row for each learner. A task without a mark has an empty cell. */
export function gradebookRows(table: Table, words: TableWords = englishTableWords): CsvCell[][] {
  const headingOf = ({ title, points, kind }: Column): string => {
    const heading = words.outOf(oneLine(title), points);
    return kind === 'required' ? heading : words.notInTotal(heading);
  };
  const notesOf = (row: TableRow): string[] => {
    const missing = row.cells.filter(({ state }) => state === 'missing');
    const titles = missing.map(({ column }) => oneLine(column.title));
    return [
      ...rowNotes(row, words),
      ...row.cells.flatMap((cell) => {
        const notes = missing.includes(cell) ? [] : cellNotes(cell, words);
        return notes.length === 0 ? [] : `${oneLine(cell.column.title)}: ${notes.join(', ')}`;
      }),
      ...(row.hasFiles && titles.length > 0 ? [`${words.missing}: ${shortList(titles)}`] : []),
    ];
  };
  const isOpen = ({ state }: Cell): boolean => state === 'unverified' || state === 'unmarked';
  return [
    [
      ...[words.name, words.number, words.email, ...table.columns.map(headingOf)],
      ...[words.outOf(words.total, table.maxTotal), words.percent, words.allVerified, words.notes],
    ],
    ...table.rows.map((row) => {
      const { name, id = '', email = '' } = row.learner;
      return [
        ...[name, id, email].map(oneLine),
        ...row.cells.map(({ points }) => points),
        row.total,
        percentOf(row, table),
        row.hasFiles ? (row.cells.some(isOpen) ? words.no : words.yes) : undefined,
        notesOf(row).join(' | '),
      ];
    }),
  ];
}
