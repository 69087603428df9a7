/** Lays a picture out for its room. The page and `lesson check` get the same result. */
import { coveredLabels } from './flaws.ts';
import { type Fold, foldArrangement, folds } from './fold.ts';
import { GridLayout } from './grid-layout.ts';

import { fitLanes } from './lanes/fit-lanes.ts';
import { placeLinks } from './link-layout.ts';
import type { Dictionary } from './phrase.ts';
import type { Arrangement, Group, Picture } from './picture.ts';
import type { PictureLayout, Shape } from './shapes.ts';
import { withSingleBadges } from './single-badges.ts';
import { fonts, type Size } from './text-size.ts';
import { wrappingsOf } from './wrap.ts';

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

export function layOutPicture(picture: Picture, room: Size, dictionary: Dictionary): PictureLayout {
  const { moments } = picture;
  const grid = new GridLayout(dictionary, moments);
  // A projector's picture may grow more than that of a laptop.
  const largestScale = Math.max(1.3, Math.min(room.width / 750, room.height / 280));
  const scaleOf = ({ width, height }: Size): number =>
    Math.min(largestScale, room.width / width, room.height / height);
  const numbered = moments.map(({ id }) => id);

  /** Wraps its rows only if it would not be readable otherwise. */
  function fit(arrangement: Arrangement): Placed {
    const placed = place(arrangement, grid);
    if (scaleOf(placed) >= smallestScale) return placed;
    const scaleOfRoot = (root: Group): number => {
      const { width, height } = grid.sizeOf(root);
      return scaleOf({ width: width + 2 * margin, height: height + 2 * margin });
    };
    const root = wrappingsOf(arrangement.root, (item) => grid.sizeOf(item)).reduce(
      (best, each) => (scaleOfRoot(each) > scaleOfRoot(best) ? each : best),
      arrangement.root,
    );
    return root === arrangement.root ? placed : place({ ...arrangement, root }, grid);
  }

  const described = withSingleBadges(picture, moments);
  const foldedTo = (fold: Fold): Placed =>
    fit(
      fitLanes(foldArrangement(described, fold, numbered), room, grid, { margin, smallestScale }),
    );
  const rankOf = (placed: Placed): number => {
    if (scaleOf(placed) < smallestScale) return scaleOf(placed);
    // A link's label and a corner's number get no room of their own, so they may cover a text.
    return coveredLabels(placed.shapes).length > 0 ? smallestScale : Infinity;
  };
  let best = foldedTo('none');
  for (const fold of folds.slice(1)) {
    if (rankOf(best) === Infinity) break;
    const placed = foldedTo(fold);
    if (rankOf(placed) > rankOf(best)) best = placed;
  }
  // In steps, so that a word that changes does not resize everything.
  const scale = Math.max(smallestScale, Math.floor(scaleOf(best) * 10) / 10);
  return { ...best, scale, fits: scaleOf(best) >= smallestScale };
}

type Placed = Omit<PictureLayout, 'scale' | 'fits'>;

function place(arrangement: Arrangement, grid: GridLayout): Placed {
  const { root, links } = arrangement;
  const items = grid.place(root, { x: margin, y: margin, ...grid.sizeOf(root) }, 'root');
  const byId = new Map(items.map((shape) => [shape.id, shape]));
  const all = [...items, ...placeLinks(links, byId, grid)];
  return {
    arrangement,
    shapes: layers.flatMap((layer) => all.filter(({ type }) => type === layer)),
    width: Math.max(...all.map(({ x, width }) => x + width)) + margin,
    height: Math.max(...all.map(({ y, height }) => y + height)) + margin,
  };
}
