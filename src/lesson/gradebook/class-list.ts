/** Finds the learners in a class list: a spreadsheet, a learning platform's export, or pasted cells. */
import {
  isEmail,
  isNumber,
  layoutByContent,
  layoutByHeadings,
  type ListColumns,
  type ListLayout,
  type Sheet,
  withoutTitles,
} from './class-list-columns.ts';
import type { ListedLearner } from './learner.ts';
import { plainId, wordsOf } from './name-forms.ts';

export const classListLimits = { bytes: 4 * 2 ** 20, learners: 1_000, cellLength: 100 } as const;

/**
 * `format`: a binary .xls, .ods or PDF file, for example. `encoding`: the text is invalid in the chosen
 * encoding. `quotes`: a cell of a CSV file starts with a quote, but does not end with one.
 */
export type ClassListProblem =
  | 'format'
  | 'encoding'
  | 'quotes'
  | 'too-large'
  | 'too-many'
  | 'no-names';

/** Something that the teacher should check. */
export type ClassListNote =
  /** There are no known headings, so the columns were chosen by their content. */
  | { readonly type: 'guessed-columns' }
  /** Only the first of several sheets with names was read. */
  | { readonly type: 'several-sheets' }
  /** The spreadsheet has shortened the student numbers, as in 2.02101E+11. They are not used. */
  | { readonly type: 'rounded-numbers' }
  /** Several learners have this number, or this name and no number. Each has a row. */
  | { readonly type: 'duplicate'; readonly text: string }
  /** A row that names no learner, such as a total. */
  | { readonly type: 'skipped-row'; readonly text: string };

export interface ClassList {
  readonly learners: readonly ListedLearner[];
  readonly notes: readonly ClassListNote[];
}

/** Canvas's rows that are no learners, and the rows below a table. */
const notALearner =
  /^(points possible|student, test|test student|(grand )?total|average|sum|count|overall average)\b|^(合计|总计|总人数|平均|备注)|[:：]/i;
const roundedNumber = /^\d(?:[.,]\d+)?e\+\d+$/i;

export function findClassList(
  read: readonly Sheet[],
): ClassList | { readonly problem: ClassListProblem } {
  const sheets = read.map(cleanSheet).map(withoutTitles);
  // Titles and totals take a few rows.
  if (sheets.some(({ length }) => length > 2 * classListLimits.learners))
    return { problem: 'too-many' };
  const listsBy = (layoutOf: (sheet: Sheet) => ListLayout | undefined): ClassList[] =>
    sheets.flatMap((sheet) => {
      const layout = layoutOf(sheet);
      const list = layout && listOf(sheet, layout);
      return list?.learners.length ? list : [];
    });
  const hasHeadings = sheets.some((sheet) => layoutByHeadings(sheet) !== undefined);
  const [first, second] = listsBy(hasHeadings ? layoutByHeadings : layoutByContent);
  if (first === undefined) return { problem: 'no-names' };
  if (first.learners.length > classListLimits.learners) return { problem: 'too-many' };
  return second ? { ...first, notes: [{ type: 'several-sheets' }, ...first.notes] } : first;
}

const cleanSheet = (sheet: Sheet): Sheet =>
  sheet
    .map((row) => row.slice(0, 200).map(cleanCell))
    .filter((row) => row.some((cell) => cell !== ''));

/** Removes what keeps a number a text in Excel, and the # that Brightspace adds. */
const cleanCell = (cell: string): string =>
  cell
    .slice(0, 10 * classListLimits.cellLength)
    .normalize()
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/[\s\p{C}]+/gu, ' ')
    .trim()
    .replace(/^=?"(.*)"$|^['#](?=\w)/, '$1')
    .slice(0, classListLimits.cellLength);

function listOf(sheet: Sheet, { start, blocks, isGuessed }: ListLayout): ClassList {
  const notes: ClassListNote[] = isGuessed ? [{ type: 'guessed-columns' }] : [];
  const headings = sheet[start - 1]?.join();
  const rows = sheet.slice(start).filter((row) => row.join() !== headings);
  const isRounded = (column: number): boolean =>
    rows.some((row) => roundedNumber.test(row[column] ?? ''));
  if (blocks.some(({ ids }) => ids.some(isRounded))) notes.push({ type: 'rounded-numbers' });
  const learners = new Map<string, ListedLearner>();
  for (const block of blocks) {
    const columns = { ...block, ids: block.ids.filter((column) => !isRounded(column)) };
    for (const row of rows) {
      const learner = learnerIn(row, columns);
      if (learner === undefined) {
        const text = row.filter((cell) => cell !== '').join(' ');
        if (blocks.length === 1) notes.push({ type: 'skipped-row', text: text.slice(0, 60) });
        continue;
      }
      const { key, name, id, email } = learner;
      const earlier = learners.get(key);
      // A learner who is in two groups is listed twice.
      if (earlier?.name === name && (id ?? email) !== undefined) continue;
      if (earlier) notes.push({ type: 'duplicate', text: id ?? email ?? name });
      let free = key;
      for (let count = 2; learners.has(free); count++) free = `${key} ${count}`;
      learners.set(free, { ...learner, key: free });
    }
  }
  return { learners: [...learners.values()], notes: notes.slice(0, 20) };
}

function learnerIn(row: readonly string[], columns: ListColumns): ListedLearner | undefined {
  const cells = (list: readonly number[]): string[] => list.flatMap((i) => row[i] || []);
  const parts = cells(columns.name);
  const isChinese = parts.every((part) => /^\p{sc=Han}+$/u.test(part));
  const [id, ...otherIds] = cells(columns.ids);
  const email = cells(columns.email === undefined ? [] : [columns.email]).find(isEmail);
  const name =
    (isChinese ? parts.toReversed().join('') : parts.join(' ')) ||
    email ||
    (id && isNumber(id) ? id : '');
  if (wordsOf(name).length === 0 || [name, id ?? ''].some((text) => notALearner.test(text)))
    return undefined;
  const key = plainId(id ?? email ?? '') || wordsOf(name).join(' ');
  return {
    key,
    name,
    ...(id !== undefined && { id }),
    ...(email !== undefined && { email }),
    ...(otherIds.length > 0 && { otherIds }),
  };
}
