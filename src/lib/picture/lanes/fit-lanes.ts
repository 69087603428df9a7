/** Gives lanes the room that the rest of their picture leaves. */
import type { GridLayout } from '../grid-layout.ts';
import { itemsIn, space } from '../items.ts';
import type { Lanes } from '../lanes.ts';
import type { Arrangement, Group, Item } from '../picture.ts';
import { pictureRooms } from '../rooms.ts';
import type { Size } from '../text-size.ts';
import { layOutLanes } from './lanes-layout.ts';

const replaceLanes = (group: Group, replace: (lanes: Lanes) => Item): Group => ({
  ...group,
  items: group.items.map((item) =>
    item.type === 'lanes'
      ? replace(item)
      : item.type === 'group'
        ? replaceLanes(item, replace)
        : item,
  ),
});

/** Larger than any picture, so that what exceeds its multiples is the room that the other items need. */
const huge = 100_000;

/** Takes the largest scale at which the lanes are whole, or else the smallest. */
export function fitLanes(
  arrangement: Arrangement,
  room: Size,
  grid: GridLayout,
  { margin, smallestScale }: { readonly margin: number; readonly smallestScale: number },
): Arrangement {
  const { root } = arrangement;
  if (!itemsIn(root).some(({ type }) => type === 'lanes')) return arrangement;
  const around = grid.sizeOf(replaceLanes(root, () => space({ width: huge, height: huge })));
  const at = (scale: number): Group => {
    const share = (side: keyof Size): number =>
      Math.floor(
        (room[side] / scale - 2 * margin - 1 - (around[side] % huge)) /
          Math.floor(around[side] / huge),
      );
    const size = { width: Math.max(240, share('width')), height: share('height') };
    return replaceLanes(root, (lanes) => ({ ...lanes, room: size }));
  };
  const largest = Math.floor((room.width / pictureRooms.full.width) * 10);
  for (let tenths = Math.max(largest, room.width < 500 ? 0 : 9); tenths >= 9; tenths--) {
    const fitted = at(tenths / 10);
    if (itemsIn(fitted).every((item) => item.type !== 'lanes' || layOutLanes(item, grid).isWhole))
      return { ...arrangement, root: fitted };
  }
  return { ...arrangement, root: at(smallestScale) };
}
