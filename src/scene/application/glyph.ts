/** The shapes and texts that the application view draws. Sizes are pixels at a scale of 1. */
import type { DisplayState } from '../../worker/protocol.ts';
import type { Box, Point } from '../geometry.ts';
import { hueOf } from '../text.ts';
import type { Labels } from './graph.ts';

/** The size of the smallest text. */
export const FONT_SIZE = 11;
export const LINE = 14;

export type Size = Pick<Box, 'width' | 'height'>;

export interface Span {
  readonly text: string;
  readonly style: 'kind' | 'name' | 'pod-name' | 'fact' | 'status' | 'problem' | 'label';
  readonly width: number;
  readonly hue?: number | undefined;
  /** A label's whole `key=value`. */
  readonly pair?: string | undefined;
}

/** A span with its top left corner, relative to its glyph. */
export type PlacedSpan = Span & Point;

export interface Glyph extends Box {
  readonly key: string;
  readonly shape:
    | 'namespace'
    | 'route'
    | 'service'
    | 'workload'
    | 'group'
    | 'pod'
    | 'slot'
    | 'bar'
    | 'summary'
    | 'card'
    | 'missing';
  readonly spans: readonly PlacedSpan[];
  readonly look?: DisplayState | undefined;
  readonly isBroken?: boolean;
  /** Set for a tile whose workload has no ready Pod. */
  readonly isDown?: boolean;
  readonly hasCpuSign?: boolean;
  readonly versionColour?: string | undefined;
}

/** A node's glyphs, relative to its top left corner. */
export interface Drawing extends Size {
  readonly glyphs: readonly Glyph[];
}

const MONO_WIDTH: Partial<Record<Span['style'], number>> = {
  name: 7.2,
  'pod-name': 6.6,
  fact: 6.6,
  label: 6.6,
};

/** Estimates a character's width in Inter, a little too high rather than too low. */
function proportionalWidth(character: string): number {
  if ("ijlI.,:·' ".includes(character)) return 3.2;
  if ('frt/'.includes(character)) return 4.4;
  if ('mwMW…'.includes(character)) return 10.2;
  return character < 'a' ? 7.5 : 6.6;
}

export function span(style: Span['style'], text: string): Span {
  const monoWidth = MONO_WIDTH[style];
  let width = 0;
  for (const character of text)
    width += character >= '\u2e80' ? FONT_SIZE + 1 : (monoWidth ?? proportionalWidth(character));
  return { style, text, width: Math.ceil(width) };
}

/** Shortens a text in the middle to a number of characters. */
export const shorten = (text: string, length: number): string =>
  text.length <= length ? text : `${text.slice(0, length - 6)}…${text.slice(-5)}`;

/** Returns the first text that fits a width, or else the start of the last one. */
export function fittingSpan(style: Span['style'], texts: readonly string[], width: number): Span {
  const spans = texts.map((text) => span(style, text));
  let result = spans.find((each) => each.width <= width) ?? (spans.at(-1) as Span);
  while (result.width > width && result.text.length > 2)
    result = span(style, `${result.text.slice(0, -2)}…`);
  return result;
}

export const LABEL_PADDING = 4;

export const labelSpans = (labels: Labels): Span[] =>
  Object.entries(labels).map(([key, value]) => {
    const text = span('label', `${shorten(key.replace(/^.*\//, '…/'), 24)}=${shorten(value, 28)}`);
    return {
      style: 'label',
      text: text.text,
      width: text.width + 2 * LABEL_PADDING,
      hue: hueOf(key, value),
      pair: `${key}=${value}`,
    };
  });

export interface TextBlock {
  readonly spans: readonly PlacedSpan[];
  readonly right: number;
  readonly bottom: number;
}

/** Sets rows of spans below each other from a corner. A row wraps at `width`. */
export function setRows(
  rows: readonly (readonly Span[])[],
  corner: Point,
  width = Infinity,
): TextBlock {
  const spans: PlacedSpan[] = [];
  let { x: right, y } = corner;
  for (const row of rows) {
    const shown = row.filter(({ text }) => text !== '');
    if (shown.length === 0) continue;
    const margin = shown.some(({ style }) => style === 'label') ? 1 : 0;
    let { x } = corner;
    for (const each of shown) {
      if (x > corner.x && x + each.width > corner.x + width)
        [x, y] = [corner.x, y + LINE + 2 * margin];
      // Spreading is several times slower, and the layout sets thousands of spans.
      const { text, style, hue, pair } = each;
      spans.push({ text, style, hue, pair, width: each.width, x, y: y + margin });
      right = Math.max(right, x + each.width);
      x += each.width + (each.style === 'label' ? 3 : 6);
    }
    y += LINE + 2 * margin;
  }
  return { spans, right, bottom: y };
}

export const moved = <Item extends Point>(items: readonly Item[], { x, y }: Point): Item[] =>
  items.map((item) => ({ ...item, x: item.x + x, y: item.y + y }));
