/** Computes a frame from the model and the viewport. It is pure and runs only when they change. */
import type { ViewState, FocusGlyph, Frame, NoteGlyph, Viewport, WireGlyph } from './frame.ts';
import { type Arrangement, arrange, type Contents, EDGE } from './arrangement.ts';
import { type Box, centreOf } from './geometry.ts';
import { highlightedPods, isLabelKey } from './highlight.ts';
import { occupancyOf, placeMachineContents, withFooters } from './machine-contents.ts';
import { controlPlaneLinks, podsByRelation, relationLines } from './lines.ts';
import { isBuiltIn, isRevealed, type SceneModel } from './model.ts';
import { placeOwnerArea } from './owner-area.ts';
import type { MachineBox } from './machine-boxes.ts';
import { familiesOf } from './pack.ts';
import { placePendingPods } from './pending-pods.ts';
import { podFaces, UNLABELLED } from './pod-face.ts';
import { placeGrid } from './pod-grid.ts';
import { sansWidth } from './text.ts';
import { isOwnService, versionsOf, workloadsOf } from './workloads.ts';

/** Font sizes of the two lines of the introduction. */
const INTRO_FONT_SIZES = [19, 15];

export function compose(model: SceneModel, viewport: Viewport, viewState: ViewState): Frame {
  const { messages, overlay } = viewState;
  const cardArea = model.cards.size > 0 ? viewState.cardArea : undefined;
  const related = podsByRelation(model.pods.values());
  const items = workloadsOf(model, cardArea?.chainsOf(model) ?? [], related.selectedBy);
  const versions = versionsOf(items);
  const occupancy = occupancyOf(model, viewState, podFaces(model, versions, messages.standIn));
  const waiting = familiesOf(
    [...model.pods.values()].filter(
      (pod) =>
        pod.node === undefined && (!isBuiltIn(model, pod.namespace) || isRevealed(model, pod)),
    ),
  ).flat();
  const contents = {
    ...occupancy,
    model,
    items,
    waiting,
    isIdle: idleNodeCount(model) !== undefined,
  };
  const arrangement = arrange(contents, viewport, viewState);
  const { above, workers, form, choice } = arrangement;
  const filling = { model, occupancy, form, viewport, viewState };
  const machineBoxes = withFooters(arrangement.machineBoxes, filling);
  const inside = placeMachineContents(machineBoxes, filling);
  const outside = placeOutsideMachines(arrangement, contents, viewState);
  const pods = [...inside.pods, ...outside.pods].map((glyph) => {
    const version = versions.get(glyph.pod.owner ?? '');
    return version === undefined ? glyph : { ...glyph, version };
  });
  const drawn = { ...inside, ...outside, pods, notes: [...inside.notes, ...outside.notes] };
  const places = placesOf(drawn);
  // A ReplicaSet that is not drawn is found at its Deployment.
  for (const { uid, owner = '' } of items.workloads.flatMap(({ children }) => children)) {
    const box = places.get(uid) ?? places.get(owner);
    if (box !== undefined) places.set(uid, box);
  }
  const gap = {
    top: above.y + (arrangement.ownerArea?.height ?? 0),
    bottom: above.y + above.height,
  };
  const plain: Frame = {
    ...drawn,
    bounds: boundsOf(
      [...drawn.machines, ...drawn.owners, ...drawn.services, ...drawn.cards],
      viewport,
    ),
    lines: [
      ...controlPlaneLinks(inside.components),
      ...relationLines({ ...drawn, places, model, related, gap, viewState }),
      ...(cardArea?.lines(model, drawn, viewState) ?? []),
    ],
    wires: wiresOf(machineBoxes),
    focus: [],
    highlighted: highlightOf(viewState, model),
    choice,
    zones: arrangement.zones,
    ports: portsOf(machineBoxes),
    places,
  };
  const rooms = { ownerArea: above, workers, machineBoxes, isEmpty: contents.isIdle };
  const frame = overlay?.share(model, rooms, viewState).finish(plain) ?? plain;
  return { ...frame, focus: focusOf(frame.places, viewState, model) };
}

/** Places the owners, Services, cards and unscheduled Pods, or else the introduction. */
function placeOutsideMachines(
  { ownerArea: area, table, workers, pending, lane, form }: Arrangement,
  { model, items, waiting, faceOf }: Contents,
  { expanded, messages }: ViewState,
): Pick<Frame, 'owners' | 'services' | 'cards' | 'pods' | 'notes'> {
  if (area === undefined) return { owners: [], services: [], cards: [], pods: [], notes: [] };
  const idle = idleNodeCount(model);
  const { left, ...placed } = placeOwnerArea(table, items, {
    area,
    // Cards make way for the introduction.
    centre: idle === undefined ? centreOf(workers).x : Infinity,
    reserved: pending.width,
    isExpanded: expanded.has('floats'),
    oldWord: messages.old,
  });
  const rest = { ...area, width: left - area.x };
  const beside = placePendingPods(pending, rest, faceOf);
  const lines = idle === undefined ? [] : messages.first(idle, model.machines.has('minikube'));
  return {
    ...placed,
    pods: (lane && placeGrid(waiting, form ?? UNLABELLED, lane, faceOf)) ?? beside.pods,
    notes: [
      ...placed.notes,
      ...beside.notes,
      ...introduction(lines, rest).filter(({ size = 0 }) => table.width === 0 || size >= 11),
    ],
  };
}

