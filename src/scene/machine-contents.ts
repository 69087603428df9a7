/** The layout inside a machine box: Pods, control plane components, and the footer. */
import type { MachineView, ResourceLevel, PodView } from '../worker/protocol.ts';
import type {
  ViewState,
  MachineGlyph,
  NoteGlyph,
  ComponentGlyph,
  PodGlyph,
  SceneMessages,
  Viewport,
} from './frame.ts';
import { machineKey } from './frame.ts';
import type { Box } from './geometry.ts';
import type { SceneModel } from './model.ts';
import { daemonsOf, PILL_HEIGHT, placeDaemons, placeControlPlane } from './components.ts';
import { familiesOf, isTooMany, packDots, type PackedPods, packPods, smallWidth } from './pack.ts';
import { CONTROL_PLANE_WIDTH, type MachineBox, machineBoxOf, plateWidth } from './machine-boxes.ts';
import { nodeFacts } from './node-facts.ts';
import type { FaceOf, PodForm } from './pod-face.ts';
import { gridWidth, MAX_PODS, placeGrid } from './pod-grid.ts';
import { sansWidth } from './text.ts';
import { foldCheckOf } from './workloads.ts';

/** The space above the highest fill level. */
const RIM = 20;
/** The height of the name plate at the bottom, alone and below a row of daemons. */
const PLATE = 22;
const FULL_FOOTER = PLATE + PILL_HEIGHT + 2;
export const footerHeight = ({ footer = PLATE }: Pick<MachineBox, 'footer'>): number => footer;
/** The heights of the control plane's components in three rows, in two, and in one. */
const ONE_ROW = 26;
const COMPONENT_HEIGHTS = [150, 120, 96, 72, 52, ONE_ROW];
/** The width of a node's daemons when the kubelet and kube-proxy are named, and when only the kubelet is. */
const DAEMONS_WIDTH = 144;
const KUBELET_WIDTH = 76;
/** The least room for a group of Pods, or the inventory of a bare machine. */
const PANEL = { width: 150, height: 58 };
/** The height of a node's disks, above its footer. */
export const DISK_ROW = 22;
/** The reserved share of a machine is shown from this value on. */
const FULL = 0.6;

/** Whether a machine's daemons are not idle machinery: it runs Borg, or its kubelet has stopped. */
const needsDaemons = ({ isOn, components }: MachineView): boolean =>
  isOn &&
  components.some(
    ({ name, isRunning }) => name.startsWith('borg') || (name === 'kubelet' && !isRunning),
  );

/** The Pods of each machine. */
export interface Occupancy {
  allOn(machine: string): readonly PodView[];
  /** Returns the user's Pods, and the system's if the machine is expanded. Siblings are together. */
  shownOn(machine: string): readonly PodView[];
  /** Whether a Pod is drawn in full: it is the user's, or a lesson reveals it. */
  readonly isOwn: (pod: PodView) => boolean;
  /** Whether siblings are so many that they are drawn as a group. */
  readonly isGrouped: (family: readonly PodView[]) => boolean;
  /** Whether the Pods are too many for all of them to have text. */
  readonly isCrowd: boolean;
  readonly faceOf: FaceOf;
}

export function occupancyOf(model: SceneModel, { expanded }: ViewState, faceOf: FaceOf): Occupancy {
  const all = new Map([...model.machines.keys()].map((name) => [name, [] as PodView[]]));
  for (const pod of model.pods.values()) all.get(pod.node ?? '')?.push(pod);
  const workers = [...model.machines.values()].filter(({ role }) => role === 'worker').length;
  const isGrouped = (family: readonly PodView[]): boolean =>
    isTooMany(family, model.owners, workers);
  const isFolded = foldCheckOf(model);
  const isOwn = (pod: PodView): boolean => !isFolded(pod);
  const shown = new Map<string, PodView[]>();
  let [isCrowd, count] = [false, 0];
  for (const [name, pods] of all) {
    const families = familiesOf(expanded.has(name) ? pods : pods.filter(isOwn));
    const own = families.length === 1 ? (families[0] as PodView[]) : families.flat();
    count += own.length;
    isCrowd ||= count > MAX_PODS || families.some(isGrouped);
    shown.set(name, own);
  }
  return {
    allOn: (name) => all.get(name) ?? [],
    shownOn: (name) => shown.get(name) ?? [],
    isOwn,
    isGrouped,
    isCrowd,
    faceOf,
  };
}

