/** Lays out the machines of a fleet. The machine that runs the hollow nodes gets the most room. */
import type { MachineView } from '../../worker/protocol.ts';
import type { Box } from '../geometry.ts';
import { type MachineBox, machineBoxOf, TRUNK } from '../machine-boxes.ts';

const GAP = 16;
/** Below this width, the real machines are in a row under the zones instead of beside them. */
const MIN_WIDE = 600;
/** The smallest box that shows a machine's name. */
const SMALL = { width: 92, height: 46 };
const MIN_HOST_HEIGHT = 170;
/** In a lower area, the real machines have no room for details, so they give their width away. */
const MIN_DETAILED_HEIGHT = 252;
const NARROW_COLUMN = 104;

export function placeFleetMachines(machines: readonly MachineView[], area: Box): MachineBox[] {
  const ofRole = (...roles: MachineView['role'][]) =>
    roles.flatMap((role) => machines.filter((machine) => machine.role === role));
  const hosts = ofRole('hollow-host');
  if (area.width < MIN_WIDE) {
    const height = Math.max(MIN_HOST_HEIGHT + TRUNK, area.height - SMALL.height - TRUNK);
    const below = { ...area, y: area.y + height, height: SMALL.height + TRUNK };
    return [
      ...column(hosts, { ...area, height }),
      ...row(ofRole('workstation', 'control-plane', 'worker'), below),
    ].map((each) => ({ ...each, riserX: area.x / 2 }));
  }
  const height = Math.max(MIN_HOST_HEIGHT + TRUNK, area.height);
  const widthOf = (share: number): number =>
    height < MIN_DETAILED_HEIGHT ? NARROW_COLUMN : Math.min(294, area.width * share);
  const first = { ...area, height, width: widthOf(0.21) };
  const x = first.x + first.width + GAP;
  const second = { ...first, x, width: widthOf(0.155) };
  const left = second.x + second.width + GAP;
  const laptopHeight = Math.min(104, height * 0.38);
  const upper = { ...first, height: height - laptopHeight };
  return [
    ...column(ofRole('workstation'), { ...first, y: area.y + upper.height, height: laptopHeight }),
    ...column(ofRole('control-plane'), upper),
    ...column(ofRole('worker'), second),
    ...column(hosts, { ...first, x: left, width: area.x + area.width - left }),
  ].map((each) => ({ ...each, riserX: x - GAP / 2 }));
}

/** Places a machine in an area, whose bottom is left for the trunk cable. */
const placeIn = (machine: MachineView, area: Box) =>
  machineBoxOf(
    machine,
    { ...area, height: area.height - TRUNK },
    Math.round(area.y + area.height - 8),
  );

function column(machines: readonly MachineView[], area: Box) {
  const height = area.height / machines.length;
  return machines.map((each, index) =>
    placeIn(each, { ...area, y: area.y + index * height, height }),
  );
}

/** Places machines side by side. The first, which is the laptop, takes what the others leave. */
function row(machines: readonly MachineView[], area: Box) {
  const gap = 4;
  const step = Math.max(SMALL.width + gap, (area.width + gap) / machines.length);
  const first = Math.max(60, area.width - step * (machines.length - 1));
  return machines.map((each, index) => {
    const x = index === 0 ? area.x : area.x + first + gap + (index - 1) * step;
    return placeIn(each, { ...area, x, width: index === 0 ? first : step - gap });
  });
}
