/** Finds free places for labels, so that none covers another. */
import type { TextStyle } from '../picture.ts';
import { textSize } from '../text-size.ts';

const margin = 5;

/** One line of a picture, with the ranges that are taken. */
export class Row {
  private readonly taken: (readonly [number, number])[] = [];

  isFree(left: number, right: number): boolean {
    return this.taken.every(([start, end]) => right + margin <= start || left >= end + margin);
  }

  take(left: number, right: number): void {
    this.taken.push([left, right]);
  }

  /** Takes the first of these places that is free and between `least` and `most`, and returns it. */
  place(lefts: readonly number[], width: number, least: number, most: number): number | undefined {
    const left = lefts.find((x) => x >= least && x + width <= most && this.isFree(x, x + width));
    if (left !== undefined) this.take(left, left + width);
    return left;
  }
}

/** Shortens a text to a width. A name keeps its end, which tells Pods apart. */
export function shorten(style: TextStyle, text: string, width: number): string {
  const fits = (each: string): boolean => textSize(style, each).width <= width;
  if (fits(text)) return text;
  const end = style === 'name' ? (/(?<=-)[^-]{1,5}$/.exec(text)?.[0] ?? text.slice(-3)) : '';
  let start = text.slice(0, text.length - end.length);
  const withoutHash = `${start.replace(/[a-z\d]{8,10}-$/, '')}…${end}`;
  if (end !== '' && fits(withoutHash)) return withoutHash;
  while (start !== '' && !fits(`${start}…${end}`)) start = start.slice(0, -1);
  return `${start.trimEnd()}…${end}`;
}
