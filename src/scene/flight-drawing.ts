/** Draws messages in flight on a canvas: their markers, routes and labels. */
import type { Flight } from '../worker/protocol.ts';
import type { Palette } from './canvas.ts';
import type { FlightGlyph } from './frame.ts';
import type { Box, Point } from './geometry.ts';
import { pointAlong, overlaps } from './geometry.ts';
import { DROPPED_VISIBLE_MS } from './model.ts';
import { shortenRequest } from './text.ts';

export interface FlightDrawOptions {
  readonly now: number;
  /** Whether playback is paused. */
  readonly isStill: boolean;
  /** Reduced motion: a message highlights its whole route instead of moving. */
  readonly isReduced: boolean;
  /** The right edge of the visible area, in scene pixels. */
  readonly right: number;
  /** The radius of a message's marker in scene pixels. It shrinks as the camera zooms in. */
  readonly size: number;
  /** The glyphs that message labels must not cover. */
  readonly obstacles: readonly { readonly box: Box }[];
}

const TAIL = 7;

/** Returns a flight's progress from 0 to 1. A vote must visibly arrive before it is counted. */
const progressOf = (flight: Flight, now: number): number =>
  (now - flight.sentAt) / Math.max(flight.kind === 'vote' ? 0 : 1, flight.dueAt - flight.sentAt);

/** Whether a flight is visible, as a marker or as the cross of a dropped message. */
export function isFlightVisible(flight: Flight, now: number): boolean {
  const share = progressOf(flight, now);
  return share >= 0 && (share <= 1 || flight.isDropped === true);
}

/** Returns the fraction of its route that a message travels: half if it is dropped. */
const reachOf = ({ flight }: FlightGlyph): number => (flight.isDropped === true ? 0.5 : 1);

/** Returns the position of a flight's marker. */
export const flightPosition = (glyph: FlightGlyph, now: number): Point =>
  pointAlong(glyph.route, Math.min(1, progressOf(glyph.flight, now)) * reachOf(glyph));

/**
 * Draws the flights.
 * @param glyphs the visible flights.
 */
export function drawFlights(
  context: CanvasRenderingContext2D,
  glyphs: readonly FlightGlyph[],
  palette: Palette,
  motion: FlightDrawOptions,
): void {
  const taken: Box[] = motion.obstacles.map(({ box }) => box);
  const most = taken.length + (motion.right < 700 ? 3 : 8);
  for (const glyph of glyphs) {
    const { flight } = glyph;
    const share = progressOf(flight, motion.now);
    if (share > 1) {
      drawDropped(context, glyph, palette, motion);
      continue;
    }
    const at = drawMarker(context, glyph, palette, { ...motion, share: share * reachOf(glyph) });
    // Labels appear only while paused. Events, Leases and heartbeats get none.
    if (
      !motion.isStill ||
      taken.length >= most ||
      /^\w+ (events|leases)|^MsgHeartbeat/.test(shortenRequest(flight.what))
    )
      continue;
    const place = drawLabel(context, glyph, at, palette, { ...motion, taken });
    if (place !== undefined) taken.push(place);
  }
  context.globalAlpha = 1;
}

function drawMarker(
  context: CanvasRenderingContext2D,
  { flight, route }: FlightGlyph,
  palette: Palette,
  motion: FlightDrawOptions & { share: number },
): Point {
  const colour =
    palette[flight.kind === 'heartbeat' ? 'ready' : flight.kind] ?? palette['accent'] ?? '#fff';
  const isFaint = flight.kind === 'read' || flight.kind === 'watch' || flight.kind === 'heartbeat';
  const radius = motion.size * (isFaint ? 0.72 : flight.kind === 'packet' ? 1.25 : 1);
  const at = pointAlong(route, motion.share);
  context.strokeStyle = colour;
  context.fillStyle = colour;
  if (motion.isReduced) return drawRoute(context, route.points, at);
  const whole = route.lengths.at(-1) ?? 1;
  context.lineCap = 'round';
  for (let step = TAIL; step >= 1; step -= 1) {
    const back = pointAlong(route, motion.share - (step * radius * 1.3) / Math.max(1, whole));
    context.globalAlpha = (isFaint ? 0.28 : 0.5) * (1 - step / (TAIL + 1));
    disc(context, back, radius * (1 - step / (TAIL + 3)));
  }
  context.globalAlpha = isFaint ? 0.6 : 1;
  if (flight.outer === undefined) disc(context, at, radius);
  else drawWrapped(context, at, radius);
  return at;
}

