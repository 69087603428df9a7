/** Points and boxes of the scene, in pixels at a camera scale of 1. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export const centreOf = (box: Box): Point => ({
  x: box.x + box.width / 2,
  y: box.y + box.height / 2,
});

export const topOf = (box: Box): Point => ({ x: box.x + box.width / 2, y: box.y });

export const bottomOf = (box: Box): Point => ({ x: box.x + box.width / 2, y: box.y + box.height });

export const inset = (box: Box, by: number): Box => ({
  x: box.x + by,
  y: box.y + by,
  width: Math.max(0, box.width - 2 * by),
  height: Math.max(0, box.height - 2 * by),
});

/** Returns the smallest box that contains all of these. */
export function boundingBox(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return { x, y, width: right - x, height: bottom - y };
}

export const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** Rounds to one decimal, which keeps the markup short and the same in every browser. */
export const round = (value: number): number => Math.round(value * 10) / 10;

/** The path of a message: a polyline, with the distance to each corner. */
export interface Route {
  readonly points: readonly Point[];
  /** Distance from the start to each point. */
  readonly lengths: readonly number[];
}

export function routeOf(points: readonly Point[]): Route {
  const lengths = [0];
  for (let index = 1; index < points.length; index += 1) {
    const [from, to] = [points[index - 1] as Point, points[index] as Point];
    lengths.push((lengths[index - 1] as number) + Math.hypot(to.x - from.x, to.y - from.y));
  }
  return { points, lengths };
}

/** Returns the point at a fraction (0 to 1) of a route. */
export function pointAlong(route: Route, share: number): Point {
  const last = route.points.length - 1;
  const wanted = Math.min(1, Math.max(0, share)) * (route.lengths[last] as number);
  let index = 1;
  while (index < last && (route.lengths[index] as number) < wanted) index += 1;
  const [from, to] = [route.points[index - 1] as Point, route.points[index] ?? route.points[0]];
  const start = route.lengths[index - 1] as number;
  const span = (route.lengths[index] ?? start) - start;
  const part = span > 0 ? (wanted - start) / span : 0;
  const end = to as Point;
  return { x: from.x + (end.x - from.x) * part, y: from.y + (end.y - from.y) * part };
}
