/** The shapes that figures are made of, and text fitting that also handles Chinese. */
import type { Wait } from '../../worker/protocol.ts';
import type { Shape } from '../frame.ts';
import { type Box, type Point, round } from '../geometry.ts';
import { MONO_11, sansWidth } from '../text.ts';

/** Matches full-width characters. */
const FULL_WIDTH = /[\u2e80-\uffef]/g;

/** Estimates a text's width in pixels. The classes `mono`, `title` and `large` change its font. */
export function widthOf(words: string, className = ''): number {
  const latin = words.replace(FULL_WIDTH, '');
  const narrow = latin.match(/[ .,:·r-]/g)?.length ?? 0;
  const broad = latin.match(/[mwMW]/g)?.length ?? 0;
  const width = className.includes('mono')
    ? latin.length * MONO_11
    : sansWidth(latin) - narrow * 2.2 + broad * 3;
  return (
    (width + (words.length - latin.length) * 11) * (/title|large/.test(className) ? 13 / 11 : 1)
  );
}

/** Returns the first variant that fits, or else the last one, truncated. */
export function fitText(variants: readonly string[], width: number, className = ''): string {
  const whole = variants.find((variant) => widthOf(variant, className) <= width);
  if (whole !== undefined) return whole;
  const last = variants.at(-1) ?? '';
  // Messages can be long, so start near the estimated length.
  let cut = last.slice(0, Math.max(0, (last.length * width) / widthOf(last, className) + 4));
  while (cut !== '' && widthOf(`${cut}…`, className) > width) cut = cut.slice(0, -1);
  return cut && `${cut}…`;
}

/** Wraps text into at most `most` lines, after spaces, hyphens and Chinese characters. */
export function wrapText(words: string, width: number, most: number, className = ''): string[] {
  const lines = [''];
  for (const piece of words.match(/[\u2e80-\uffef][，。：；、]?|[^\s\u2e80-\uffef-]*[\s-]?/g) ??
    []) {
    const line = lines.pop() ?? '';
    const isFull = line !== '' && widthOf((line + piece).trim(), className) > width;
    lines.push(...(isFull && lines.length + 1 < most ? [line, piece] : [line + piece]));
  }
  return lines.map((line) => fitText([line.trim()], width, className));
}

/**
 * A text shape. `y` is the middle of the line; the classes `middle` and `end` set its alignment.
 */
export const text = (className: string, { x, y }: Point, words: string): Shape => ({
  tag: 'text',
  class: className,
  x: round(x),
  y: round(y + 4),
  words,
});

export const rect = (className: string, { x, y, width, height }: Box, rx: number): Shape => ({
  tag: 'rect',
  class: className,
  x: round(x),
  y: round(y),
  width: round(width),
  height: round(height),
  rx,
});

export const circle = (className: string, { x, y }: Point, r: number): Shape => ({
  tag: 'circle',
  class: className,
  cx: round(x),
  cy: round(y),
  r,
});

/**
 * A path shape.
 * @param steps SVG path commands, relative to the start point.
 */
export const path = (className: string, { x, y }: Point, steps: string): Shape => ({
  tag: 'path',
  class: className,
  d: `M${round(x)} ${round(y)}${steps}`,
});

export const line = (className: string, from: Point, to: Point): Shape =>
  path(className, from, `L${round(to.x)} ${round(to.y)}`);

/** A countdown ring, updated by the clock like those of Pods. */
export const countdown = ({ x, y }: Point, radius: number, { since, until }: Wait): Shape => ({
  tag: 'g',
  class: 'ring',
  transform: `translate(${round(x)},${round(y)})`,
  'data-since': since,
  'data-until': until,
  'data-radius': radius,
});

/** A status. Each has its own icon as well as its colour. */
export type Status = 'good' | 'bad' | 'warn' | 'busy' | 'void';

/** Returns a status icon: a tick, a cross, an exclamation mark, a dot or an empty circle. */
export function statusIcon(status: Status, at: Point): Shape {
  const className = `sign ${status}`;
  if (status === 'good') return path(className, at, 'm-3.5 0l2.5 3l4.5-6');
  if (status === 'bad') return path(className, at, 'm-3-3l6 6m0-6l-6 6');
  return status === 'warn' ? path(className, at, 'm0-4v4.5m0 3v.2') : circle(className, at, 3);
}

/** Lays out boxes of these widths like words in a paragraph. Returns as many as fit. */
export function flow(widths: readonly number[], room: Box, height: number, gap: Point): Box[] {
  const boxes: Box[] = [];
  let { x, y } = room;
  for (const width of widths) {
    if (x + width > room.x + room.width) [x, y] = [room.x, y + height + gap.y];
    if (y + height > room.y + room.height || width > room.width) break;
    boxes.push({ x, y, width, height });
    x += width + gap.x;
  }
  return boxes;
}

/** Returns the square around a circle. */
export const squareAround = ({ x, y }: Point, radius: number): Box => ({
  x: x - radius,
  y: y - radius,
  width: 2 * radius,
  height: 2 * radius,
});
