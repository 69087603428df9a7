/** Lays out the machine boxes, which get their widths from their contents. */
import type { MachineView } from '../worker/protocol.ts';
import type { MachineDetail } from './frame.ts';
import type { Box, Point } from './geometry.ts';
import { textWidth } from './text.ts';

export interface MachineBox {
  readonly machine: MachineView;
  readonly box: Box;
  readonly detail: MachineDetail;
  /** Where its cable leaves the box, and the y of the trunk that it joins. */
  readonly port: Point;
  readonly trunkY: number;
  /** Where trunks at different heights are joined. */
  readonly riserX: number;
  /** The height of its name plate, with the row of daemons if it has one. Its contents decide that. */
  readonly footer?: number;
}

const GAP = 16;
/** Room under a row for the trunk cable. */
export const TRUNK = 26;
const LAPTOP_WIDTH = 124;
const SMALL_LAPTOP = { width: 58, height: 42 };
/** The room beside the laptop's name to say that it is outside the cluster. */
const OUTSIDE_WIDTH = { short: 52, whole: 120 };
/** Room for a control plane's four components: with whole names, with short ones, and in one row. */
export const CONTROL_PLANE_WIDTH = { whole: 294, column: 160, row: 256 };
/** The least width of a node while the machinery stands beside it. */
const ROOMY_NODE = { whole: 170, column: 130 };
/** The height of a bar with one row, and with a row of components above its name. */
const BAR = { thin: 24, strip: 46 };
/** The zoom buttons are in the bottom right corner. */
export const ZOOM_BUTTONS = { width: 52, height: 26 };
const LEAST = { width: 92, height: 46 };

/** With more nodes than this, the workers' boxes are small. */
export const MANY_NODES = 12;

export type Placed = Omit<MachineBox, 'riserX'>;

const asideOf = (area: Box): number => Math.min(286, area.width * 0.3);

const ROLES = ['workstation', 'load-balancer', 'control-plane', 'worker'];

/** Sorts machines: the workstation, then control planes, then workers in natural name order. */
export function sortMachines(machines: Iterable<MachineView>): MachineView[] {
  return [...machines].sort(
    (a, b) => ROLES.indexOf(a.role) - ROLES.indexOf(b.role) || byName(a.name, b.name),
  );
}

function byName(a: string, b: string): number {
  const [x, y] = [a.match(/^(.*?)(\d*)$/), b.match(/^(.*?)(\d*)$/)];
  const stem = (x?.[1] ?? '') < (y?.[1] ?? '') ? -1 : (x?.[1] ?? '') > (y?.[1] ?? '') ? 1 : 0;
  return stem || Number(x?.[2] || 0) - Number(y?.[2] || 0);
}

/**
 * Where the machines without the user's Pods go: beside the nodes at full size, or narrower;
 * below them in a strip, or in a thin one. With `busy-only`, empty workers join the thin strip.
 */
export type Machinery = 'whole' | 'column' | 'strip' | 'thin' | 'busy-only';

/** Places the nodes in zones. Without `leastWidthOf`, they get small boxes, which always fit. */
export type NodeLayout = (
  nodes: readonly MachineView[],
  area: Box,
  options: {
    readonly rows: number;
    readonly trunkY: number;
    readonly leastWidthOf: ((machine: MachineView, height: number) => number) | undefined;
  },
) => { readonly placed: Placed[]; readonly outlines: ReadonlyMap<string, Box> } | undefined;

export interface PlacedMachines {
  readonly machineBoxes: MachineBox[];
  readonly lane?: Box | undefined;
  readonly zones?: ReadonlyMap<string, Box> | undefined;
}

export interface Needs {
  readonly placeNodes?: NodeLayout | undefined;
  /** Whether `placeNodes` may ignore the nodes' contents. */
  readonly isSmall?: boolean;
  /** Returns the width that a machine's contents need at a height, or 0 if it has none. */
  widthOf(machine: MachineView, height: number, hasComponents: boolean): number;
  hasPods(machine: MachineView): boolean;
  /** Returns the width of the lane for unscheduled Pods, or 0 if there is none. */
  laneWidth(height: number): number;
}

