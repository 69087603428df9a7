/** Lays out a statechart: boxes in two columns, arrows between them, and labels where they fit. */
import type { Box, Point } from '../../../scene/geometry.ts';
import type { ChartShape } from '../../../worker/protocol.ts';
import { placements } from './placements.ts';
import { PORT_X, routeLinks } from './router.ts';

/** The pixels of one grid step. The other sizes are in grid steps. */
const UNIT = 8;
const BOX = { width: 18, height: 4 };
const ROW_GAP = 3;
/** A low layout's boxes have one line, without the state's id. */
const LOW = { height: 3, rowGap: 2, stub: 1.375 };
const MARGIN = 3;
const GUTTER = { narrow: 5, wide: 14 };
/** A label has 11 px, but its letters are set as closely as at this size. */
const LABEL = { size: 10.5, height: 13, padding: 4 };

export interface StateBox extends Box {
  readonly id: string;
  readonly isFinal: boolean;
  /** Whether a transition leaves it and enters it again. */
  readonly hasLoop: boolean;
}

/** The arrow for all transitions from one state to another. */
export interface Edge {
  /** Empty for the start, and `*` for an event that every state handles. */
  readonly from: string;
  readonly to: string;
  readonly events: readonly string[];
  /** Its ends and corners. */
  readonly points: readonly Point[];
  readonly label: (Box & { readonly text: string }) | undefined;
}

/** All sizes are in pixels. */
export interface ChartLayout {
  readonly bounds: Box;
  readonly states: readonly StateBox[];
  readonly edges: readonly Edge[];
}

type Connection = Pick<Edge, 'from' | 'to' | 'events'>;

/** @param labelOf returns the text for an arrow. */
export function layOutChart(
  shape: ChartShape,
  labelOf: (connection: Connection) => string,
  isWide: boolean,
  isLow: boolean,
): ChartLayout {
  const boxes = placeStates(shape, isWide ? GUTTER.wide : GUTTER.narrow, isLow);
  const boxOf = (id: string) => boxes.find((box) => box.id === id) as StateBox;
  const connections = connectionsOf(shape);
  const stubs = connections.filter(({ from }) => from === '' || from === '*');
  const links = connections
    .filter((each) => !stubs.includes(each))
    .map((connection) => ({ connection, from: boxOf(connection.from), to: boxOf(connection.to) }));
  const reserved = stubs.map(({ from, to }) => {
    const { x, y } = boxOf(to);
    return { x: x + PORT_X - 1, y: y - 2, width: from === '' ? 2 : BOX.width - PORT_X, height: 2 };
  });
  const size = {
    x: Math.max(...boxes.map(({ x }) => x)) + BOX.width + MARGIN,
    y: Math.max(...boxes.map(({ y, height }) => y + height)) + MARGIN,
  };
  const routes = routeLinks(links, boxes, reserved, size);
  const lines = [
    ...stubs.map((stub) => {
      const { x, y } = boxOf(stub.to);
      return {
        ...stub,
        points: [y - (isLow ? LOW.stub : 2), y].map((end) => toPixels({ x: x + PORT_X, y: end })),
      };
    }),
    ...links.map((link) => ({
      ...link.connection,
      points: cornersOf(routes.get(link) ?? []).map(toPixels),
    })),
  ];
  const states = boxes.map((box) => ({
    ...box,
    ...toPixels(box),
    width: box.width * UNIT,
    height: box.height * UNIT,
  }));
  const segments = lines.flatMap(({ points }) => segmentsOf(points));
  const room = isWide
    ? grow(boundsOf(states), 90, 24)
    : grow(boundsOf([...states, ...segments]), 2, isLow ? 4 : 2);
  const obstacles = [
    ...states.map((box) => grow(box, 1, 1)),
    // The badge with a state's count.
    ...states
      .filter(({ isFinal }) => !isFinal)
      .map(({ x, y, width }) => ({ x: x + width - 14, y: y - 10, width: 20, height: 10 })),
    ...segments.map((box) => grow(box, 2, 2)),
  ];
  const edges = lines
    .toSorted((a, b) => a.points.length - b.points.length)
    .map((line) => {
      const others = lines.filter((other) => other !== line && other.to === line.to);
      const shared = others.flatMap(({ points }) => segmentsOf(points));
      const label =
        line.from === ''
          ? undefined
          : placeLabel(labelOf(line), line.points, { obstacles, shared, room });
      if (label !== undefined) obstacles.push(label);
      return { ...line, label };
    });
  const labels = edges.flatMap(({ label }) => label ?? []);
  return {
    bounds: grow(boundsOf([...states, ...segments, ...labels]), 6, isLow ? 3 : 6),
    states,
    edges,
  };
}

function placeStates(
  { id, states, arrows }: ChartShape,
  gutter: number,
  isLow: boolean,
): StateBox[] {
  const rows = (placements[id] ?? []).map((row) => row.split(' '));
  for (const state of states) if (!rows.flat().includes(state.id)) rows.push([state.id]);
  const { height, rowGap } = isLow ? LOW : { height: BOX.height, rowGap: ROW_GAP };
  return rows.flatMap((ids, row) =>
    ids.flatMap((placed, column) =>
      states
        .filter((state) => state.id === placed)
        .map((state) => ({
          ...state,
          width: BOX.width,
          height,
          x: MARGIN + column * (BOX.width + gutter),
          y: MARGIN + row * (height + rowGap),
          hasLoop: arrows.some(({ from, to }) => from === placed && to === placed),
        })),
    ),
  );
}

