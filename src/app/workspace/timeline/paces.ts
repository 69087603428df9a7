/** The choices of the speed menu. */
import type { Pace } from '../../../worker/protocol.ts';

const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 5, 10, 60, 100, 1000];

/** Returns the choices in order. They include the current pace, which a lesson may set freely. */
export function listPaces(current: Pace, canExplain: boolean): Pace[] {
  if (current === 'explain') return [current, ...SPEEDS];
  const speeds = [
    ...SPEEDS.filter((speed) => speed < current),
    current,
    ...SPEEDS.filter((speed) => speed > current),
  ];
  return canExplain ? ['explain', ...speeds] : speeds;
}

/** Returns the pace for a request to run at a speed. A request to run faster never slows down. */
export const paceFor = (speed: number, chosen: Pace): number =>
  speed > 1 && chosen !== 'explain' ? Math.max(speed, chosen) : speed;
