/** Draws the containers that belong to no Pod as plain boxes, below a machine's Pods. */
import type { MachineView } from '../../worker/protocol.ts';
import { isShortBox, type Shape } from '../frame.ts';
import { type Box, centreOf } from '../geometry.ts';
import type { MachineBox } from '../machine-boxes.ts';
import { footerHeight } from '../machine-contents.ts';
import { MONO_11, truncateMiddle } from '../text.ts';
import type { OverlayMessages } from './messages.ts';
import { fitText, rect, text } from './shapes.ts';

const TILE = 20;
const HEADING = 18;
const GAP = 6;
/** The width of the count of containers that have no room. */
const MORE = 26;
const MAX_NAME_WIDTH = 110;

type Placed = Pick<MachineBox, 'machine' | 'box' | 'detail' | 'footer'>;

/** Returns a machine's role in a swarm, if it is in one. */
export function swarmRoleOf({ components }: MachineView): 'manager' | 'worker' | undefined {
  const runs = (name: string) => components.some((each) => each.name === name && each.isRunning);
  return runs('swarm-manager') ? 'manager' : runs('swarm-agent') ? 'worker' : undefined;
}

/** Returns the height that the containers need above the footer of a machine box. */
export function containersHeight({ machine, box, detail }: Placed): number {
  if (detail !== 'full') return 0;
  const isShort = isShortBox(box);
  const row = machine.containers?.length ? TILE + GAP : 0;
  // A member of a swarm keeps the row, so that its Pods do not move with each task.
  if (swarmRoleOf(machine) && !isShort) return HEADING + TILE + GAP;
  return row > 0 && !isShort ? HEADING + row : row;
}

/** Drops the task id from the name of a swarm's container: `web.1` for `web.1.ID`. */
const shortName = (name: string): string => name.replace(/\.[a-z0-9]{25}$/, '');

export function containerShapes(placed: Placed, messages: OverlayMessages): Shape[] {
  const { machine, box, detail } = placed;
  const names = (machine.containers ?? []).map(({ name }) => shortName(name)).sort();
  if (detail === 'speck' || detail === 'bar') return [];
  // A small box has its Pods as dots on the left.
  if (detail === 'mini') {
    const width = box.width * 0.42 - 4;
    return tiles(names, { x: box.x + box.width * 0.58, y: box.y + 22, width, height: TILE });
  }
  const height = containersHeight(placed);
  const y = box.y + box.height - footerHeight(placed) - TILE - GAP / 2;
  const row = { x: box.x + 14, y, width: box.width - 28, height: TILE };
  const heading = fitText(messages.containers(swarmRoleOf(machine), names.length), row.width);
  return [
    ...(height > TILE + GAP ? [text('soft', { x: row.x, y: y - HEADING / 2 - 1 }, heading)] : []),
    ...tiles(names, row),
  ];
}

function tiles(names: readonly string[], row: Box): Shape[] {
  const shapes: Shape[] = [];
  let { x } = row;
  for (const [index, name] of names.entries()) {
    const words = truncateMiddle(name, Math.min(MAX_NAME_WIDTH, row.width - MORE - 12));
    const tile = { ...row, x, width: words.length * MONO_11 + 12 };
    const right = row.x + row.width - (index < names.length - 1 ? MORE : 0);
    if (x + tile.width > right)
      return [...shapes, text('soft', { x, y: centreOf(row).y }, `+${names.length - index}`)];
    shapes.push(rect('tile good', tile, 3), text('mono middle', centreOf(tile), words));
    x += tile.width + GAP;
  }
  return shapes;
}
