/** What is in each tank: Pods, the control plane's components, and the row along its floor. */
import type { ResourceLevel, PodView } from '../worker/protocol.ts';
import type {
  Attention,
  MachineGlyph,
  NoteGlyph,
  ComponentGlyph,
  PodGlyph,
  Speech,
  Viewport,
} from './frame.ts';
import { isLow, machineKey } from './frame.ts';
import { type Box, overlaps } from './geometry.ts';
import type { SceneModel } from './model.ts';
import { PILL_HEIGHT, pills, placeComponents } from './components.ts';
import type { Context, Packed } from './pack.ts';
import { packDots, packPods } from './pack.ts';
import type { Tank } from './tanks.ts';
import { isSystem } from './text.ts';

/** Under the open top of a tank: room for the flags of the first Pods. */
const RIM = 20;
/** On its foot: the name, and over it what the cluster itself runs there. */
const PLATE = 28;
const footOf = (box: Box): number => PLATE + (isLow(box) ? 0 : PILL_HEIGHT);
/** Whether a low tank is a worker's that can show its daemons while its Pods leave the room. */
const hasSpareFloor = ({ box, machine, detail }: Tank): boolean =>
  detail === 'full' && machine.role === 'worker' && isLow(box) && box.height >= 120;
/** The most that the control plane's components take, so that they stay where they are. */
const COMPONENTS_MOST = 150;
/** The width of a node's daemons when the kubelet and kube-proxy are named. */
const DAEMONS_WIDTH = 152;
/** From this share on it matters how full a machine is. */
const FULL = 0.6;

const isOwn = ({ namespace }: PodView): boolean => !isSystem(namespace);

export interface Inside extends Packed {
  readonly machines: MachineGlyph[];
  readonly components: ComponentGlyph[];
  readonly notes: NoteGlyph[];
}

export function fillTanks(
  model: SceneModel,
  tanks: readonly Tank[],
  viewport: Viewport,
  attention: Attention,
): Inside {
  const byNode = new Map<string, PodView[]>();
  for (const pod of model.pods.values()) {
    const list = byNode.get(pod.node ?? '');
    if (list === undefined) byNode.set(pod.node ?? '', [pod]);
    else list.push(pod);
  }
  const inside: Inside = {
    machines: [],
    components: [],
    pods: [],
    groups: [],
    dots: [],
    notes: [],
  };
  const typed = model.ticks.findLast(({ kind, at }) => kind === 'input' && at <= model.now)?.what;
  // An address of a machine matters when a Service opens a port on it.
  const hasPorts = [...model.services.values()].some(({ type }) => /^(Node|Load)/.test(type));
  const homes = tanks.flatMap(({ machine: { name, role } }) =>
    role === 'worker' ? [byNode.get(name)?.filter(isOwn).length ?? 0] : [],
  );
  for (const tank of tanks) {
    const { name, role } = tank.machine;
    const isOpen = attention.unfolded.has(name);
    const glyph = machineGlyph(tank, attention.speech, isOpen, hasPorts);
    const isLaptop = role === 'workstation' && typed !== undefined;
    inside.machines.push(isLaptop ? { ...glyph, typed } : glyph);
    const context = {
      machine: name,
      homes: Math.max(1, homes.length),
      fullest: Math.max(0, ...homes),
      owners: model.owners,
      lens: viewport,
      speech: attention.speech,
    };
    fillTank(tank, byNode.get(name) ?? [], context, isOpen, inside);
  }
  return inside;
}

