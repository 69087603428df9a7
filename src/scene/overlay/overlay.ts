/**
 * The overlay for cluster setup and health: bare machines, kubeadm, NotReady causes, Raft and
 * Docker's containers. It shares the owner area with the user's objects, and adds figures to a frame.
 */
import type { MachineView } from '../../worker/protocol.ts';
import {
  type ViewState,
  componentKey,
  type ComponentGlyph,
  type Figure,
  type Frame,
  type MachineGlyph,
  type Overlay,
  type OwnerAreaBounds,
} from '../frame.ts';
import { type Box, overlaps } from '../geometry.ts';
import type { SceneModel } from '../model.ts';
import { raftBoardFigures, leaderDot } from './raft-board.ts';
import { inventoryShapes, isBare } from './inventory.ts';
import { type Quorum, quorumOf, quorumStatus } from './quorum.ts';
import { kubeadmFigures } from './kubeadm-steps.ts';
import { placeInRows } from './rows.ts';
import { fitText, text } from './shapes.ts';
import type { OverlayMessages } from './messages.ts';
import { containersHeight, containerShapes } from './standalone-containers.ts';
import { memberShapes, tagShapes } from './status.ts';

/** Creates the overlay with the texts of one language. */
export const createOverlay = (messages: OverlayMessages): Overlay => ({
  placeMachines: placeInRows,
  heightIn: containersHeight,
  hasFigures: (model, isEmpty, viewState) =>
    (quorumOf([...model.machines.values()]) ?? runnerOf(model, isEmpty, viewState)) !== undefined,
  share(model, rooms, viewState) {
    const quorum = quorumOf([...model.machines.values()]);
    const runner = runnerOf(model, rooms.isEmpty, viewState);
    const isAsked =
      !viewState.selected?.includes('/step/') &&
      model.machines.get(machineIn(viewState.selected))?.raft !== undefined;
    const { rail, board, ownerArea } = divide(
      rooms,
      runner !== undefined,
      quorum !== undefined,
      isAsked,
    );
    const figures = (): Figure[] => [
      ...(rail && runner?.kubeadm
        ? kubeadmFigures(runner.name, runner.kubeadm, rail, viewState, messages)
        : []),
      ...(board && quorum ? raftBoardFigures(quorum, board, messages) : []),
      ...rooms.machineBoxes.flatMap((each) => {
        const shapes = containerShapes(each, messages);
        return shapes.length === 0 ? [] : { key: `containers/${each.machine.name}`, shapes };
      }),
    ];
    return { ownerArea, finish: (frame) => finish(frame, figures(), quorum, messages) };
  },
});

const machineIn = (key = ''): string => key.split('/')[1] ?? '';

/** Whether kubeadm is running, or has ended without a Ready Node and nothing was typed since. */
function hasRecentRun({ kubeadm: run }: MachineView, { ticks, now }: SceneModel): boolean {
  if (run === undefined) return false;
  if (run.state === 'running') return true;
  if (run.state === 'done' && (run.isSettled || !/init|join/.test(run.command))) return false;
  return !ticks.some(({ kind, at }) => kind === 'input' && at > run.changedAt && at <= now);
}

/**
 * Returns the machine whose kubeadm run is shown. While the owner area is empty, a run stays until
 * its Node is Ready.
 */
function runnerOf(
  model: SceneModel,
  isEmpty: boolean,
  { selected }: ViewState,
): MachineView | undefined {
  const all = [...model.machines.values()]
    .filter(({ kubeadm }) => kubeadm !== undefined)
    .sort((a, b) => (b.kubeadm?.changedAt ?? 0) - (a.kubeadm?.changedAt ?? 0));
  const kept = isEmpty ? all.filter(({ kubeadm }) => /init|join/.test(kubeadm?.command ?? '')) : [];
  return (
    all.find(({ kubeadm }) => kubeadm?.state === 'running') ??
    kept.find(({ name }) => selected?.startsWith('machine/') && name === machineIn(selected)) ??
    all.find((each) => hasRecentRun(each, model)) ??
    kept.find(({ kubeadm, nodeStatus }) => !kubeadm?.isSettled && nodeStatus !== 'Ready')
  );
}

/** How the space above the machines is divided. `ownerArea` is left for the user's objects. */
interface Division {
  readonly rail?: Box;
  readonly board?: Box;
  readonly ownerArea?: Box;
}

/** The minimum usable width beside the workers. */
const MIN_SIDE_WIDTH = 340;

/**
 * Divides the space.
 * @param isAsked whether an etcd member is selected; its board then has priority.
 */
function divide(
  rooms: OwnerAreaBounds,
  hasRail: boolean,
  hasBoard: boolean,
  isAsked: boolean,
): Division {
  const { ownerArea, workers, machineBoxes, isEmpty } = rooms;
  if (!hasRail && !hasBoard) return { ownerArea };
  const { y } = ownerArea;
  const down = (x: number, width: number): Box => {
    const below = machineBoxes.filter(({ box }) => box.x < x + width && box.x + box.width > x);
    // Leave room for the status tags on top of the machine boxes.
    return { x, y, width, height: Math.min(...below.map(({ box }) => box.y)) - 14 - y };
  };
  const whole = down(ownerArea.x, ownerArea.width);
  if (workers.x - ownerArea.x < MIN_SIDE_WIDTH) {
    if (hasRail && !isAsked) return { rail: whole };
    return isEmpty || isAsked ? { board: whole } : { ownerArea };
  }
  const side = down(ownerArea.x, workers.x - ownerArea.x - 24);
  if (!hasRail) return { board: side, ownerArea: workers };
  if (!isEmpty) return { rail: side, ownerArea: workers };
  return hasBoard ? { board: side, rail: down(workers.x, workers.width) } : { rail: whole };
}

