/** Makes runs small enough to store. */
import type { Run, Sign } from '../lanes.ts';
import { placeOf, timeAxisOf } from './time-axis.ts';

/** The widest axis has about this many places for signs. */
const places = 100;
const width = 800;

/** Leaves out the requests that the drawing would merge. The first and the last of each result stay. */
export function thinRuns(runs: readonly Run[]): Run[] {
  const axis = timeAxisOf(runs, 0, width);
  return runs.map((run) => ({
    ...run,
    lanes: run.lanes.map((lane) => {
      const last = new Map<Sign['shape'], number>();
      const ends = (['success', 'failure'] as const).map((shape) =>
        lane.signs.findLast((sign) => sign.shape === shape),
      );
      const signs = lane.signs.filter((sign) => {
        const x = placeOf(axis, sign.at - run.zero);
        const isNeeded = sign.shape === 'event' || sign.label !== undefined || ends.includes(sign);
        if (!isNeeded && x - (last.get(sign.shape) ?? -Infinity) < width / places) return false;
        last.set(sign.shape, x);
        return true;
      });
      return { ...lane, signs };
    }),
  }));
}