/** Returns the height that the overlay takes above the footer. */
const panelHeight = (machineBox: MachineBox, { overlay }: ViewState): number =>
  overlay?.heightIn?.(machineBox) ?? 0;

/** Returns the room for Pods in a box whose bottom is taken up to a height. */
function podRoom(box: Box, form: PodForm | undefined, taken: number): Box {
  const [side, top] = form?.isRoomy ? [10, 8] : [6, 4];
  return {
    x: box.x + side,
    y: box.y + top,
    width: box.width - 2 * side,
    height: box.height - 1.5 * top + 2 - taken,
  };
}

/** Returns the width that a machine's contents need: 0 if it has none, infinite if it is too low. */
export function neededWidth(
  machine: MachineView,
  {
    height,
    form,
    hasComponents,
  }: { height: number; form: PodForm | undefined; hasComponents: boolean },
  occupancy: Occupancy,
  viewState: ViewState,
): number {
  if (machine.role === 'workstation') return 0;
  const box = { x: 0, y: 0, width: 0, height };
  const panel = panelHeight(
    { ...machineBoxOf(machine, box, 0), detail: 'full', riserX: 0 },
    viewState,
  );
  const hasRow = hasComponents && machine.role === 'control-plane';
  const isBare = machine.inventory !== undefined && machine.nodeStatus === undefined;
  // A row of disks fits any width.
  const hasWidePanel = panel > 0 && (machine.zone === undefined || panel > DISK_ROW);
  const least = hasRow
    ? CONTROL_PLANE_WIDTH.row
    : hasWidePanel || isBare || (machine.role === 'worker' && needsDaemons(machine))
      ? PANEL.width
      : 0;
  const pods = occupancy.shownOn(machine.name);
  if (pods.length === 0) return least;
  const room = podRoom(
    box,
    form,
    (needsDaemons(machine) ? FULL_FOOTER : PLATE) + panel + (hasRow ? ONE_ROW : 0),
  );
  if (form === undefined)
    return room.height < PANEL.height
      ? Infinity
      : Math.max(least, PANEL.width, smallWidth(pods, room.height) - room.width);
  return Math.max(least, gridWidth(pods, form, room.height, occupancy.faceOf) - room.width);
}

export interface MachineContents extends PackedPods {
  readonly machines: MachineGlyph[];
  readonly components: ComponentGlyph[];
  readonly notes: NoteGlyph[];
}

export interface Filling {
  readonly model: SceneModel;
  readonly occupancy: Occupancy;
  /** The form in which the Pods of every machine fit, if there is one. */
  readonly form?: PodForm | undefined;
  readonly viewport: Viewport;
  readonly viewState: ViewState;
}

/** Whether a machine's Pods fit if `taken` pixels at the bottom are used for something else. */
function leavesRoom(
  machineBox: MachineBox,
  taken: number,
  { occupancy, form, viewState }: Filling,
): boolean {
  const pods = occupancy.shownOn(machineBox.machine.name);
  const room = podRoom(machineBox.box, form, taken + panelHeight(machineBox, viewState));
  if (pods.length === 0) return room.height >= -6;
  if (form === undefined) return room.height >= Math.max(2 * PANEL.height, 2.5 * taken);
  return gridWidth(pods, form, room.height, occupancy.faceOf) <= room.width + 0.01;
}

/** Gives the daemons their own row where the contents leave room: on all workers, or on none. */
export function withFooters(machineBoxes: readonly MachineBox[], filling: Filling): MachineBox[] {
  const hasRoom = (each: MachineBox): boolean =>
    each.box.height >= 100 &&
    leavesRoom(
      each,
      FULL_FOOTER + (each.machine.role === 'control-plane' ? 2 * ONE_ROW : 0),
      filling,
    );
  const haveWorkersRoom = machineBoxes
    .filter(({ machine, detail }) => machine.role === 'worker' && detail === 'full')
    .every(hasRoom);
  return machineBoxes.map((each) => {
    const isFull =
      each.detail === 'full' &&
      (needsDaemons(each.machine) ||
        (each.machine.role === 'worker' ? haveWorkersRoom : hasRoom(each)));
    return { ...each, footer: isFull ? FULL_FOOTER : PLATE };
  });
}

