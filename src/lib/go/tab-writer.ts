/**
 * Aligns tab-separated cells in columns. Adjacent lines that share a column get the same width.
 * Follows Go's text/tabwriter and its liggitt variant, which remembers widths between flushes.
 */
import { largest } from '../../kernel/lists.ts';

export interface TabSettings {
  readonly minWidth: number;
  readonly padding: number;
  /** Keeps the widths of the first flush for later ones, as `kubectl get -w` does. */
  readonly remembers?: boolean;
}

/** The settings for `kubectl get`. */
export const tableTabs: TabSettings = { minWidth: 6, padding: 3, remembers: true };
/** The settings for `kubectl describe`. */
export const describeTabs: TabSettings = { minWidth: 0, padding: 2 };

export class TabWriter {
  private readonly settings: TabSettings;
  private text = '';
  private remembered: number[] = [];

  constructor(settings: TabSettings) {
    this.settings = settings;
  }

  write(text: string): void {
    this.text += text;
  }

  /** Returns the buffered text aligned in columns, and clears the buffer. */
  flush(): string {
    const { text } = this;
    this.text = '';
    if (text === '') return '';
    const lines = text.split('\n').map((line) => line.split('\t'));
    // Go's recursion nests a column's block inside a block of the previous column. A line with cell n
    // also has all earlier cells, so runs of consecutive lines are equivalent.
    const columns = largest(lines.map((line) => line.length)) - 1;
    for (let column = 0; column < columns; column += 1) {
      let block: string[][] = [];
      for (const line of lines) {
        if (column < line.length - 1) block.push(line);
        else if (block.length > 0) {
          this.align(block, column);
          block = [];
        }
      }
      if (block.length > 0) this.align(block, column);
    }
    return lines.map((line) => line.join('')).join('\n');
  }

  /** Pads one cell in each of several adjacent lines to the same width. */
  private align(block: readonly string[][], column: number): void {
    const { minWidth, padding, remembers } = this.settings;
    const lengths = block.map((line) => lengthOf(line[column] ?? ''));
    let width = Math.max(minWidth, largest(lengths) + padding);
    if (remembers === true) {
      width = Math.max(width, this.remembered[column] ?? 0);
      this.remembered[column] = width;
    }
    block.forEach((line, at) => (line[column] += ' '.repeat(width - (lengths[at] ?? 0))));
  }
}

const surrogatePairs = /[\ud800-\udbff][\udc00-\udfff]/g;

/** Counts runes, not UTF-16 code units. */
const lengthOf = (cell: string): number => cell.length - (cell.match(surrogatePairs)?.length ?? 0);
