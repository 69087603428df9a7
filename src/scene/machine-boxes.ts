/** Lays out the machine boxes, in rows that fill the view at a camera scale of 1. */
import type { MachineView } from '../worker/protocol.ts';
import type { MachineDetail } from './frame.ts';
import type { Box, Point } from './geometry.ts';

export interface MachineBox {
  readonly machine: MachineView;
  readonly box: Box;
  readonly detail: MachineDetail;
  /** Where its cable leaves the box, and the y of the trunk that it joins. */
  readonly port: Point;
  readonly trunkY: number;
  /** Where trunks at different heights are joined. */
  readonly riserX: number;
}

const GAP = 16;
/** Room under a row for the trunk cable. */
export const TRUNK = 26;
const LAPTOP_WIDTH = 124;
/** Room for a control plane's four components with their whole names. */
const CONTROL_PLANE_WIDTH = 294;
/** Boxes that would be narrower than this are placed in several rows. */
const ROW_LEAST = 220;
/** The minimum width of a worker's box, which fits a large capsule. */
const WORKER_LEAST = 186;
const LEAST = { width: 92, height: 46 };

/** With more nodes than this, the workers' boxes are small. */
const MANY_NODES = 12;
/** A view narrower than this has two rows of machines. */
export const NARROW = 700;

type Placed = Omit<MachineBox, 'riserX'>;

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

export function placeMachines(machines: readonly MachineView[], area: Box): MachineBox[] {
  const nodes = machines.filter((machine) => machine.role !== 'workstation');
  const isMany = nodes.length > MANY_NODES && area.width >= NARROW;
  const riserX = isMany ? area.x + asideOf(area) + GAP / 2 : area.x / 2;
  return place(machines, area).map((machineBox) => ({ ...machineBox, riserX }));
}

function place(machines: readonly MachineView[], area: Box): Placed[] {
  const laptops = machines.filter((machine) => machine.role === 'workstation');
  const nodes = machines.filter((machine) => machine.role !== 'workstation');
  if (area.width >= NARROW || nodes.length > MANY_NODES) return placeWide(laptops, nodes, area);
  const isFlat = area.height < FLAT && nodes.length <= 4;
  return (isFlat ? placeFlat : placeTall)(laptops, nodes, area);
}

function placeWide(laptops: MachineView[], nodes: MachineView[], area: Box): Placed[] {
  const workers = nodes.filter((machine) => machine.role === 'worker');
  const controlPlanes = nodes.filter((machine) => machine.role !== 'worker');
  if (nodes.length > MANY_NODES && controlPlanes.length > 0)
    return placeMany(laptops, controlPlanes, workers, area);
  const aside = laptops.length > 0 ? LAPTOP_WIDTH + GAP : 0;
  const field = { ...area, x: area.x + aside, width: area.width - aside };
  const machineBoxes = inOneRow(controlPlanes, workers, field) ?? grid(nodes, field);
  const floor = machineBoxes[0] ?? { trunkY: area.y + area.height - 8 };
  const height = 132;
  laptops.forEach((machine, index) => {
    const y = floor.trunkY - TRUNK + 8 - height - index * (height + GAP);
    const box = { x: area.x, y: Math.max(area.y, y), width: LAPTOP_WIDTH, height };
    machineBoxes.push(machineBoxOf(machine, box, floor.trunkY));
  });
  return machineBoxes;
}

/** Places a few machines side by side. Workers get the wider boxes. */
function inOneRow(
  controlPlanes: MachineView[],
  workers: MachineView[],
  area: Box,
): Placed[] | undefined {
  const count = controlPlanes.length + workers.length;
  const each = (area.width - GAP * (count - 1)) / count;
  // Three machines stay in one row, where no line has to cross one of them.
  const least = count <= 3 ? 160 : ROW_LEAST;
  if (controlPlanes.length === 0 || workers.length === 0 || each < least) return;
  const spare = each * count - WORKER_LEAST * workers.length;
  const whole = Math.min(CONTROL_PLANE_WIDTH, spare / controlPlanes.length);
  const narrow = Math.max(whole, each * 0.7, 150);
  const aside = controlPlanes.length * (narrow + GAP);
  const rest = { ...area, x: area.x + aside, width: area.width - aside };
  return [
    ...grid(controlPlanes, { ...area, width: aside - GAP }, controlPlanes.length),
    ...grid(workers, rest, workers.length),
  ];
}