export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Returns the width of a name plate: the name, and a status unless the machine is healthy. */
export function plateWidth(machine: MachineView): number {
  const { name, isOn, isCableCut, nodeStatus = 'Ready', pool } = machine;
  if (pool?.phase === 'Creating') return textWidth(name) + 16 + 62;
  return textWidth(name) + 16 + (isOn && !isCableCut && nodeStatus === 'Ready' ? 0 : 78);
}

/** Divides a width as evenly as the least widths allow. Returns undefined if they exceed it. */
export function shareWidth(least: readonly number[], width: number): number[] | undefined {
  if (sum(least) > width) return undefined;
  let [rest, count] = [width, least.length];
  for (const each of least.toSorted((a, b) => b - a)) {
    if (count > 1 && each > rest / count) [rest, count] = [rest - each, count - 1];
  }
  return least.map((each) => Math.max(each, rest / count));
}

/** Places the machines, with the nodes in `rows` rows. Returns undefined if their contents do not fit. */
export function placeMachines(
  machines: readonly MachineView[],
  area: Box,
  machinery: Machinery,
  rows: number,
  needs: Needs,
): PlacedMachines | undefined {
  const isBeside = machinery === 'whole' || machinery === 'column';
  const hasComponents = isBeside || machinery === 'strip';
  const gap = machinery === 'whole' ? 14 : hasComponents ? 10 : 6;
  const bar = machinery === 'strip' ? BAR.strip : BAR.thin;
  const floor = area.y + area.height - (isBeside ? TRUNK : bar + 13);
  const trunkY = floor + (isBeside ? 16 : 6);
  const height = (floor - area.y + GAP) / rows - GAP;
  const hasWorkers = machines.some(({ role }) => role === 'worker');
  const isNode = (machine: MachineView): boolean =>
    (machine.role === 'worker'
      ? machinery !== 'busy-only'
      : machine.role === 'control-plane' && !hasWorkers) ||
    (machinery === 'whole' ? needs.hasPods(machine) : needs.widthOf(machine, height, false) > 0);
  const nodes = machines.filter((each) => (needs.placeNodes ? each.zone : isNode(each)));
  const idle = machines.filter((each) => !nodes.includes(each));
  const { placeNodes } = needs;
  if (placeNodes ? machinery === 'busy-only' : height < LEAST.height || nodes.length < rows)
    return undefined;
  const side = { ...area, height: floor - area.y };
  const placed = !isBeside
    ? placeStrip(idle, { ...area, y: floor + 11, height: bar }, trunkY)
    : (machinery === 'whole' ? placeWhole : placeColumn)(idle, side, trunkY);
  if (placed === undefined) return undefined;
  const start = Math.max(
    area.x,
    ...placed.map(({ box }) => (isBeside ? box.x + box.width + gap : 0)),
  );
  const laneWidth = needs.laneWidth(side.height);
  const left = start + (laneWidth > 0 ? laneWidth + gap + 4 : 0);
  const leastWidthOf = (machine: MachineView, room: number): number =>
    Math.max(
      needs.widthOf(machine, room, hasComponents),
      plateWidth(machine),
      isBeside ? ROOMY_NODE[machinery] : 0,
    );
  const finish = (zones?: PlacedMachines['zones']): PlacedMachines => ({
    machineBoxes: placed.map((each) => ({ ...each, riserX: left - gap / 2 })),
    lane: laneWidth > 0 ? { ...side, x: start, width: laneWidth } : undefined,
    zones,
  });
  if (placeNodes) {
    const field = { ...side, x: left, width: area.x + area.width - left };
    const options = { rows, trunkY, leastWidthOf: needs.isSmall ? undefined : leastWidthOf };
    const zoned = placeNodes(nodes, field, options);
    // Small boxes may need more height than there is. The strip then moves down.
    const [zone] = zoned?.outlines.values() ?? [];
    const excess = (zone?.height ?? 0) - field.height;
    if (excess > 0.5)
      return placeMachines(
        machines,
        { ...area, height: area.height + excess },
        machinery,
        rows,
        needs,
      );
    placed.push(...(zoned?.placed ?? []));
    return zoned && finish(zoned.outlines);
  }
  for (let row = 0; row < rows; row += 1) {
    const members = nodes.slice(
      Math.ceil((row * nodes.length) / rows),
      Math.ceil(((row + 1) * nodes.length) / rows),
    );
    const least = members.map((each) => leastWidthOf(each, height));
    const widths = shareWidth(least, area.x + area.width - left - gap * (members.length - 1));
    if (widths === undefined) return undefined;
    const y = area.y + row * (height + GAP);
    members.forEach((machine, index) => {
      const box = {
        x: left + sum(widths.slice(0, index)) + gap * index,
        y,
        width: widths[index] as number,
        height,
      };
      placed.push({
        ...machineBoxOf(machine, box, row < rows - 1 ? y + height + 8 : trunkY),
        detail: 'full',
      });
    });
  }
  return finish();
}