/** Groups the transitions by their two states. An event that all of many states handle gets one arrow. */
function connectionsOf({ states, arrows }: ChartShape): Connection[] {
  const sources = states.filter(({ isFinal }) => !isFinal);
  const isFromAny = (to: string, event: string): boolean =>
    sources.length > 3 &&
    sources.every(({ id }) =>
      arrows.some((each) => each.from === id && each.to === to && each.event === event),
    );
  const connections = new Map<string, Connection>();
  for (const { to, event, ...arrow } of arrows) {
    if (arrow.from === to) continue;
    const from = isFromAny(to, event) ? '*' : arrow.from;
    const known = connections.get(`${from} ${to}`)?.events ?? [];
    connections.set(`${from} ${to}`, { from, to, events: [...new Set([...known, event])] });
  }
  return [{ from: '', to: states[0]?.id ?? '', events: [] }, ...connections.values()];
}

const toPixels = ({ x, y }: Point): Point => ({ x: x * UNIT, y: y * UNIT });

const cornersOf = (route: readonly Point[]): Point[] =>
  route.filter((_, index) => {
    const [before, after] = [route[index - 1], route[index + 1]];
    return !before || !after || (before.x !== after.x && before.y !== after.y);
  });

/** Returns a line's straight parts, as boxes without width or without height. */
export const segmentsOf = (points: readonly Point[]): Box[] =>
  points.slice(1).map((end, index) => boundsOf([points[index] as Point, end]));

function boundsOf(parts: readonly (Point & Partial<Box>)[]): Box {
  const x = Math.min(...parts.map((part) => part.x));
  const y = Math.min(...parts.map((part) => part.y));
  const width = Math.max(...parts.map((part) => part.x + (part.width ?? 0))) - x;
  return { x, y, width, height: Math.max(...parts.map((part) => part.y + (part.height ?? 0))) - y };
}

const grow = ({ x, y, width, height }: Box, dx: number, dy: number): Box => ({
  x: x - dx,
  y: y - dy,
  width: width + 2 * dx,
  height: height + 2 * dy,
});

export const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const contains = (outer: Box, { x, y, width, height }: Box): boolean =>
  x >= outer.x &&
  y >= outer.y &&
  x + width <= outer.x + outer.width &&
  y + height <= outer.y + outer.height;

/** Estimates a text's width in pixels. */
export const textWidth = (text: string, size: number): number =>
  [...text].reduce((sum, char) => sum + charWidth(char), 0) * size;

/** Returns a character's width in em. A Chinese character is as wide as it is high. */
function charWidth(char: string): number {
  if (char > '\u2e7f') return 1;
  if (/[A-Zmw…]/.test(char)) return 0.78;
  return /[ ilftjr.,:]/.test(char) ? 0.32 : 0.58;
}

interface LabelSpace {
  readonly obstacles: readonly Box[];
  /** The lines of other arrows to the same state. A label beside one would be ambiguous. */
  readonly shared: readonly Box[];
  readonly room: Box;
}

/** Returns the first free place beside a line, from its start on. */
function placeLabel(text: string, points: readonly Point[], space: LabelSpace): Edge['label'] {
  const { height, padding } = LABEL;
  const width = textWidth(text, LABEL.size);
  const isStraight = points.length === 2;
  const candidates = segmentsOf(points).flatMap((segment) =>
    [0.5, 0.25, 0.75, 0.1, 0.9].flatMap((share) => {
      const [x, y] = [segment.x + share * segment.width, segment.y + share * segment.height];
      const isShared = space.shared.some((other) => contains(other, { x, y, width: 0, height: 0 }));
      if (isShared && !isStraight) return [];
      if (segment.width === 0)
        return [x + padding + 2, x - padding - 2 - width].map((left) => ({
          x: left,
          y: y - height / 2,
        }));
      return segment.width < width / 2
        ? []
        : [y - 2 - height, y + 2].map((top) => ({ x: x - width / 2, y: top }));
    }),
  );
  return candidates
    .map((corner) => ({ ...corner, width, height, text }))
    .find(
      (box) => contains(space.room, box) && !space.obstacles.some((other) => overlaps(box, other)),
    );
}

/** Returns the SVG path of a line, with rounded corners. */
export function pathOf(points: readonly Point[]): string {
  const towards = (from: Point, to: Point, by: number): string =>
    `${from.x + by * Math.sign(to.x - from.x)} ${from.y + by * Math.sign(to.y - from.y)}`;
  return points
    .map((point, index) => {
      const [before, after] = [points[index - 1], points[index + 1]];
      if (before === undefined) return `M${point.x} ${point.y}`;
      if (after === undefined) return `L${towards(point, before, 3)}`;
      return `L${towards(point, before, 4)}Q${point.x} ${point.y} ${towards(point, after, 4)}`;
    })
    .join('');
}

/** Returns the SVG path of a line's arrowhead. */
export function headOf(points: readonly Point[]): string {
  const [before, tip] = points.slice(-2);
  if (before === undefined || tip === undefined) return '';
  const [dx, dy] = [Math.sign(tip.x - before.x), Math.sign(tip.y - before.y)];
  return `M${tip.x} ${tip.y}l${-6 * dx + 3.5 * dy} ${-6 * dy + 3.5 * dx}l${-7 * dy} ${-7 * dx}z`;
}
