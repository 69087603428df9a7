/** From the model and the viewport to a frame: pure, and run only when one of them changed. */
import type {
  Attention,
  FocusGlyph,
  Frame,
  MachineGlyph,
  NoteGlyph,
  Viewport,
  WireGlyph,
} from './frame.ts';
import type { Box } from './geometry.ts';
import { fillTanks } from './inside.ts';
import { controlPlaneLinks, ownerLines, podsByRelation, roofsOf, selectorLines } from './lines.ts';
import type { SceneModel } from './model.ts';
import {
  emptySky,
  floatingOf,
  isOwnService,
  placeSky,
  skyHeight,
  versionsOf,
  waitingRoomIn,
  widthNeeded,
} from './sky.ts';
import type { Tank } from './tanks.ts';
import { NARROW, inOrder, placeTanks } from './tanks.ts';
import { isSystem, sansWidth } from './text.ts';
import { placeWaiting } from './waiting.ts';

export const MARGIN = 18;
/** A row of cards. */
const SHELF = 44;
/** An upright phone's tanks need so much height to show Pods with their names. */
const ROOM_FOR_CAPSULES = 200;
/** Letters of the sentence that says what one looks at: the first line, and the second. */
const SIZES = [19, 15];

export function compose(model: SceneModel, viewport: Viewport, attention: Attention): Frame {
  const { speech, overlay } = attention;
  const machines = inOrder(model.machines.values());
  const shelf = model.cards.size > 0 ? attention.shelf : undefined;
  const related = podsByRelation(model.pods.values());
  const floating = floatingOf(model);
  const above = skyHeight(viewport.height);
  const groundUnder = (shelfHeight: number) => {
    const field = fieldOf(viewport, shelfHeight);
    const tanks = overlay?.placeTanks(machines, field) ?? placeTanks(machines, field);
    return { top: MARGIN + shelfHeight, field, tanks, workers: spanOfWorkers(tanks, field) };
  };
  const usual = groundUnder(0);
  // Where workers fill the width, or what floats needs it, cards have a row of their own over all.
  const isAside =
    viewport.width >= NARROW &&
    machines.some(({ role }) => role === 'worker') &&
    !overlay?.needsSide(model) &&
    widthNeeded(floating, related.selectedBy) <= usual.workers.width;
  const isOpen = attention.unfolded.has('cards');
  const rows = isOpen ? Math.ceil(((model.cards.size + 1) * 118) / viewport.width) : 1;
  const { top, field, tanks, workers } =
    shelf === undefined || isAside ? usual : groundUnder(SHELF * rows);
  const inside = fillTanks(model, tanks, viewport, attention);
  const idle = idleComputers(model);
  const over = { ...workers, y: top, height: above };
  const whole = shelf !== undefined && isAside ? over : { ...field, y: top, height: above };
  const rooms = { sky: whole, workers: over, tanks, isEmpty: idle !== undefined };
  const shared = overlay?.share(model, rooms, attention);
  const left = shared === undefined ? whole : shared.sky;
  const sky = left ? placeSky(floating, left, related.selectedBy, attention, workers) : emptySky();
  if (idle !== undefined && left !== undefined) {
    sky.notes.push(...introduction(speech.first(idle), { ...workers, y: top }));
  }
  const aside = { ...field, y: MARGIN, height: isAside ? above - 16 : SHELF * rows };
  if (isAside) aside.width = workers.x - MARGIN - 24;
  const { cards = [], notes = [] } = shelf?.place(model, aside, { ...sky, top, isOpen }) ?? {};
  const versions = versionsOf(floating);
  // Pods may wait beside the cards, but not in a figure that shares the sky.
  const area = left === whole ? { ...field, y: top, height: above } : left;
  const waiting =
    area &&
    placeWaiting(
      floating.waiting,
      waitingRoomIn(area, workers, sky, cards, [...sky.notes, ...notes]),
    );
  const pods = [...inside.pods, ...(waiting?.pods ?? [])].map((glyph) => {
    const version = versions.get(glyph.pod.owner ?? '');
    return version === undefined ? glyph : { ...glyph, version };
  });
  const marks = { ...inside, pods, owners: sky.owners, services: sky.services, cards };
  const places = placesOf(marks);
  const ends = { places, groups: inside.groups, attention, roofs: roofsOf(inside.pods) };
  const plain: Frame = {
    ...marks,
    bounds: boundsOf(marks.machines, sky.notes, viewport),
    lines: [
      ...controlPlaneLinks(inside.components),
      ...ownerLines(sky.owners, related.ownedBy, ends),
      ...selectorLines(sky.services, related.selectedBy, ends),
      ...(shelf?.lines(model, cards, places, attention) ?? []),
    ],
    wires: wiresOf(tanks),
    notes: [...inside.notes, ...sky.notes, ...notes, ...(waiting?.notes ?? [])],
    focus: [],
    ports: new Map(
      tanks.map(({ machine, port, trunkY, riserX }) => [
        machine.name,
        { at: port, trunkY, riserX },
      ]),
    ),
    places,
  };
  const frame = shared?.finish(plain) ?? plain;
  return { ...frame, focus: focusOf(frame.places, attention, model) };
}

