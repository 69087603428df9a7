/** Canvas drawing over the SVG: the camera, the colours, and dots for Pods too numerous for capsules. */
import type { DisplayState } from '../worker/protocol.ts';
import type { Dot } from './frame.ts';

export interface Camera {
  readonly x: number;
  readonly y: number;
  readonly k: number;
}

/** Colours of the theme, read once from the page's style. */
export interface Palette {
  readonly [name: string]: string;
}

const NAMES = [
  'ink',
  'quiet',
  'accent',
  'backdrop',
  'ready',
  'running',
  'waiting',
  'warning',
  'failed',
  'leaving',
  'lost',
  'done',
  'lit',
  'read',
  'write',
  'watch',
  'answer',
  'packet',
  'etcd',
] as const;

export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element);
  return Object.fromEntries(
    NAMES.map((name) => [name, style.getPropertyValue(`--${name}`).trim()]),
  );
}

const LOOK_COLOUR: Readonly<Record<DisplayState, string>> = {
  pending: 'waiting',
  pulling: 'waiting',
  creating: 'waiting',
  running: 'running',
  ready: 'ready',
  backoff: 'warning',
  terminating: 'leaving',
  unknown: 'lost',
  succeeded: 'done',
  failed: 'failed',
};

export function clearCanvas(context: CanvasRenderingContext2D): void {
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.clearRect(0, 0, context.canvas.width, context.canvas.height);
}

export function applyCamera(
  context: CanvasRenderingContext2D,
  camera: Camera,
  ratio: number,
): void {
  const scale = camera.k * ratio;
  context.setTransform(scale, 0, 0, scale, camera.x * ratio, camera.y * ratio);
}

/** Draws all dots, with one path for each display state. */
export function drawDots(
  context: CanvasRenderingContext2D,
  dots: readonly Dot[],
  palette: Palette,
  highlighted?: ReadonlySet<string>,
): void {
  const batches = new Map<string, Dot[]>();
  for (const dot of dots) {
    const key = `${dot.look}/${highlighted?.has(dot.uid) === false || (dot.isQuiet && /ready|running/.test(dot.look))}`;
    const batch = batches.get(key);
    if (batch === undefined) batches.set(key, [dot]);
    else batch.push(dot);
  }
  for (const [key, batch] of batches) drawBatch(context, batch, key, palette);
  context.globalAlpha = 1;
}

function drawBatch(
  context: CanvasRenderingContext2D,
  batch: readonly Dot[],
  key: string,
  palette: Palette,
): void {
  const [look, faint] = key.split('/') as [DisplayState, string];
  const colour = palette[LOOK_COLOUR[look]] ?? '#888';
  context.globalAlpha = faint === 'true' ? 0.35 : 1;
  const isHollow = look === 'pending' || look === 'pulling' || look === 'creating';
  context.beginPath();
  for (const { x, y, width, height } of batch) {
    if (height < 5) context.rect(x, y, width, height);
    else context.roundRect(x, y, width, height, height * 0.45);
  }
  if (isHollow || look === 'terminating') {
    context.strokeStyle = colour;
    context.lineWidth = 1.2;
    context.setLineDash(look === 'pending' ? [2.5, 2] : []);
    context.stroke();
    context.setLineDash([]);
  } else if (look === 'ready' && (batch[0]?.height ?? 0) > 6) {
    // A light fill, as in a capsule: many solid dots would hide the failing ones.
    context.fillStyle = palette['lit'] ?? colour;
    context.fill();
    context.strokeStyle = colour;
    context.lineWidth = 1;
    context.stroke();
  } else {
    context.fillStyle = colour;
    context.fill();
  }
  if (look === 'backoff' || look === 'failed' || look === 'unknown')
    strike(context, batch, palette);
}

/** Strikes dots through, so that a problem is shown by shape as well as by colour. */
function strike(context: CanvasRenderingContext2D, batch: readonly Dot[], palette: Palette): void {
  context.beginPath();
  for (const { x, y, width, height } of batch) {
    context.moveTo(x + width * 0.62, y - 0.5);
    context.lineTo(x + width * 0.4, y + height + 0.5);
  }
  context.strokeStyle = palette['backdrop'] ?? '#000';
  context.lineWidth = 1.6;
  context.stroke();
}
