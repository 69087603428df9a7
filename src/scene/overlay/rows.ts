/** Lays out machine boxes when there is a load balancer, or bare machines in a narrow view. */
import type { MachineView } from '../../worker/protocol.ts';
import type { Box } from '../geometry.ts';
import { type MachineBox, TRUNK } from '../machine-boxes.ts';
import { isBare } from './inventory.ts';

/** The width needed for a single row. If the view is a little narrower, the camera zooms out. */
const WIDE = { whole: 960, least: 860 };
/** Bare machines are stacked in a view narrower than this. */
const NARROW = 700;
const GAP = 14;
/** The height for a name and two lines. */
const SMALL = 50;
const SIDE = 124;
/** Just enough for a control plane's components. The Raft board goes above it. */
const CONTROL_PLANE = { width: 164, height: 196 };

/** Returns the machine boxes, or undefined if the default layout works. */
export function placeInRows(machines: readonly MachineView[], area: Box): MachineBox[] | undefined {
  const of = (role: MachineView['role']) => machines.filter((each) => each.role === role);
  const [planes, workers] = [of('control-plane'), of('worker')];
  const outside = [...of('workstation'), ...of('load-balancer')];
  const isFlat = area.height < 200;
  if (of('load-balancer').length === 0) {
    if (area.width >= NARROW || !planes.some(isBare)) return undefined;
    return isFlat
      ? stack(area, [[machines]])
      : stack(area, [[workers], [[...outside, ...planes], 86]]);
  }
  if (area.width >= WIDE.least) {
    return sideBySide(outside, planes, workers, {
      ...area,
      width: Math.max(area.width, WIDE.whole),
    });
  }
  // Three control planes with their whole names.
  const field = { ...area, width: Math.max(area.width, 354) };
  if (isFlat) return stack(field, [[[...outside, ...workers]], [planes, SMALL]]);
  const isRoomy = area.width >= 520 && area.height >= 340;
  return stack(field, [[workers], [planes, isRoomy ? 140 : SMALL], [outside, 24]]);
}

function machineBoxOf(machine: MachineView, box: Box, trunkY: number, area: Box): MachineBox {
  const isFull =
    machine.role === 'workstation'
      ? box.width >= SIDE
      : box.width >= (machine.role === 'worker' && !isBare(machine) ? 100 : 150) &&
        box.height >= 100;
  const port = { x: box.x + Math.min(24, box.width / 4), y: box.y + box.height };
  return { machine, box, detail: isFull ? 'full' : 'mini', port, trunkY, riserX: area.x / 2 };
}

/**
 * Places machines in request order, left to right: laptop, load balancer, control planes, workers.
 */
function sideBySide(
  outside: readonly MachineView[],
  planes: readonly MachineView[],
  workers: readonly MachineView[],
  area: Box,
): MachineBox[] {
  const whole = area.height - TRUNK;
  const low = Math.min(whole, CONTROL_PLANE.height);
  const floor = area.y + whole;
  const place = (machine: MachineView, box: Box) =>
    machineBoxOf(machine, box, floor + TRUNK - 8, area);
  const machineBoxes = outside.map((machine) => {
    const { x } = area;
    if (machine.role === 'load-balancer') {
      return place(machine, { x: x + GAP, y: floor - 54, width: SIDE - GAP, height: 54 });
    }
    // Its cable passes at the left of the load balancer.
    const machineBox = place(machine, { x, y: floor - low, width: SIDE, height: low - 62 });
    return { ...machineBox, port: { x: x + 7, y: machineBox.port.y - 2 } };
  });
  const shared = area.width - SIDE - GAP * (planes.length + workers.length);
  const narrow = Math.max(150, Math.min(CONTROL_PLANE.width, shared * 0.18), shared * 0.16);
  const hasBoard = planes.some(({ raft }) => raft !== undefined);
  let x = area.x + SIDE + GAP;
  for (const machine of [...planes, ...workers]) {
    const isPlane = machine.role === 'control-plane';
    const width = isPlane ? narrow : (shared - narrow * planes.length) / workers.length;
    const height = isPlane && hasBoard ? low : whole;
    machineBoxes.push(place(machine, { x, y: floor - height, width, height }));
    x += width + GAP;
  }
  return machineBoxes;
}

/** A row of machines. The row without a height gets the remaining space. */
type Row = readonly [machines: readonly MachineView[], height?: number];

function stack(area: Box, rows: readonly Row[]): MachineBox[] {
  const [gap, trunk] = [area.width > 520 ? GAP : 8, 16];
  const fixed = ({ role }: MachineView) =>
    role === 'workstation' ? 56 : role === 'load-balancer' ? 102 : 0;
  const rest = rows.reduce((left, [, height = 0]) => left - height - trunk, area.height - 4);
  let { y } = area;
  return rows.flatMap(([machines, height = Math.max(SMALL, rest)]) => {
    const free = machines.reduce((left, each) => left - fixed(each) - gap, area.width + gap);
    const share = free / machines.filter((each) => fixed(each) === 0).length;
    let { x } = area;
    const machineBoxes = machines.map((machine) => {
      const box = { x, y, width: fixed(machine) || share, height };
      x += box.width + gap;
      return machineBoxOf(machine, box, y + height + 10, area);
    });
    y += height + trunk;
    return machineBoxes;
  });
}
