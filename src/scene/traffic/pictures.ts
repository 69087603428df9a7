/** Describes both views in one form, so that the same code draws visitors on them. */
import type { PodView } from '../../worker/protocol.ts';
import { callLine } from '../application/draw-call.ts';
import { type EdgeGlyph, isAssumed } from '../application/draw-edge.ts';
import type { ApplicationLayout } from '../application/layout.ts';
import { routeBetween } from '../cards/route.ts';
import type { Frame } from '../frame.ts';
import { type Box, inset, type Point } from '../geometry.ts';
import type { SceneModel } from '../model.ts';

export interface FlowPicture {
  readonly boxes: ReadonlyMap<string, Box>;
  readonly bounds: Box;
  /** Returns the key of the box that shows a Pod's counts. */
  placeOf(pod: PodView): string | undefined;
  /** Whether the lines of all calls between services can be told apart. */
  readonly hasRoomForUpstreams: boolean;
  /** Returns the point at which a box's counts end, unless a label is there. */
  countsAt(key: string, box: Box): Point;
  /** Returns the key of the box at which lines to a Pod end. */
  entryOf(pod: PodView): string | undefined;
  /** Returns the key of the box from which a Pod's own calls start: its workload, if that is drawn. */
  exitOf(pod: PodView): string | undefined;
  /** Returns the points of a line: the view's own if it has one, or else one through the gaps. */
  lineBetween(from: string, to: string): readonly Point[] | undefined;
  /** Returns the type of the assumed call that the view draws between two boxes. */
  readonly assumedCall?: (from: string, to: string) => EdgeGlyph['type'] | undefined;
  /** Returns the key of the box around this one, if it is only a part of a tile. */
  readonly tileOf?: (key: string) => string;
  /** The small shapes that badges must not cover. */
  readonly signs?: readonly Box[];
  /** The only boxes that have a button for visitors while they have none. Undefined for all. */
  readonly entrances?: ReadonlySet<string> | undefined;
}

/** A narrower Pod has no room for its counts. */
const MIN_POD_WIDTH = 30;
/** Among more boxes, the search for a free route would delay a frame. */
const MAX_OBSTACLES = 100;

/** The routes that were found. Most frames move no box. */
let cache = { signature: '', routes: new Map<string, Point[] | undefined>() };

function router(
  boxes: FlowPicture['boxes'],
  obstacles: readonly Box[],
): FlowPicture['lineBetween'] {
  let signature: string | undefined;
  const describe = ({ x, y, width, height }: Box): string => `${x} ${y} ${width} ${height}`;
  return (from, to) => {
    const [start, end] = [boxes.get(from), boxes.get(to)];
    if (!start || !end || obstacles.length > MAX_OBSTACLES) return undefined;
    signature ??= obstacles.map(describe).join();
    if (signature !== cache.signature) cache = { signature, routes: new Map() };
    const key = `${describe(start)}>${describe(end)}`;
    if (!cache.routes.has(key)) cache.routes.set(key, routeBetween(start, end, obstacles));
    return cache.routes.get(key);
  };
}

/** Returns the uids of a Pod's workload, of its controller, and its own. */
const ancestryOf = ({ uid, owner = '' }: PodView, { owners }: SceneModel): string[] => [
  owners.get(owner)?.owner ?? '',
  owner,
  uid,
];

export function nodePicture(frame: Frame, model: SceneModel): FlowPicture {
  const { places: boxes, owners, services, cards, pods, groups, components } = frame;
  const glyphs = [...owners, ...services, ...cards, ...pods, ...groups, ...components];
  const route = router(
    boxes,
    glyphs.map(({ box }) => box),
  );
  const placeOf = ({ uid, node, owner }: PodView): string | undefined =>
    [`group/${node}/${owner}`, uid, `group/${node}/others`].find((key) => boxes.has(key));
  return {
    boxes,
    bounds: frame.bounds,
    placeOf,
    hasRoomForUpstreams: false,
    countsAt: (key, { x, y, width, height }) => ({
      x: x + width + 3,
      y: model.services.has(key) || model.cards.has(key) ? y + height : y - 2,
    }),
    entryOf: placeOf,
    exitOf: (pod) => ancestryOf(pod, model).find((key) => boxes.has(key)),
    lineBetween(from, to) {
      return frame.lines.find(({ key }) => key === `${from}>${to}`)?.points ?? route(from, to);
    },
  };
}

