/** Reads the texts of the cells of an .xlsx file (ECMA-376). A formula gives its stored value. */
import { strFromU8, unzipSync } from 'fflate';
import { attributeIn } from '../web/html-form.ts';
import { elementsIn, textIn } from './markup.ts';

const maxPartBytes = 16 * 2 ** 20;
const maxSheets = 20;
const maxColumns = 200;
const sheetPath = /^xl\/worksheets\/sheet(\d*)\.xml$/;
const stringsPath = 'xl/sharedStrings.xml';

/** Returns the rows of each sheet. A zip that is no workbook has no sheets. */
export function readWorkbook(bytes: Uint8Array): string[][][] {
  let count = 0;
  const parts = unzipSync(bytes, {
    filter: ({ name, originalSize }) =>
      originalSize <= maxPartBytes &&
      (name === stringsPath || (sheetPath.test(name) && ++count <= maxSheets)),
  });
  const xmlOf = (path: string): string => strFromU8(parts[path] ?? new Uint8Array());
  const strings = elementsIn(xmlOf(stringsPath), 'si').map(({ content }) => richTextOf(content));
  const numberOf = (path: string): number => Number(sheetPath.exec(path)?.[1]);
  return Object.keys(parts)
    .filter((path) => sheetPath.test(path))
    .toSorted((a, b) => numberOf(a) - numberOf(b))
    .map((path) => elementsIn(xmlOf(path), 'row').map(({ content }) => cellsOf(content, strings)));
}

/** Joins the runs of a text. The pronunciation (`rPh`) that follows them is no part of it. */
const richTextOf = (xml: string): string =>
  elementsIn(xml.split(/<(?:\w+:)?rPh\b/)[0] ?? '', 't')
    .map(({ content }) => textIn(content))
    .join('');

function cellsOf(row: string, strings: readonly string[]): string[] {
  const cells: string[] = [];
  for (const { attributes, content } of elementsIn(row, 'c')) {
    const letters = /^[A-Z]+/.exec(attributeIn(attributes, 'r') ?? '')?.[0];
    const column = letters === undefined ? cells.length : columnOf(letters);
    if (column < maxColumns)
      cells[column] = valueOf(attributeIn(attributes, 't'), content, strings);
  }
  return Array.from(cells, (cell: string | undefined) => cell ?? '');
}

const columnOf = (letters: string): number =>
  [...letters].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0) - 1;

function valueOf(type: string | undefined, cell: string, strings: readonly string[]): string {
  if (type === 'inlineStr') return richTextOf(cell);
  const value = textIn(elementsIn(cell, 'v')[0]?.content ?? '');
  if (type === 's') return strings[Number(value)] ?? '';
  // A long number is stored as 2.021001E9, with all its digits.
  return value !== '' && (type ?? 'n') === 'n' ? String(Number(value)) : value;
}
