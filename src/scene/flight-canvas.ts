/**
 * The canvas for messages in flight. Without a GPU each of its pixels is copied twice per frame, so
 * it covers only the area around the markers and moves with them.
 */
import type { Flight } from '../worker/protocol.ts';
import { applyCamera, type Camera, clearCanvas, type Palette } from './canvas.ts';
import {
  drawFlights,
  type FlightDrawOptions,
  flightPosition,
  isFlightVisible,
} from './flight-drawing.ts';
import { flightPlanner } from './flights.ts';
import type { FlightGlyph, Frame } from './frame.ts';
import type { Box } from './geometry.ts';

/** The view's size in CSS pixels, its device pixel ratio, camera and colours. */
export interface CanvasView {
  readonly width: number;
  readonly height: number;
  readonly ratio: number;
  readonly camera: Camera;
  readonly palette: Palette;
}

/** The canvas grows in steps of this many pixels, because each resize allocates memory. */
const STEP = 64;
/** The extent of a marker's tail or of a dropped message's cross, in marker radii. */
const REACH = 13;

export type FlightPainter = (
  frame: Frame,
  view: CanvasView,
  state: Pick<FlightDrawOptions, 'now' | 'isStill' | 'isReduced'> & {
    readonly flights: readonly Flight[];
  },
) => void;

/** Returns a function that routes the visible flights and draws them on this canvas. */
export function flightPainter(canvas: HTMLCanvasElement): FlightPainter {
  const planFlights = flightPlanner();
  return (frame, view, state) => {
    const flights = state.flights.filter((flight) => isFlightVisible(flight, state.now));
    const obstacles = state.isStill ? [...frame.pods, ...frame.owners, ...frame.services] : [];
    showFlights(canvas, planFlights(flights, frame), view, { ...state, obstacles });
  };
}

/** Draws the flights at one time. Hides the canvas if there are none. */
function showFlights(
  canvas: HTMLCanvasElement,
  glyphs: readonly FlightGlyph[],
  view: CanvasView,
  moment: Omit<FlightDrawOptions, 'size' | 'right'>,
): void {
  if (canvas.toggleAttribute('hidden', glyphs.length === 0)) return;
  const { camera, ratio } = view;
  const size = 3.4 / Math.min(1.8, Math.max(0.6, camera.k));
  const motion = { ...moment, size, right: (view.width - camera.x) / camera.k };
  const box = canvasBounds(glyphs, view, motion);
  const [width, height] = [Math.round(box.width * ratio), Math.round(box.height * ratio)];
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  Object.assign(canvas.style, {
    width: `${box.width}px`,
    height: `${box.height}px`,
    transform: `translate(${box.x}px,${box.y}px)`,
  });
  const context = canvas.getContext('2d') as CanvasRenderingContext2D;
  clearCanvas(context);
  applyCamera(context, { x: camera.x - box.x, y: camera.y - box.y, k: camera.k }, ratio);
  drawFlights(context, glyphs, view.palette, motion);
}

function canvasBounds(
  glyphs: readonly FlightGlyph[],
  view: CanvasView,
  motion: FlightDrawOptions,
): Box {
  const { camera } = view;
  // Labels may be anywhere in the view.
  if (motion.isStill) return { x: 0, y: 0, width: view.width, height: view.height };
  const spots = glyphs.flatMap((glyph) =>
    motion.isReduced ? glyph.route.points : flightPosition(glyph, motion.now),
  );
  const reach = REACH * motion.size * camera.k;
  const span = (axis: 'x' | 'y', most: number): [number, number] => {
    const all = spots.map((spot) => spot[axis] * camera.k + camera[axis]);
    const from = Math.max(0, Math.floor((Math.min(...all) - reach) / STEP) * STEP);
    const to = Math.min(most, Math.ceil((Math.max(...all) + reach) / STEP) * STEP);
    return [from, Math.max(STEP, to - from)];
  };
  const [[x, width], [y, height]] = [span('x', view.width), span('y', view.height)];
  return { x, y, width, height };
}
