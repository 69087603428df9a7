import { layOutPicture } from '../../../lib/picture/layout.ts';
import type { Dictionary } from '../../../lib/picture/phrase.ts';
import type { Picture } from '../../../lib/picture/picture.ts';
import { pictureRooms } from '../../../lib/picture/rooms.ts';

/**
 * Returns a picture as it is folded for a laptop, and its height at a scale of 1.
 * The class's window enlarges that. Left to itself, it would draw more, with small text.
 */
export function projectedPicture(
  picture: Picture,
  dictionary: Dictionary,
): { readonly picture: Picture; readonly height: number } {
  const { arrangement, height } = layOutPicture(picture, pictureRooms.full, dictionary);

  return { picture: { ...picture, ...arrangement }, height };
}
