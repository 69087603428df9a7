/** Measures and places a grid of capsules that show their text. */
import type { PodView } from '../worker/protocol.ts';
import type { PodGlyph } from './frame.ts';
import type { Box } from './geometry.ts';
import { type FaceOf, MAX_ROWS, placeParts, type PodForm } from './pod-face.ts';

/** A capsule grows to this width if there is room. */
const USUAL_WIDTH = { large: 270, medium: 250 };
/** More Pods than this are not measured. */
export const MAX_PODS = 48;

/** A way to arrange Pods: columns of capsules that have the same number of text rows. */
interface Grid {
  readonly rows: number;
  /** The least width of each column, and of all with their gaps. */
  readonly columns: readonly number[];
  readonly width: number;
  /** The number of Pods in a full column. */
  readonly depth: number;
}

const heightOf = (rows: number, form: PodForm): number => rows * form.row + 2 * form.padY;

/** Returns the grids that fit a height, in order of preference. Pods fill one column after another. */
function gridsOf(pods: readonly PodView[], form: PodForm, height: number, faceOf: FaceOf): Grid[] {
  if (pods.length > MAX_PODS) return [];
  const faces = pods.map((pod) => faceOf(pod, form));
  return [2, 1, 3, 4, 5, MAX_ROWS].flatMap((rows) => {
    const most = Math.floor((height + form.gapY) / (heightOf(rows, form) + form.gapY));
    if (most < 1) return [];
    const even = Math.ceil(pods.length / Math.ceil(pods.length / most));
    return [...new Set([even, most])].map((depth) => {
      const columns: number[] = [];
      faces.forEach(({ widths }, index) => {
        const column = Math.floor(index / depth);
        columns[column] = Math.max(columns[column] ?? 0, widths[rows - 1] ?? Infinity);
      });
      const width = columns.reduce((sum, each) => sum + each + form.gapX, -form.gapX);
      return { rows, columns, width, depth };
    });
  });
}

/** Returns the least width in which Pods fit a height. It is infinite if none is enough. */
export function gridWidth(
  pods: readonly PodView[],
  form: PodForm,
  height: number,
  faceOf: FaceOf,
): number {
  if (pods.length === 0) return 0;
  return Math.min(...gridsOf(pods, form, height, faceOf).map(({ width }) => width));
}

/** Places Pods at the top of a room. Returns undefined if they do not fit. */
export function placeGrid(
  pods: readonly PodView[],
  form: PodForm,
  room: Box,
  faceOf: FaceOf,
): PodGlyph[] | undefined {
  if (pods.length === 0) return [];
  const grid = gridsOf(pods, form, room.height, faceOf).find(
    ({ width }) => width <= room.width + 0.01,
  );
  if (grid === undefined) return undefined;
  const { rows, columns, depth } = grid;
  const spare = (room.width - grid.width) / columns.length;
  const widths = columns.map((least) =>
    Math.max(least, Math.min(least + spare, Math.max(least + 30, USUAL_WIDTH[form.size]))),
  );
  const height = heightOf(rows, form);
  return pods.map((pod, index) => {
    const column = Math.floor(index / depth);
    const x = widths.slice(0, column).reduce((sum, each) => sum + each + form.gapX, room.x);
    const width = widths[column] as number;
    const box = { x, y: room.y + (index % depth) * (height + form.gapY), width, height };
    const parts = placeParts(pod, faceOf(pod, form), form, width, rows);
    return { key: pod.uid, size: form.size, pod, box, parts };
  });
}