export function applicationPicture(
  { glyphs, edges, standIns, map, ...size }: ApplicationLayout,
  model: SceneModel,
): FlowPicture {
  const boxes = new Map(glyphs.map((glyph) => [glyph.key, glyph]));
  const obstacles = glyphs.filter(({ shape }) => shape !== 'slot' && shape !== 'bar');
  // A call must not start or end where a reference does.
  const ports = edges
    .filter(({ isRemote }) => !isRemote)
    .flatMap(({ tail, tip }) => [tail, tip])
    .map(({ x, y }) => ({ x: x - 2, y: y - 2, width: 4, height: 4 }));
  const route = router(boxes, [...obstacles, ...ports]);
  const workloadOf = (pod: PodView): string | undefined =>
    ancestryOf(pod, model).find((key) => boxes.has(key));
  const tileOf = (key: string): string => map?.tileKeys.get(key) ?? key;
  const arrows = new Map(
    edges
      .filter(({ isRemote }) => !isRemote)
      .map((edge) => [`${tileOf(edge.from)}>${tileOf(edge.to)}`, edge]),
  );
  const arrowBetween = (from: string, to: string): EdgeGlyph | undefined =>
    arrows.get(`${tileOf(from)}>${tileOf(to)}`);
  const dots = map ? glyphs.filter(({ shape, spans }) => shape === 'pod' && !spans.length) : [];
  return {
    boxes,
    tileOf,
    signs: [...dots, ...standIns.map((sign) => inset(sign, 3))],
    entrances: map?.entrances,
    assumedCall(from, to) {
      const edge = arrowBetween(from, to);
      return edge && isAssumed(edge) ? edge.type : undefined;
    },
    bounds: { x: 0, y: 0, width: size.width, height: size.height },
    placeOf: (pod) =>
      (boxes.get(pod.uid)?.width ?? 0) >= MIN_POD_WIDTH ? pod.uid : workloadOf(pod),
    hasRoomForUpstreams: true,
    countsAt(key) {
      const { x, y, width, height } = boxes.get(tileOf(key)) as Box;
      if (map) return { x: x + width - 3, y: y + height - 9 };
      return { x: x + width, y: y + height - (model.pods.has(key) && height > 30 ? 4 : 0) };
    },
    entryOf: workloadOf,
    exitOf: workloadOf,
    lineBetween(from, to) {
      if (tileOf(from) === tileOf(to)) return undefined;
      const edge = arrowBetween(from, to);
      if (edge) return edge.points ?? pointsOnCurve(edge.path, edge.tip);
      const [start, end] = [boxes.get(from), boxes.get(to)];
      return (start && end && callLine(start, end, obstacles)) ?? route(from, to);
    },
  };
}

/** Returns points along an SVG path of one cubic curve, and the tip of its arrow. */
function pointsOnCurve(path: string, tip: Point): Point[] {
  const numbers = path.slice(1).split(/[C,]/).map(Number);
  const steps = 16;
  const points = Array.from({ length: steps + 1 }, (_, step) => {
    const t = step / steps;
    const weights = [(1 - t) ** 3, 3 * t * (1 - t) ** 2, 3 * t ** 2 * (1 - t), t ** 3];
    const along = (axis: number): number =>
      weights.reduce((sum, weight, index) => sum + weight * (numbers[2 * index + axis] ?? 0), 0);
    return { x: along(0), y: along(1) };
  });
  return [...points, tip];
}