function finish(
  frame: Frame,
  above: readonly Figure[],
  quorum: Quorum | undefined,
  messages: OverlayMessages,
): Frame {
  const isBalanced = frame.machines.some(({ machine }) => machine.role === 'load-balancer');
  const machines = frame.machines.map((glyph): MachineGlyph => {
    const { inventory, name, nodeName } = glyph.machine;
    const called = nodeName ?? inventory?.hostname ?? name;
    const facts = called === name ? glyph.facts : [`(${called})`, ...glyph.facts];
    return { ...glyph, facts, isPlain: isBalanced && glyph.detail !== 'bar' };
  });
  const figures = [...above];
  /** The machine boxes whose contents the overlay draws itself. */
  const filled: Box[] = [];
  for (const glyph of machines) {
    const { machine, box, detail } = glyph;
    const member = quorum?.members.find(({ name }) => name === machine.name);
    const inside = isBare(machine)
      ? inventoryShapes(glyph, messages)
      : member && detail === 'mini'
        ? memberShapes(glyph, member, messages)
        : [];
    if (inside.length > 0) filled.push(box);
    // With many nodes there is no room for tags between the boxes.
    const hasTag =
      detail === 'full' || (detail !== 'bar' && (isBalanced || machine.inventory !== undefined));
    const shapes = [...inside, ...(hasTag ? tagShapes(glyph, messages) : [])];
    if (shapes.length > 0) figures.push({ key: `state/${machine.name}`, shapes });
  }
  const isFree = (box: Box) => !filled.some((other) => overlaps(box, other));
  const components = [
    ...frame.components.filter(({ box }) => isFree(box)),
    ...machines.flatMap(balancerOf),
    ...machines.flatMap((glyph) => (glyph.detail === 'mini' ? borgProgramsOf(glyph, frame) : [])),
  ];
  if (quorum !== undefined) {
    figures.push(leaders(quorum, frame));
    if (!above.some(({ key }) => key === 'quorum'))
      figures.push(...quorumSummary(quorum, frame, messages));
  }
  const places = new Map(frame.places);
  for (const { key, box } of [...components, ...figures]) if (box) places.set(key, box);
  return { ...frame, machines, components, figures, places, dots: frame.dots.filter(isFree) };
}

/** Returns the glyph of a load balancer's only program, if its box has room. */
function balancerOf({ machine, box }: MachineGlyph): ComponentGlyph[] {
  if (machine.role !== 'load-balancer' || box.height < 48) return [];
  return machine.components.map((component) => ({
    key: componentKey(machine.name, component.name),
    box: { x: box.x + 8, y: box.y + 23, width: box.width - 16, height: 22 },
    shape: 'plain',
    label: component.name,
    component,
  }));
}

/**
 * Returns the glyphs of a machine's Borg program and of the kubelet beside it, if its box is too
 * short for the footer. The Borgmaster is on top of its box, which the control plane fills.
 */
function borgProgramsOf({ machine, box }: MachineGlyph, { places }: Frame): ComponentGlyph[] {
  const borg = machine.components.find(({ name }) => name.startsWith('borg'));
  if (borg === undefined || places.has(componentKey(machine.name, borg.name))) return [];
  const isMaster = borg.name === 'borgmaster';
  const shown = [...machine.components.filter(({ name }) => name === 'kubelet' && !isMaster), borg];
  const width = isMaster ? 84 : Math.min(72, (box.width - 12) / 2);
  const x = box.x + (box.width - shown.length * (width + 4) + 4) / 2;
  const y = isMaster ? box.y - 16 : box.y + Math.max(22, box.height - 54);
  return shown.map((component, index) => ({
    key: componentKey(machine.name, component.name),
    box: { x: x + index * (width + 4), y, width, height: 20 },
    shape: 'plain',
    label: component.name,
    component,
  }));
}

/** Returns the dots that mark the leading etcd member, scheduler and controller manager. */
function leaders({ members }: Quorum, { components }: Frame): Figure {
  const keys = members.flatMap(({ name, role, raft }) =>
    [...(role === 'leader' ? ['etcd'] : []), ...(raft?.leases ?? [])].map((each) =>
      componentKey(name, each),
    ),
  );
  const shapes = components
    .filter(({ key, component }) => component.isRunning && keys.includes(key))
    .map(({ box }) => leaderDot({ x: box.x + box.width - 4, y: box.y + 2 }));
  return { key: 'leaders', shapes };
}

/** Shows the quorum status beside the load balancer, if the board is hidden and there is room. */
function quorumSummary(
  quorum: Quorum,
  { machines, bounds }: Frame,
  messages: OverlayMessages,
): Figure[] {
  const box = machines.find(({ machine }) => machine.role === 'load-balancer')?.box;
  if (box === undefined) return [];
  const x = box.x + box.width + 10;
  // The zoom buttons are in the corner.
  const room = { ...box, x, width: bounds.width - x - 72 };
  if (machines.some((each) => overlaps(each.box, room))) return [];
  const { status, variants } = quorumStatus(quorum, messages);
  return [
    {
      key: 'quorum',
      shapes: [text(status, { x, y: box.y + box.height / 2 }, fitText(variants, room.width))],
    },
  ];
}
