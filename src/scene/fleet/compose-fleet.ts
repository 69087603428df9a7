/**
 * Composes the frame of a world with hollow nodes. The real machines are composed as usual, without
 * the Pods on hollow nodes. The zones are then drawn inside the machine that runs those nodes.
 */
import { compose } from '../compose.ts';
import type { Figure, Frame, LineGlyph, Overlay, Shape, Target } from '../frame.ts';
import { machineKey, type Viewport, type ViewState } from '../frame.ts';
import { bottomOf, type Box } from '../geometry.ts';
import type { SceneModel } from '../model.ts';
import { fitText, rect, text, widthOf } from '../overlay/shapes.ts';
import { matchesSelector } from '../text.ts';
import { type Census, censusOf, type Zone } from './census.ts';
import { placeFleetMachines } from './machine-layout.ts';
import type { FleetMessages } from './messages.ts';
import { formatCount, nodeProblemTexts, UNREADY_STATES, unreadyPodTexts } from './messages.ts';
import { drawNodeSquares, pitchFor } from './node-squares.ts';

const PAD = 8;
/** The height of the host's name plate, which also holds the legend. */
const PLATE = 24;
const LINE = 15;
/** A zone narrower than this has its count of Pods below its name. */
const MIN_WIDE_ZONE = 180;

/** Returns a zone's key. Like a group of Pods, a zone is zoomed into by a click. */
export const zoneKey = (name: string): string => `group/zone/${name}`;

export function composeFleet(
  model: SceneModel,
  viewport: Viewport,
  viewState: ViewState,
  messages: FleetMessages,
): Frame {
  const census = censusOf(model);
  const overlay: Overlay = {
    ...viewState.overlay,
    placeMachines: placeFleetMachines,
    isOnlyLayout: true,
    share: viewState.overlay?.share ?? ((_, { ownerArea }) => ({ ownerArea, finish: (it) => it })),
  };
  const frame = compose({ ...model, pods: census.otherPods }, viewport, { ...viewState, overlay });
  const host = frame.machines.find(({ machine }) => machine.role === 'hollow-host');
  if (host === undefined) return frame;
  const { zones, podsWhenFull } = census;
  const boxes = zoneBoxes(zones.length, host.box);
  const most = Math.max(1, ...zones.map(({ nodes }) => nodes.length));
  const figures = [legendFigure(host.machine.name, host.box, messages.legend(podsWhenFull))];
  const places = new Map(frame.places);
  const lines = [...frame.lines];
  let targets: Target[] = [];
  zones.forEach((zone, index) => {
    const [key, box] = [zoneKey(zone.name), boxes[index] as Box];
    const { shapes, room } = headingOf(zone, box, messages);
    const sizes = { pitch: pitchFor(most, room), podsWhenFull };
    const squares = drawNodeSquares(zone.nodes, room, sizes, viewport);
    figures.push(
      { key, box, shapes },
      { key: `squares/${zone.name}`, shapes: squares.paths },
      { key: `names/${zone.name}`, shapes: squares.names },
    );
    places.set(key, box);
    targets = targets.concat(squares.targets);
    lines.push(...linesTo(zone, box, frame));
  });
  for (const { key, box } of targets) places.set(key, box);
  figures.push(...focusFigures(model, census, frame, places, viewState));
  return { ...frame, lines, places, fleet: { figures, targets } };
}

function zoneBoxes(count: number, host: Box): Box[] {
  const width = (host.width - PAD * (count + 1)) / count;
  return Array.from({ length: count }, (_, index) => ({
    x: host.x + PAD + index * (width + PAD),
    y: host.y + PAD / 2,
    width,
    height: host.height - PAD / 2 - PLATE,
  }));
}

function legendFigure(name: string, host: Box, variants: readonly string[]): Figure {
  const room = host.width - widthOf(name, 'title') - 56;
  const at = { x: host.x + host.width - 16, y: host.y + host.height - 12 };
  return { key: 'legend', shapes: [text('legend end', at, fitText(variants, room))] };
}

