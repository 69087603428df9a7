import type { PictureLayout, Shape } from '../../../lib/picture/shapes.ts';
import type { GuidePick } from '../guide.ts';

/** Returns the outermost shape of an object or a machine. */
export const shapeOfKey = (
  key: string | undefined,
  layout: PictureLayout | undefined,
): Shape | undefined =>
  key === undefined
    ? undefined
    : layout?.shapes.find(({ type, part }) => type !== 'link' && part?.key === key);

export const shapesOfPick = ({ keys }: GuidePick, layout: PictureLayout | undefined): Shape[] =>
  [...new Set(keys)].flatMap((key) => shapeOfKey(key, layout) ?? []);
