/** Composes a cluster that has nodes. It is drawn like a world's only cluster, in less space. */
import type { MachineView } from '../../worker/protocol.ts';
import { EDGE } from '../arrangement.ts';
import { compose } from '../compose.ts';
import type { Overlay, Viewport, ViewState } from '../frame.ts';
import type { Box } from '../geometry.ts';
import { type MachineBox, machineBoxOf, plateWidth } from '../machine-boxes.ts';
import { CABLE, type ClusterPart, PADDING, RISER_X } from './cluster-part.ts';
import type { ClusterModel } from './split.ts';

const GAP = 12;
/** The least heights of a machine box: with its components, and with only one row of Pods. */
const MACHINE_HEIGHT = { roomy: 124, tight: 76 };
/** The heights of two rows of owners and of one, with the gap for their lines. */
const OWNERS_HEIGHT = { roomy: 98, tight: 50 };
/** The least width of a worker that shows its Pods with their names. */
const WORKER_LEAST = 120;
/** The limits of a control plane's width. It shows its components from the least on. */
const CONTROL_PLANE = { least: 150, most: 294, share: 0.44 };

const AROUND = PADDING.top + PADDING.bottom;
/** The least sizes of a member's outline, with and without its control plane's components. */
export const MEMBER_SIZES = {
  roomy: { width: 354, height: AROUND + OWNERS_HEIGHT.roomy + MACHINE_HEIGHT.roomy },
  tight: { width: 240, height: AROUND + OWNERS_HEIGHT.tight + MACHINE_HEIGHT.tight },
};

/** Composes a cluster in `room`. Its outline is taller than that while its owner area is expanded. */
export function composeMember(
  cluster: ClusterModel,
  room: Box,
  viewport: Viewport,
  viewState: ViewState,
): ClusterPart {
  const overlay: Overlay = {
    ...viewState.overlay,
    placeMachines: (machines, area, isTight) =>
      placeInRow(machines, { ...area, height: area.height - PADDING.bottom }, isTight),
    isOnlyLayout: true,
    share: viewState.overlay?.share ?? ((_, { ownerArea }) => ({ ownerArea, finish: (it) => it })),
  };
  const { messages } = viewState;
  const frame = compose(
    cluster.model,
    {
      ...viewport,
      width: room.width + 2 * (EDGE.side - PADDING.side),
      height: room.height + EDGE.top - PADDING.top,
      origin: { x: room.x + PADDING.side, y: room.y + PADDING.top },
    },
    {
      ...viewState,
      overlay,
      messages: { ...messages, first: () => [] },
    },
  );
  const machineBoxes = frame.machines.map(({ machine, box }) => cabled(machine, box));
  const { y: top, height } = machineBoxes[0]?.box ?? room;
  const notes = frame.notes.map((note) => ({ ...note, key: `${note.key}/${cluster.name}` }));
  const isVacant = ![...frame.places.values()].some(({ y }) => y < top);
  return {
    ...cluster,
    outline: {
      ...room,
      height: top + height + PADDING.bottom - room.y,
    },
    glyphs: { ...frame, notes },
    machineBoxes,
    vacancy: isVacant ? { ...room, height: top - room.y } : undefined,
  };
}

/** Places the control planes, then the workers, which share the rest of the width. */
function placeInRow(
  machines: readonly MachineView[],
  area: Box,
  mustBeTight: boolean,
): MachineBox[] {
  const workers = machines.filter(({ role }) => role === 'worker').length;
  const others = machines.length - workers;
  const free = area.width - GAP * (machines.length - 1);
  const { least, most, share } = CONTROL_PLANE;
  const names = machines.filter(({ role }) => role !== 'worker').map(plateWidth);
  const tight = Math.min(Math.max(...names), (free * 0.36) / others);
  const isTight = mustBeTight || free < least * others + (WORKER_LEAST + 40) * workers;
  const narrow =
    workers === 0
      ? free / others
      : isTight
        ? tight
        : Math.max(least, Math.min(most, (free * share) / others));
  let { x } = area;
  return machines.map((machine) => {
    const width = machine.role === 'worker' ? (free - narrow * others) / workers : narrow;
    const box = { ...area, x, width };
    x += width + GAP;
    return cabled(machine, box);
  });
}

function cabled(machine: MachineView, box: Box): MachineBox {
  const detail = machine.role === 'worker' || box.width >= CONTROL_PLANE.least ? 'full' : 'mini';
  return { ...machineBoxOf(machine, box, box.y + box.height + CABLE), detail, riserX: RISER_X };
}