/** Returns a zone's outline and texts, and the room that they leave for its nodes. */
function headingOf(zone: Zone, box: Box, messages: FleetMessages): { shapes: Shape[]; room: Box } {
  const [x, width] = [box.x + PAD, box.width - 2 * PAD];
  const isWide = box.width >= MIN_WIDE_ZONE;
  const lineAt = (line: number) => ({ x, y: box.y + (isWide ? 33 : 42) + line * LINE });
  const nodes = messages.hollowNodes(formatCount(zone.nodeCount));
  const problems = nodeProblemTexts(zone, messages);
  const unready = unreadyPodTexts(zone, messages);
  const worst = UNREADY_STATES.find((state) => zone.pods[state] > 0) ?? '';
  const ready = formatCount(zone.pods.ready);
  const readyTexts = [messages.podsThatAre.ready(ready), messages.readyPods(ready), ready];
  const { off, notReady } = zone.problems;
  const tone = off + notReady > 0 ? 'bad' : problems.length > 0 ? 'warn' : '';
  const nodeTexts =
    problems.length === 0
      ? [`${nodes} · ${messages.allReady}`, nodes, formatCount(zone.nodeCount)]
      : [
          [nodes, ...problems].join(' · '),
          problems.join(' · '),
          problems[notReady > 0 && off > 0 ? 1 : 0] ?? '',
        ];
  const countRoom = isWide ? ((width - widthOf(zone.name, 'title') - PAD) * 11) / 16 : width;
  const countAt = isWide ? { x: x + width, y: box.y + 16 } : lineAt(-1);
  const isDown = Math.max(off, notReady) > zone.nodeCount / 2;
  const top = lineAt(2).y - 5;
  return {
    shapes: [
      rect(isDown ? 'outline down' : 'outline', box, 10),
      text('title', { x, y: box.y + (isWide ? 16 : 12) }, zone.name),
      text(isWide ? 'count wide end' : 'count', countAt, fitText(readyTexts, countRoom)),
      text(`nodes ${tone}`, lineAt(0), fitText(nodeTexts, width)),
      text(`pods ${worst}`, lineAt(1), fitText([unready.join(' · '), unready[0] ?? ''], width)),
    ],
    room: { x, y: top, width, height: Math.max(PAD, box.y + box.height - top - PAD / 2) },
  };
}

/** Returns one line to a zone from each owner and each Service that has Pods in it. */
function linesTo({ name, samples }: Zone, box: Box, { owners, services }: Frame): LineGlyph[] {
  const lineFrom = (key: string, from: Box, share: number) => ({
    key: `${key}>${zoneKey(name)}`,
    from: bottomOf(from),
    to: { x: box.x + box.width * share, y: box.y },
    weight: 3,
  });
  return [
    ...owners
      .filter(({ key }) => samples.some(({ owner }) => owner === key))
      .map(({ key, box: from }): LineGlyph => ({
        ...lineFrom(key, from, 0.4),
        kind: 'owns',
        isTense: false,
      })),
    ...services.flatMap(({ key, box: from, service, hue }): LineGlyph[] => {
      const selected = samples.filter(
        (pod) =>
          pod.namespace === service.namespace && matchesSelector(service.selector, pod.labels),
      );
      if (selected.length === 0) return [];
      const isTense = !selected.some(({ look }) => look === 'ready');
      return [{ ...lineFrom(key, from, 0.6), kind: 'selects', isTense, hue }];
    }),
  ];
}

/**
 * Outlines the highlighted zones, hollow nodes and Pods. A Pod that is not drawn singly is given
 * its node's place, so that the outline and the camera find it.
 */
function focusFigures(
  model: SceneModel,
  census: Census,
  frame: Frame,
  places: Map<string, Box>,
  { hovered, selected, focused, cued = [] }: ViewState,
): Figure[] {
  const keys = [...new Set([hovered, selected, focused, ...cued])];
  return keys.flatMap((key) => {
    if (key === undefined || frame.places.has(key)) return [];
    const node = model.pods.get(key)?.node ?? '';
    const box = places.get(key) ?? (census.nodes.has(node) && places.get(machineKey(node)));
    if (!box) return [];
    places.set(key, box);
    const className = key === hovered && key !== selected ? 'sign light' : 'sign';
    return [{ key: `focus/${key}`, shapes: [{ tag: 'rect', class: className, ...box }] }];
  });
}
