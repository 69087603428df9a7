/** Reads an HTML table, or Excel's XML format. Many school systems give such a file the name .xls. */
import { DomUtils, parseDocument } from 'htmlparser2';

const rowName = /^(tr|(ss:)?row)$/;
const cellName = /^(td|th|(ss:)?cell)$/;

export function readMarkupTable(markup: string): string[][] {
  const root = parseDocument(markup, { recognizeSelfClosing: true });
  return DomUtils.getElementsByTagName((name) => rowName.test(name), root).map(({ children }) =>
    DomUtils.getElementsByTagName((name) => cellName.test(name), children, false).map((cell) =>
      DomUtils.textContent(cell),
    ),
  );
}
