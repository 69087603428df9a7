/** For forms whose fields decide which of the things that happened are drawn. */
import type { Ms } from '../../kernel/index.ts';
import { partsIn } from '../../lib/picture/items.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import type { Arrangement, Moment } from '../../lib/picture/picture.ts';
import type { Drawing } from './form.ts';

/** Returns a moment, or none if it has not happened. */
export const momentAt = (id: string, at: Ms | undefined, sentence: Phrase): Moment[] =>
  at === undefined ? [] : [{ id, at, sentence }];

/** Keeps the moments that have a badge; of several with one id, the first. */
export function withShownMoments(
  { root, links }: Arrangement,
  moments: readonly Moment[],
): Drawing {
  const badges = new Set(partsIn(root, links).map(({ badge }) => badge));
  return { root, links, moments: moments.filter(({ id }) => badges.delete(id)) };
}