function placeWhole(machines: readonly MachineView[], area: Box, trunkY: number): Placed[] {
  let { x } = area;
  return machines.map((machine) => {
    const isPlane = machine.role === 'control-plane';
    const width = isPlane ? CONTROL_PLANE_WIDTH.whole : LAPTOP_WIDTH;
    const height = isPlane ? area.height : Math.min(132, area.height);
    const box = { x, y: area.y + area.height - height, width, height };
    x += width + 14;
    return { ...machineBoxOf(machine, box, trunkY), detail: 'full' };
  });
}

/** Places a small laptop beside a narrow control plane. */
function placeColumn(
  machines: readonly MachineView[],
  area: Box,
  trunkY: number,
): Placed[] | undefined {
  const [laptop, plane, ...others] = machines;
  if (laptop === undefined || plane === undefined || others.length > 0 || area.height < 116)
    return undefined;
  const width = Math.max(CONTROL_PLANE_WIDTH.column, plateWidth(plane));
  const small = { ...SMALL_LAPTOP, x: area.x, y: area.y + area.height - SMALL_LAPTOP.height };
  const box = { ...area, x: area.x + small.width + GAP, width };
  return [
    { ...machineBoxOf(laptop, small, trunkY), detail: 'mini' },
    { ...machineBoxOf(plane, box, trunkY), detail: 'full' },
  ];
}

/** Places machines as bars below the trunk. Control planes take the spare width for their components. */
function placeStrip(
  machines: readonly MachineView[],
  area: Box,
  trunkY: number,
): Placed[] | undefined {
  const gap = 6;
  const planes = machines.filter(({ role }) => role === 'control-plane');
  const leastOf = (machine: MachineView): number =>
    Math.max(
      plateWidth(machine),
      planes.includes(machine) && area.height > BAR.thin ? CONTROL_PLANE_WIDTH.row : 0,
    );
  const spare =
    area.width - ZOOM_BUTTONS.width + gap - sum(machines.map((each) => leastOf(each) + gap));
  if (spare < 0) return undefined;
  const caption = Math.min(spare, OUTSIDE_WIDTH[spare > 440 ? 'whole' : 'short']);
  const extraOf = (machine: MachineView): number => {
    if (machine.role === 'workstation') return caption;
    return planes.includes(machine) ? Math.min(440, (spare - caption) / planes.length) : 0;
  };
  let { x } = area;
  return machines.map((machine) => {
    const width = leastOf(machine) + extraOf(machine);
    const box = { ...area, x, width };
    x += width + gap;
    return { machine, box, detail: 'bar', port: { x: box.x + 36, y: box.y }, trunkY };
  });
}

