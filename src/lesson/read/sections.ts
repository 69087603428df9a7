/** Splits a Markdown file into sections by heading. */
import { fence, type Line } from './blocks.ts';
import type { SourceLocation } from './problems.ts';

export interface Section {
  /** The number of `#` in the heading. */
  readonly level: number;
  readonly title: string;
  readonly place: SourceLocation;
  /** The section's own lines, without subsections. */
  readonly lines: readonly Line[];
}

/** Returns the sections in order. The first one is the text before any heading. */
export function readSections(file: string, text: string): Section[] {
  const sections: (Section & { lines: Line[] })[] = [
    { level: 0, title: '', place: { file, line: 1 }, lines: [] },
  ];
  let isFenced = false;
  for (const [i, line] of text.split('\n').entries()) {
    const place = { file, line: i + 1 };
    if (fence.test(line)) isFenced = !isFenced;
    const [, marks, title = ''] = /^(#+)\s*(.*?)[\s#]*$/.exec(isFenced ? '' : line) ?? [];
    if (marks !== undefined) sections.push({ level: marks.length, title, place, lines: [] });
    else sections.at(-1)?.lines.push({ text: line, place });
  }
  return sections;
}
