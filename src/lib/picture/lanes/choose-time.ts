/** Converts between the points of a drawn picture and the times of the open session. */
import type { Rectangle, Shape, Times } from '../shapes.ts';
import { placeOf, timeAt } from './time-axis.ts';

/** A point this many pixels from a change means that change. */
const reach = 7;

export const timesIn = (shapes: readonly Shape[]): (Times & Rectangle)[] =>
  shapes.filter((shape) => shape.type === 'times');

/** Returns undefined for a time outside the run. */
export const placeOfTime = ({ axis, from, to, zero }: Times, at: number): number | undefined =>
  at < from || at > to ? undefined : placeOf(axis, at - zero);

/** Returns the time at a point, or undefined if none can be chosen there. */
export function timeAtPoint(shapes: readonly Shape[], x: number, y: number): number | undefined {
  const times = timesIn(shapes).find(
    (each) =>
      x >= each.x - reach &&
      x <= each.x + each.width + reach &&
      y >= each.y &&
      y <= each.y + each.height,
  );
  if (times === undefined) return undefined;
  const { axis, from, to, zero, changes } = times;
  const distance = (at: number): number => Math.abs(placeOf(axis, at - zero) - x);
  const [nearest] = changes
    .filter((change) => Math.abs(change.y - y) <= 12 && distance(change.at) <= reach)
    .sort((a, b) => distance(a.at) - distance(b.at));
  return Math.min(to, Math.max(from, nearest?.at ?? Math.round(zero + timeAt(axis, x))));
}