/** Places any number of machines in a grid, whatever their contents. It may exceed the area. */
export function placeInGrid(machines: readonly MachineView[], area: Box): MachineBox[] {
  const laptops = machines.filter(({ role }) => role === 'workstation');
  const workers = machines.filter(({ role }) => role === 'worker');
  const others = machines.filter(({ role }) => role !== 'worker' && role !== 'workstation');
  const riserX = area.x + asideOf(area) + GAP / 2;
  return placeMany(laptops, others, workers, area).map((each) => ({ ...each, riserX }));
}

/** Places many workers in a grid. The laptop and the control planes get their own column. */
function placeMany(
  laptops: MachineView[],
  controlPlanes: MachineView[],
  workers: MachineView[],
  area: Box,
): Placed[] {
  const aside = asideOf(area);
  const laptopHeight = laptops.length > 0 ? (area.height > 270 ? 122 : 60) : 0;
  const upper = { ...area, width: aside, height: area.height - laptopHeight };
  const field = {
    ...area,
    x: area.x + aside + GAP,
    width: area.width - aside - GAP,
    height: area.height - 12,
  };
  const planes = grid(controlPlanes, upper, 1);
  const machineBoxes = [...planes, ...grid(workers, field)];
  // In a low area, the control planes exceed their share.
  const y = Math.max(area.y + upper.height, ...planes.map(({ trunkY }) => trunkY + 8));
  for (const machine of laptops) {
    const box = { x: area.x, y, width: aside, height: laptopHeight - TRUNK };
    machineBoxes.push(machineBoxOf(machine, box, y + box.height + 18));
  }
  return machineBoxes;
}

/** Places machines in the grid that maximizes the shorter side of a box. */
function grid(machines: readonly MachineView[], area: Box, columns?: number): Placed[] {
  if (machines.length === 0) return [];
  const across = columns ?? bestColumns(machines.length, area);
  const rows = Math.ceil(machines.length / across);
  const gap = machines.length > MANY_NODES ? 8 : GAP;
  const trunk = machines.length > MANY_NODES ? 14 : TRUNK;
  const width = Math.max(LEAST.width, (area.width - gap * (across - 1)) / across);
  const height = Math.max(LEAST.height, area.height / rows - trunk);
  return machines.map((machine, index) => {
    const x = area.x + (index % across) * (width + gap);
    const y = area.y + Math.floor(index / across) * (height + trunk);
    return machineBoxOf(machine, { x, y, width, height }, y + height + trunk - 8);
  });
}

function bestColumns(count: number, area: Box): number {
  let best = { columns: Math.ceil(Math.sqrt(count * 2)), score: 0 };
  for (let columns = 1; columns <= count; columns += 1) {
    const rows = Math.ceil(count / columns);
    const width = area.width / columns - (count > MANY_NODES ? 8 : GAP);
    const height = area.height / rows - (count > MANY_NODES ? 14 : TRUNK);
    // Penalize boxes below the minimum size, so that any overflow is even.
    const fits = width >= LEAST.width && height >= LEAST.height ? 1 : 0.5;
    const score = fits * (Math.min(width / 1.5, height) - (columns * rows - count) * 0.1);
    if (score > best.score) best = { columns, score };
  }
  return best.columns;
}

export function machineBoxOf(machine: MachineView, box: Box, trunkY: number): Placed {
  const detail = detailOf(machine, box);
  const port = { x: box.x + Math.min(24, box.width / 4), y: box.y + box.height };
  return { machine, box, detail, port, trunkY };
}

function detailOf(machine: MachineView, box: Box): MachineDetail {
  if (machine.role === 'workstation') return 'full';
  if (box.width < 92 || box.height < 46) return 'speck';
  return box.width < 150 || box.height < 100 ? 'mini' : 'full';
}