function fillTank(
  tank: Tank,
  pods: readonly PodView[],
  context: Context,
  isOpen: boolean,
  inside: Inside,
): void {
  const { box, machine } = tank;
  if (machine.role === 'workstation') return;
  if (tank.detail !== 'full') {
    const head = tank.detail === 'mini' ? 24 : 6;
    const room = {
      x: box.x + 8,
      y: box.y + head,
      width: box.width - 14,
      height: box.height - head - 6,
    };
    inside.dots.push(...packDots(pods, room, (pod) => !isOwn(pod)));
    return;
  }
  const quiet = pods.filter((pod) => !isOwn(pod));
  const own = isOpen ? pods : pods.filter(isOwn);
  const pad = 14;
  const x = box.x + pad;
  const width = box.width - 2 * pad;
  const floor = {
    x: x - 6,
    y: box.y + box.height - footOf(box),
    width: width + 12,
    height: PILL_HEIGHT,
  };
  const top = box.y + (isLow(box) ? 10 : RIM + 4);
  let bottom = floor.y - (isLow(box) ? 2 : 8);
  const left = isLow(box) ? floor.x : placeSystemPods(machine.name, quiet, floor, isOpen, inside);
  const isControlPlane = machine.role === 'control-plane';
  // Where Pods may come, room is kept for them: the components need not move.
  const isShut = own.length === 0 && machine.taints.some((taint) => taint.endsWith(':NoSchedule'));
  const height = Math.min(COMPONENTS_MOST, (bottom - top) * (isShut ? 1 : 0.55));
  const room = { x: floor.x, y: bottom - height, width: floor.width, height };
  inside.components.push(
    ...placeComponents(tank, room, { ...floor, width: left - floor.x }, isOpen),
  );
  if (isControlPlane) bottom -= height + 12;
  const packed = packPods(own, { x, y: top, width, height: Math.max(30, bottom - top) }, context);
  inside.pods.push(...packed.pods);
  inside.groups.push(...packed.groups);
  inside.dots.push(...packed.dots);
  const spare = { ...floor, y: floor.y - PILL_HEIGHT };
  const isTaken = [...packed.pods, ...packed.groups].some((each) => overlaps(each.box, spare));
  if (hasSpareFloor(tank) && !isTaken) {
    inside.components.push(...pills(machine.name, machine.components, spare, isOpen));
  }
}

/**
 * The cluster's own Pods lie small at the right of the floor, with a sign that unfolds them.
 * Gives where they begin.
 */
function placeSystemPods(
  machine: string,
  pods: readonly PodView[],
  floor: Box,
  isOpen: boolean,
  inside: Inside,
): number {
  const right = floor.x + floor.width - 10;
  if (pods.length === 0) return right;
  const at = { x: right, y: floor.y + 14 };
  inside.notes.push({ key: `fold/${machine}`, at, text: '', folds: machine, isOpen });
  if (isOpen) return right - 8;
  // They move closer together if that leaves room for the daemons' names.
  const tight = (floor.width - 16 - DAEMONS_WIDTH) / pods.length;
  const step = Math.min(15, tight >= 8 ? tight : (floor.width * 0.5) / pods.length);
  const left = right - 6 - pods.length * step;
  const sorted = pods.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  sorted.forEach((pod, index) => {
    const box = { x: left + index * step, y: floor.y + 6, width: step - 4, height: 8 };
    inside.pods.push({ key: pod.uid, size: 'quiet', pod, box } satisfies PodGlyph);
  });
  return left;
}

function machineGlyph(
  tank: Tank,
  speech: Speech,
  isOpen: boolean,
  hasPorts: boolean,
): MachineGlyph {
  const { machine, box, detail } = tank;
  const { cpu, memory, ip, role } = machine;
  const isNode = role !== 'workstation' && detail === 'full';
  const facts = isNode && (isOpen || hasPorts) ? [ip] : [];
  const base = { key: machineKey(machine.name), box, detail, machine, speech, facts };
  if (detail === 'speck' || cpu === undefined || memory === undefined) return base;
  const share = ({ requested, allocatable }: ResourceLevel): number =>
    allocatable > 0 ? Math.min(1, requested / allocatable) : 0;
  const shares = [
    { name: 'CPU', share: share(cpu) },
    { name: speech.memory, share: share(memory) },
  ].filter((each) => isNode && (isOpen || each.share >= FULL));
  // The floor, where daemons and the cluster's own Pods lie, is under water always.
  const foot = footOf(box) + (hasSpareFloor(tank) ? PILL_HEIGHT : 0);
  const ground = detail === 'full' ? box.height - foot : box.height;
  const depth = ground - (detail === 'full' ? RIM : 24);
  const height = (level: ResourceLevel): number => ground - share(level) * depth;
  const reserved = waysToSayReserved(shares, speech);
  return { ...base, reserved, cpuY: height(cpu), memoryY: height(memory) };
}

/** Returns `CPU 65% · memory 20% reserved` and shorter forms, down to `65% reserved`. */
function waysToSayReserved(
  shares: readonly { name: string; share: number }[],
  speech: Speech,
): string[] {
  const [largest] = shares.toSorted((a, b) => b.share - a.share);
  if (largest === undefined) return [];
  const percent = (share: number): string => `${Math.round(share * 100)}%`;
  const named = ({ name, share }: typeof largest): string => `${name} ${percent(share)}`;
  return [shares.map(named).join(' · '), named(largest), percent(largest.share)].map(
    speech.reserved,
  );
}