/** Returns the Pods of what is pointed at, or undefined if no Pod should be dimmed. */
export function highlightOf(
  { hovered, focused }: ViewState,
  model: SceneModel,
): Frame['highlighted'] {
  const key = hovered ?? focused;
  // The pointer is over a machine most of the time, and its Pods are plain to see.
  if (key === undefined || key.startsWith('machine/')) return undefined;
  const pods = highlightedPods(key, model);
  // A selector that matches nothing dims every Pod.
  const selects = isLabelKey(key) || model.services.has(key) || model.owners.has(key);
  return selects || pods.size > 0 ? pods : undefined;
}

/** Returns the number of nodes if the cluster has no user workloads or Services, else undefined. */
export function idleNodeCount(model: SceneModel): number | undefined {
  const { machines, pods, owners, services } = model;
  const isIdle =
    [...pods.values(), ...owners.values()].every(
      (each) => isBuiltIn(model, each.namespace) && !isRevealed(model, each),
    ) &&
    ![...services.values()].some((each) => isOwnService(each) && !isBuiltIn(model, each.namespace));
  if (!isIdle || machines.size === 0) return undefined;
  const all = [...machines.values(), ...model.hollowNodes.values()];
  return all.filter(({ nodeStatus }) => nodeStatus !== undefined).length;
}

/** Returns the notes of the introduction, which fill the empty owner area. */
function introduction(lines: readonly string[], { x, y, width, height }: Box): NoteGlyph[] {
  return lines.slice(0, Math.floor(height / 26)).map((text, line) => ({
    key: `first/${line}`,
    at: { x: x + width / 2, y: y + Math.max(20, height / 2 - 6) + line * 26 },
    text,
    size: Math.min(INTRO_FONT_SIZES[line] ?? 0, (11 * width) / sansWidth(text)),
  }));
}

export const portsOf = (machineBoxes: readonly MachineBox[]): Frame['ports'] =>
  new Map(
    machineBoxes.map(({ machine, port, trunkY, riserX }) => [
      machine.name,
      { at: port, trunkY, riserX },
    ]),
  );

export function placesOf(
  drawn: Pick<
    Frame,
    'machines' | 'components' | 'pods' | 'groups' | 'owners' | 'services' | 'cards'
  >,
): Map<string, Box> {
  const places = new Map<string, Box>();
  const lists = [
    drawn.machines,
    drawn.components,
    drawn.groups,
    drawn.owners,
    drawn.services,
    drawn.cards,
    drawn.pods,
  ];
  for (const list of lists) for (const { key, box } of list) places.set(key, box);
  return places;
}

function boundsOf(glyphs: readonly { readonly box: Box }[], viewport: Viewport): Box {
  let [right, bottom] = [viewport.width, viewport.height];
  for (const { box } of glyphs) {
    if (box.x + box.width > viewport.width) right = Math.max(right, box.x + box.width + EDGE.side);
    if (box.y + box.height > viewport.height) bottom = Math.max(bottom, box.y + box.height + 26);
  }
  return { x: 0, y: 0, width: right, height: bottom };
}

/**
 * Returns the cables: a trunk under each row of machines, a riser that joins the trunks, and a
 * short cable from each machine to its trunk.
 */
export function wiresOf(machineBoxes: readonly MachineBox[]): WireGlyph[] {
  const rows = new Map<number, MachineBox[]>();
  for (const machineBox of machineBoxes)
    rows.set(machineBox.trunkY, [...(rows.get(machineBox.trunkY) ?? []), machineBox]);
  const wires: WireGlyph[] = [];
  const riserX = machineBoxes[0]?.riserX ?? 0;
  const heights = [...rows.keys()].sort((a, b) => a - b);
  for (const [y, row] of rows) {
    const ends = row.map((machineBox) => machineBox.port.x);
    if (heights.length > 1) ends.push(riserX);
    const [left, right] = [Math.min(...ends), Math.max(...ends)];
    const points = [
      { x: left, y },
      { x: right, y },
    ];
    wires.push({ key: `trunk/${y}`, points, isOff: false });
  }
  if (heights.length > 1) {
    const points = [heights[0] as number, heights.at(-1) as number].map((y) => ({ x: riserX, y }));
    wires.push({ key: 'riser', points, isOff: false });
  }
  for (const { machine, port, trunkY } of machineBoxes) {
    const wire = {
      key: `drop/${machine.name}`,
      points: [port, { x: port.x, y: trunkY }],
      isOff: !machine.isOn,
    };
    const cut = { x: port.x, y: (port.y + trunkY) / 2 };
    wires.push(machine.isCableCut ? { ...wire, cut } : wire);
  }
  return wires;
}

export function focusOf(
  places: ReadonlyMap<string, Box>,
  viewState: ViewState,
  model: SceneModel,
): FocusGlyph[] {
  const ring = (key: FocusGlyph['key'], target = ''): FocusGlyph[] => {
    const box = places.get(target);
    return box === undefined ? [] : [{ key, box, radius: radiusOf(target, box, model) }];
  };
  return [
    ...[...new Set(viewState.cued)].flatMap((target) => ring(`cued ${target}`, target)),
    ...(['hovered', 'selected', 'focused'] as const).flatMap((key) => ring(key, viewState[key])),
  ];
}

const radiusOf = (key: string, box: Box, { owners, cards }: SceneModel): number =>
  key.startsWith('machine/')
    ? Math.min(16, box.height / 3)
    : owners.has(key) || cards.has(key) || key.startsWith('group/')
      ? 11
      : Math.min(box.height > 60 ? 18 : 12, box.height / 2);