export function placeMachineContents(
  machineBoxes: readonly MachineBox[],
  filling: Filling,
): MachineContents {
  const { model, viewState, occupancy } = filling;
  const contents: MachineContents = {
    machines: [],
    components: [],
    pods: [],
    groups: [],
    dots: [],
    notes: [],
  };
  const typed = model.ticks.findLast(({ kind, at }) => kind === 'input' && at <= model.now)?.what;
  // A machine's address matters when a Service opens a node port.
  const hasPorts = [...model.services.values()].some(({ type }) => /^(Node|Load)/.test(type));
  const facts = nodeFacts(model, (name) => occupancy.allOn(name));
  for (const machineBox of machineBoxes) {
    const { machine, box, detail } = machineBox;
    const own = facts.get(machine.name);
    const glyph = machineGlyph(
      machineBox,
      viewState.messages,
      viewState.expanded.has(machine.name),
      hasPorts,
      own?.texts ?? [],
    );
    if (machine.role === 'workstation')
      contents.machines.push(typed === undefined ? glyph : { ...glyph, typed });
    else if (detail === 'full' || detail === 'bar') {
      if (detail === 'full') fillBox(machineBox, filling, contents, own?.apiServerVersion);
      const taken = detail === 'bar' ? fillBar(machineBox, contents) : 0;
      contents.machines.push({
        ...glyph,
        plateTaken: taken || fillFooter(glyph, filling, contents),
      });
    } else {
      const head = detail === 'mini' ? 24 : 6;
      const room = {
        x: box.x + 8,
        y: box.y + head,
        width: box.width - 14,
        height: box.height - head - 6,
      };
      contents.machines.push(glyph);
      contents.dots.push(
        ...packDots(occupancy.allOn(machine.name), room, (pod) => !occupancy.isOwn(pod)),
      );
    }
  }
  return contents;
}

/** Whether a control plane's box has no room for its components. */
export function lacksComponents({ machine, box, detail }: MachineBox): boolean {
  if (machine.role !== 'control-plane' || (detail !== 'bar' && detail !== 'full')) return false;
  const beside = box.height < FULL_FOOTER ? plateWidth(machine) : 0;
  return box.height < PLATE + 2 * ONE_ROW + 4 && box.width < beside + CONTROL_PLANE_WIDTH.row;
}

/** Places a control plane's components above or beside its name. Returns the width taken beside it. */
function fillBar({ machine, box }: MachineBox, contents: MachineContents): number {
  const isThin = box.height < FULL_FOOTER;
  const left = isThin ? plateWidth(machine) - 6 : 2;
  const room = {
    x: box.x + left,
    y: box.y + (isThin ? 0 : 1),
    width: box.width - left - 2,
    height: 24,
  };
  const components = placeControlPlane(machine, room);
  contents.components.push(...components);
  return isThin && components.length > 0 ? room.width - 6 : 0;
}

/** Places the Pods, and a control plane's components in the height that they leave. */
function fillBox(
  machineBox: MachineBox,
  filling: Filling,
  contents: MachineContents,
  apiServerVersion: string | undefined,
): void {
  const { box, machine } = machineBox;
  const { model, occupancy, form, viewport, viewState } = filling;
  const footer = footerHeight(machineBox);
  const heights = machine.role === 'control-plane' ? COMPONENT_HEIGHTS : [];
  const height = heights.find((each) => leavesRoom(machineBox, footer + each, filling)) ?? 0;
  const taken = footer + panelHeight(machineBox, viewState) + height;
  if (height > 0) {
    const area = { x: box.x + 4, y: box.y + box.height - taken, width: box.width - 8, height };
    contents.components.push(...placeControlPlane(machine, area, apiServerVersion));
  }
  const pods = occupancy.shownOn(machine.name);
  const room = podRoom(box, form, taken);
  const capsules = form && placeGrid(pods, form, room, occupancy.faceOf);
  const context = {
    ...occupancy,
    machine: machine.name,
    owners: model.owners,
    visible: viewport,
    messages: viewState.messages,
  };
  const packed = capsules
    ? { pods: capsules, groups: [], dots: [] }
    : packPods(pods, { ...room, height: Math.max(30, room.height) }, context);
  contents.pods.push(...packed.pods);
  contents.groups.push(...packed.groups);
  contents.dots.push(...packed.dots);
}

/**
 * Places the daemons and system Pods in their own row, or else in the width that the name plate
 * leaves. Returns the width that they take from the plate.
 */