/** Draws a VXLAN packet: a disc inside a ring. */
function drawWrapped(context: CanvasRenderingContext2D, at: Point, radius: number): void {
  context.beginPath();
  context.arc(at.x, at.y, radius * 1.9, 0, 2 * Math.PI);
  context.lineWidth = radius * 0.4;
  context.stroke();
  disc(context, at, radius * 0.8);
}

function disc(context: CanvasRenderingContext2D, at: Point, radius: number): void {
  context.beginPath();
  context.arc(at.x, at.y, radius, 0, 2 * Math.PI);
  context.fill();
}

function drawRoute(context: CanvasRenderingContext2D, points: readonly Point[], at: Point): Point {
  context.globalAlpha = 0.7;
  context.lineWidth = 1.6;
  context.beginPath();
  points.forEach((point, index) =>
    index === 0 ? context.moveTo(point.x, point.y) : context.lineTo(point.x, point.y),
  );
  context.stroke();
  return at;
}

function drawDropped(
  context: CanvasRenderingContext2D,
  { flight, route }: FlightGlyph,
  palette: Palette,
  motion: FlightDrawOptions,
): void {
  const age = (motion.now - flight.dueAt) / DROPPED_VISIBLE_MS;
  if (age > 1) return;
  const at = pointAlong(route, 0.5);
  context.globalAlpha = 1 - age;
  context.strokeStyle = palette['failed'] ?? '#f66';
  context.lineWidth = motion.size * 0.45;
  context.beginPath();
  const reach = motion.size * (1.2 + 2 * age);
  for (const turn of [0.25, 0.75, 1.25, 1.75]) {
    const [dx, dy] = [Math.cos(turn * Math.PI), Math.sin(turn * Math.PI)];
    context.moveTo(at.x + dx * reach * 0.5, at.y + dy * reach * 0.5);
    context.lineTo(at.x + dx * reach, at.y + dy * reach);
  }
  context.stroke();
}

/** Draws a flight's label and returns its box, or undefined if it would cover something. */
function drawLabel(
  context: CanvasRenderingContext2D,
  { flight }: FlightGlyph,
  at: Point,
  palette: Palette,
  motion: FlightDrawOptions & { taken: readonly Box[] },
): Box | undefined {
  const unit = motion.size / 3.4;
  const lines = [
    shortenRequest(flight.what),
    flight.inner,
    flight.outer && `vxlan ${flight.outer}`,
  ].filter((line): line is string => line !== undefined && line !== '');
  context.font = `500 ${11 * unit}px "JetBrains Mono Variable", monospace`;
  const width = Math.max(...lines.map((line) => context.measureText(line).width)) + 12 * unit;
  const height = (lines.length * 15 + 4) * unit;
  const x = Math.max(4, Math.min(at.x + 8 * unit, motion.right - width - 4));
  const y = at.y - height - 4 * unit;
  const place = { x, y, width, height };
  if (motion.taken.some((other) => overlaps(place, other))) return undefined;
  context.globalAlpha = 0.92;
  context.fillStyle = palette['backdrop'] ?? '#000';
  context.beginPath();
  context.roundRect(x, y, width, height, 5 * unit);
  context.fill();
  context.globalAlpha = 1;
  context.fillStyle = palette['ink'] ?? '#fff';
  lines.forEach((line, index) =>
    context.fillText(line, x + 6 * unit, y + (14 + index * 15) * unit),
  );
  return place;
}
