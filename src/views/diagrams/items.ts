/** The items that several diagrams' forms share. */
import { briefText, type Items, row, text } from '../../lib/picture/items.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import type { Group, ItemPart, Text, TextStyle, Tone } from '../../lib/picture/picture.ts';
import { say } from '../../lib/picture/words/diagrams.ts';
import { shorten } from '../pictures/object-items.ts';
import type { DiagramOptions } from './types.ts';

/** A row of texts that may become a column. */
export const line = (items: Items, part?: ItemPart): Group =>
  row(items, { wraps: 'whole', ...part });

/** A text of any length. It is cut in the middle, and more so when room is short. */
export const cut = (style: TextStyle, whole: string, length: number, part?: ItemPart): Text =>
  briefText(style, shorten(whole, length), shorten(whole, Math.max(16, Math.round(length / 2))), {
    priority: 'medium',
    ...part,
  });

export const toneOf = (isGood: boolean | undefined): Tone =>
  isGood === undefined ? 'quiet' : isGood ? 'ready' : 'failed';

/** A text after a tick or a cross, so that colour is not the only sign. */
export const verdict = (isGood: boolean | undefined, phrase: Phrase): Group =>
  row([
    isGood !== undefined && text('caption', isGood ? '✓' : '✗', { tone: toneOf(isGood) }),
    text('caption', phrase, { tone: toneOf(isGood) }),
  ]);

export function ageText(ms: number): Text {
  const age =
    ms < 120_000
      ? say('secondsAgo', Math.round(ms / 1000))
      : say('minutesAgo', Math.round(ms / 60_000));
  return text('caption', age, { priority: 'medium' });
}

/** Returns the buttons that step back through a number of requests. Each key is an index. */
export const earlierOptions = (count: number): DiagramOptions => ({
  label: say('earlier'),
  names: Array.from({ length: count - 1 }, (_, index) => [`${index + 1}`, `−${index + 1}`]),
});