function fillFooter(
  glyph: MachineGlyph,
  { occupancy, viewState }: Filling,
  contents: MachineContents,
): number {
  const { machine, box, facts, reserved = [] } = glyph;
  const isOpen = viewState.expanded.has(machine.name);
  const pods = occupancy.allOn(machine.name).filter((pod) => !occupancy.isOwn(pod));
  const hasRow = footerHeight(glyph) > PLATE;
  const written = plateWidth(machine) + 8 + sansWidth([...facts, ...reserved.slice(-1)].join('  '));
  const beside = Math.min(box.width - written, DAEMONS_WIDTH + 16 + 15 * pods.length);
  const width = hasRow ? box.width - 10 : Math.max(beside, isOpen ? 16 : 0);
  if (width < 16 || machine.role === 'hollow-host') return 0;
  const y = box.y + box.height - footerHeight(glyph) + (hasRow ? 2 : 0);
  const row = { x: box.x + box.width - 5 - width, y, width, height: PILL_HEIGHT };
  const left = placeSystemPods(machine, pods, row, isOpen, contents);
  if (hasRow || left - row.x >= KUBELET_WIDTH) {
    contents.components.push(
      ...placeDaemons(machine.name, daemonsOf(machine), { ...row, width: left - row.x }, isOpen),
    );
  }
  return hasRow ? 0 : width;
}

/**
 * Places the system Pods small at the right of the footer, with a button that expands them. Returns
 * their left edge.
 */
function placeSystemPods(
  machine: MachineView,
  pods: readonly PodView[],
  footer: Box,
  isOpen: boolean,
  contents: MachineContents,
): number {
  const right = footer.x + footer.width - 10;
  if (pods.length === 0) return right;
  const at = { x: right, y: footer.y + 14 };
  contents.notes.push({ key: `fold/${machine.name}`, at, text: '', folds: machine.name, isOpen });
  if (isOpen) return right - 8;
  // They move closer together if that leaves room for the daemons' names.
  const tight = (footer.width - 16 - DAEMONS_WIDTH) / pods.length;
  const step = Math.max(7, Math.min(15, tight));
  if (
    footer.width - 16 - step * pods.length <
    (needsDaemons(machine) ? DAEMONS_WIDTH : KUBELET_WIDTH)
  )
    return right - 6;
  const left = right - 6 - pods.length * step;
  const sorted = pods.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  // Narrow capsules would look like zeros, so they become dots.
  const [width, height] = step < 13 ? [4, 4] : [step * 0.72, 8];
  sorted.forEach((pod, index) => {
    const box = { x: left + index * step, y: footer.y + 10 - height / 2, width, height };
    contents.pods.push({ key: pod.uid, size: 'quiet', pod, box } satisfies PodGlyph);
  });
  return left;
}

function machineGlyph(
  machineBox: MachineBox,
  messages: SceneMessages,
  isOpen: boolean,
  hasPorts: boolean,
  texts: readonly string[],
): MachineGlyph {
  const { machine, box, detail } = machineBox;
  const { cpu, memory, ip, role } = machine;
  const isNode = role !== 'workstation' && detail === 'full';
  const facts = isNode && (isOpen || hasPorts) ? [...texts, ip] : [...texts];
  const base = {
    key: machineKey(machine.name),
    box,
    detail,
    machine,
    messages,
    facts,
    footer: footerHeight(machineBox),
  };
  if (detail === 'speck' || detail === 'bar' || cpu === undefined || memory === undefined)
    return base;
  const share = ({ requested, allocatable }: ResourceLevel): number =>
    allocatable > 0 ? Math.min(1, requested / allocatable) : 0;
  const shares = [
    { name: 'CPU', share: share(cpu) },
    { name: messages.memory, share: share(memory) },
  ].filter((each) => isNode && (isOpen || each.share >= FULL));
  // The fill level always covers the footer.
  const foot = footerHeight(machineBox);
  const ground = detail === 'full' ? box.height - foot : box.height;
  const depth = ground - (detail === 'full' ? RIM : 24);
  const height = (level: ResourceLevel): number => ground - share(level) * depth;
  const reserved = reservedTexts(shares, messages);
  return { ...base, reserved, cpuY: height(cpu), memoryY: height(memory) };
}

/** Returns `CPU 65% · memory 20% reserved` and shorter forms, down to `65% reserved`. */
function reservedTexts(
  shares: readonly { name: string; share: number }[],
  messages: SceneMessages,
): string[] {
  const [largest] = shares.toSorted((a, b) => b.share - a.share);
  if (largest === undefined) return [];
  const percent = (share: number): string => `${Math.round(share * 100)}%`;
  const named = ({ name, share }: typeof largest): string => `${name} ${percent(share)}`;
  return [shares.map(named).join(' · '), named(largest), percent(largest.share)].map(
    messages.reserved,
  );
}
