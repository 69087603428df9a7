/** Places the numbers of commands along a chart. Those that would overlap share a marker. */

export const markerWidth = 46;

export interface ActionMarker {
  /** The marker's centre, in pixels. */
  readonly x: number;
  readonly numbers: readonly number[];
}

/** @param points the commands, from left to right. */
export function placeMarkers(
  points: readonly { readonly x: number; readonly number: number }[],
  width: number,
): ActionMarker[] {
  const markers: { x: number; numbers: number[] }[] = [];
  for (const point of points) {
    const x = Math.max(markerWidth / 2, Math.min(point.x, width - markerWidth / 2));
    const last = markers.at(-1);
    if (last !== undefined && x - last.x < markerWidth) last.numbers.push(point.number);
    else markers.push({ x, numbers: [point.number] });
  }
  return markers;
}

export const markerLabel = ({ numbers }: ActionMarker): string =>
  numbers.length > 2 ? `${numbers[0]}…${numbers.at(-1)}` : numbers.join();
