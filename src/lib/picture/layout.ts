/** Lays a picture out for its room. The page and `lesson check` get the same result. */
import { GridLayout } from './grid-layout.ts';
import { fitLanes } from './lanes/fit-lanes.ts';
import { placeLinks } from './link-layout.ts';
import type { Dictionary } from './phrase.ts';
import type { Arrangement, Picture } from './picture.ts';
import type { PictureLayout, Shape } from './shapes.ts';
import { fonts, type Size } from './text-size.ts';

/** No text is drawn smaller than this many pixels. */
const readableSize = 12;
const smallestScale = readableSize / fonts.caption.size;
/** Leaves room for the numbers on the corners of boxes. */
const margin = 10;
const layers: readonly Shape['type'][] = [
  'times',
  'group',
  'figure',
  'link',
  'meter',
  'dots',
  'text',
  'badge',
];

export function layOutPicture(
  { arrangements, moments }: Picture,
  room: Size,
  dictionary: Dictionary,
): PictureLayout {
  const grid = new GridLayout(dictionary, moments);
  // A projector's picture may grow more than that of a laptop.
  const largestScale = Math.max(1.3, Math.min(room.width / 750, room.height / 280));
  let best = { shapes: [] as Shape[], width: 0, height: 0, scale: -1, arrangement: 0 };
  for (const [arrangement, each] of arrangements.entries()) {
    const placed = place(fitLanes(each, room, grid, { margin, smallestScale }), grid);
    const scale = Math.min(largestScale, room.width / placed.width, room.height / placed.height);
    if (scale > best.scale) best = { ...placed, scale, arrangement };
    if (scale >= smallestScale) break;
  }
  // In steps, so that a word that changes does not resize everything.
  const scale = Math.max(smallestScale, Math.floor(best.scale * 10) / 10);
  return { ...best, scale, fits: best.scale >= smallestScale };
}

function place({ root, links }: Arrangement, grid: GridLayout): Size & { shapes: Shape[] } {
  const items = grid.place(root, { x: margin, y: margin, ...grid.sizeOf(root) }, 'root');
  const byId = new Map(items.map((shape) => [shape.id, shape]));
  const all = [...items, ...placeLinks(links, byId, grid)];
  return {
    shapes: layers.flatMap((layer) => all.filter(({ type }) => type === layer)),
    width: Math.max(...all.map(({ x, width }) => x + width)) + margin,
    height: Math.max(...all.map(({ y, height }) => y + height)) + margin,
  };
}