/** Places many workers in a grid. The laptop and the control planes get their own column. */
function placeMany(
  laptops: MachineView[],
  controlPlanes: MachineView[],
  workers: MachineView[],
  area: Box,
): Placed[] {
  const aside = asideOf(area);
  const laptopHeight = laptops.length > 0 ? 122 : 0;
  const upper = { ...area, width: aside, height: area.height - laptopHeight };
  const field = { ...area, x: area.x + aside + GAP, width: area.width - aside - GAP };
  const machineBoxes = [...grid(controlPlanes, upper, 1), ...grid(workers, field)];
  const trunkY = area.y + area.height - TRUNK + 18;
  for (const machine of laptops) {
    const height = laptopHeight - TRUNK;
    const box = { x: area.x, y: area.y + area.height - TRUNK - height, width: aside, height };
    machineBoxes.push(machineBoxOf(machine, box, trunkY));
  }
  return machineBoxes;
}

/** A narrow view shorter than this, such as a landscape phone, has one row of machines. */
const FLAT = 180;

/** Gives workers the full height, with the other machines in a column to their left. */
function placeFlat(laptops: MachineView[], nodes: MachineView[], area: Box): Placed[] {
  const others = nodes.filter(({ role }) => role === 'control-plane');
  const workers = nodes.filter(({ role }) => role !== 'control-plane');
  const [gap, sill] = [8, 12];
  const aside = workers.length === 0 ? area.width : 100;
  const width = (area.width - aside - gap * workers.length) / Math.max(1, workers.length);
  const [height, trunkY] = [area.height - TRUNK, area.y + area.height - 8];
  const column = [...others, ...laptops];
  const each = (height - gap * (column.length - 1)) / Math.max(1, column.length);
  return [
    ...workers.map((machine, index): Placed => {
      const x = area.x + aside + gap + index * (width + gap);
      return { ...machineBoxOf(machine, { x, y: area.y, width, height }, trunkY), detail: 'full' };
    }),
    ...column.map((machine, index) => {
      // The cables of upper machines pass to the left of the lower ones.
      const shift = index * sill;
      const [x, y] = [area.x + shift, area.y + index * (each + gap)];
      const machineBox = machineBoxOf(
        machine,
        { x, y, width: aside - shift, height: each },
        trunkY,
      );
      return { ...machineBox, port: { x: x + sill / 2, y: y + each } };
    }),
  ];
}

/** The height of the laptop's and the control plane's boxes in a narrow view. */
const LOW = 46;

/** Places machines in a narrow view: workers on top in two columns, the rest below. */
function placeTall(laptops: MachineView[], nodes: MachineView[], area: Box): Placed[] {
  const controlPlanes = nodes.filter((machine) => machine.role === 'control-plane');
  const workers = nodes.filter((machine) => machine.role !== 'control-plane');
  const low = workers.length > 0 ? LOW + TRUNK : area.height;
  const upper = { ...area, height: area.height - low };
  const y = area.y + upper.height;
  const aside = laptops.length > 0 ? 84 : 0;
  const lower = { x: area.x + aside, y, width: area.width - aside, height: low };
  const machineBoxes = [
    ...grid(workers, upper, Math.min(2, workers.length)),
    ...grid(controlPlanes, lower, controlPlanes.length),
  ];
  for (const machine of laptops) {
    const height = Math.min(120, low - TRUNK);
    const box = { x: area.x, y: y + low - TRUNK - height, width: 76, height };
    machineBoxes.push(machineBoxOf(machine, box, y + low - 8));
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
