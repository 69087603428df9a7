/** Measures and builds indentation by vim's options. */
import type { OptionValues } from './options.ts';

export const indentOf = (line: string): string => /^[ \t]*/.exec(line)?.[0] ?? '';

export const shiftWidth = (options: OptionValues): number => options.shiftwidth || options.tabstop;

/** Returns the number of columns that the start of a line takes. */
export function widthOf(text: string, { tabstop }: OptionValues): number {
  let width = 0;
  for (const character of text) width += character === '\t' ? tabstop - (width % tabstop) : 1;
  return width;
}

/** Returns the blanks that reach from one column to another. */
export function blanks(from: number, to: number, { expandtab, tabstop }: OptionValues): string {
  const tabs = expandtab ? 0 : Math.floor(to / tabstop) - Math.floor(from / tabstop);
  return tabs > 0
    ? '\t'.repeat(tabs) + ' '.repeat(to % tabstop)
    : ' '.repeat(Math.max(0, to - from));
}

/** Returns the blanks at `column`, made wider or narrower by `steps` times 'shiftwidth'. */
export function shiftedIndent(
  line: string,
  column: number,
  steps: number,
  options: OptionValues,
): string {
  const before = line.slice(0, column);
  const unit = shiftWidth(options);
  let width = widthOf(before + indentOf(line.slice(column)), options);
  if (options.shiftround) width = (steps > 0 ? Math.floor : Math.ceil)(width / unit) * unit;
  return blanks(widthOf(before, options), width + steps * unit, options);
}

const isContent = (line: string): boolean => /^\s*[^\s#]/.test(line);
const opensBlock = (line: string): boolean =>
  /(:|^\s*-|[:-] +[|>][+-]?|[[{])(\s+#.*|\s*)$/.test(line);

/** Returns the column at which YAML continues below these lines. */
export function yamlColumn(above: readonly string[], options: OptionValues): number {
  const last = above.findLast(isContent) ?? '';
  if (last.trim() === '---') return 0;
  if (opensBlock(last)) return widthOf(indentOf(last), options) + shiftWidth(options);
  return widthOf(/^\s*- +(?=\S+: )/.exec(last)?.[0] ?? indentOf(last), options);
}

/** Returns the indentation of the list that a dash below these lines continues, if there is one. */
export function yamlListIndent(above: readonly string[]): string | undefined {
  const lines = above.filter(isContent).reverse();
  if (opensBlock(lines[0] ?? '')) return undefined;
  let depth = Infinity;
  for (const line of lines) {
    const indent = indentOf(line);
    if (indent.length >= depth) continue;
    if (/[|>][+-]?$/.test(line)) return undefined;
    if (/^\s*- /.test(line)) return indent;
    depth = indent.length;
  }
  return undefined;
}