/** Where the tanks stand: under the sky, and under so many pixels of cards. */
function fieldOf({ width, height }: Viewport, shelfHeight: number): Box {
  const above = skyHeight(height);
  const free = height - 2 * MARGIN - above + 10;
  // A wide stage has the laptop's screen, and tanks that show Pods by name.
  const least = width < NARROW ? 120 : 150;
  return {
    x: MARGIN,
    y: MARGIN + shelfHeight + above,
    width: width - 2 * MARGIN,
    // Cards make the picture longer before they make Pods into dots.
    height: Math.max(least, Math.min(free, ROOM_FOR_CAPSULES), free - shelfHeight),
  };
}

/**
 * How many machines work as one cluster, as long as nobody has given it anything to run; undefined
 * when somebody has.
 */
export function idleComputers(model: SceneModel): number | undefined {
  const { machines, pods, owners, services } = model;
  const isIdle =
    [...pods.values(), ...owners.values()].every((each) => isSystem(each.namespace)) &&
    ![...services.values()].some(isOwnService);
  const nodes = [...machines.values()].filter(({ nodeStatus }) => nodeStatus !== undefined);
  return isIdle && machines.size > 0 ? nodes.length : undefined;
}

/** Where the learner's things will float. */
function introduction(lines: readonly string[], { x, y, width }: Box): NoteGlyph[] {
  return lines.map((text, line) => ({
    key: `first/${line}`,
    at: { x: x + width / 2, y: y + 22 + line * 26 },
    text,
    size: Math.min(SIZES[line] ?? 0, (11 * width) / sansWidth(text)),
  }));
}

/** From the first worker's left wall to the last one's right: what floats hangs over it. */
function spanOfWorkers(tanks: readonly Tank[], field: Box): Box {
  const workers = tanks.filter(({ machine }) => machine.role === 'worker');
  if (workers.length === 0) return field;
  const x = Math.min(...workers.map(({ box }) => box.x));
  return { ...field, x, width: Math.max(...workers.map(({ box }) => box.x + box.width)) - x };
}

function placesOf(
  marks: Pick<
    Frame,
    'machines' | 'components' | 'pods' | 'groups' | 'owners' | 'services' | 'cards'
  >,
): Map<string, Box> {
  const places = new Map<string, Box>();
  const lists = [
    marks.machines,
    marks.components,
    marks.groups,
    marks.owners,
    marks.services,
    marks.cards,
    marks.pods,
  ];
  for (const list of lists) for (const { key, box } of list) places.set(key, box);
  return places;
}

function boundsOf(
  machines: readonly MachineGlyph[],
  notes: readonly NoteGlyph[],
  viewport: Viewport,
): Box {
  // An unfolded rank ends with the note that folds it.
  const ends = notes.flatMap(({ at, isOpen }) => (isOpen === true ? [at.x + MARGIN] : []));
  let right = Math.max(viewport.width, ...ends);
  let bottom = viewport.height;
  for (const { box } of machines) {
    right = Math.max(right, box.x + box.width + MARGIN);
    bottom = Math.max(bottom, box.y + box.height + MARGIN + 10);
  }
  return { x: 0, y: 0, width: right, height: bottom };
}

/** A trunk under each row of tanks, all joined by a riser; a drop from each machine to it. */
function wiresOf(tanks: readonly Tank[]): WireGlyph[] {
  const rows = new Map<number, Tank[]>();
  for (const tank of tanks) rows.set(tank.trunkY, [...(rows.get(tank.trunkY) ?? []), tank]);
  const wires: WireGlyph[] = [];
  const riserX = tanks[0]?.riserX ?? MARGIN / 2;
  const heights = [...rows.keys()].sort((a, b) => a - b);
  for (const [y, row] of rows) {
    const ends = row.map((tank) => tank.port.x);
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
  for (const { machine, port, trunkY } of tanks) {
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

function focusOf(
  places: ReadonlyMap<string, Box>,
  attention: Attention,
  model: SceneModel,
): FocusGlyph[] {
  const ring = (key: FocusGlyph['key'], target = ''): FocusGlyph[] => {
    const box = places.get(target);
    return box === undefined ? [] : [{ key, box, radius: radiusOf(target, box, model) }];
  };
  return [
    ...[...new Set(attention.cued)].flatMap((target) => ring(`cued ${target}`, target)),
    ...(['hovered', 'selected', 'focused'] as const).flatMap((key) => ring(key, attention[key])),
  ];
}

const radiusOf = (key: string, box: Box, { owners, cards }: SceneModel): number =>
  key.startsWith('machine/')
    ? 20
    : owners.has(key) || cards.has(key) || key.startsWith('group/')
      ? 11
      : Math.min(22, box.height / 2);
