/**
 * Draws a zone's hollow nodes as squares. Thousands of elements would make every frame slow, so all
 * squares and Pods of one state share one path.
 */
import type { PodView } from '../../worker/protocol.ts';
import { machineKey, type Shape, type Target, type Viewport } from '../frame.ts';
import { type Box, overlaps } from '../geometry.ts';
import { OPEN_SCALE } from '../pack.ts';
import { type HollowNode, POD_STATES, podStateOf } from './census.ts';

/** The largest distance between two squares. */
const MAX_PITCH = 56;
/** Sizes on the screen from which Pods are drawn singly, can be selected, and a node is named. */
const MIN_DRAWN_POD = 4;
const MIN_SELECTED_POD = 9;
const MIN_NAMED_NODE = 76;

/** The classes of the paths, from back to front. */
const PATHS = ['node', 'off', ...POD_STATES, 'stale', 'not-ready', 'cordoned'] as const;
type Paths = Record<(typeof PATHS)[number], string>;

export interface NodeSquares {
  readonly paths: Shape[];
  readonly names: Shape[];
  /** The Pods that are large enough to select, then the nodes. */
  readonly targets: Target[];
}

/** Returns the largest distance between squares at which all fit. */
export function pitchFor(count: number, { width, height }: Box): number {
  let columns = Math.max(1, Math.ceil(Math.sqrt((count * width) / height)));
  while (Math.ceil(count / columns) * (width / columns) > height && columns < count) columns += 1;
  return Math.min(MAX_PITCH, width / columns, height);
}

export function drawNodeSquares(
  nodes: readonly HollowNode[],
  room: Box,
  { pitch, podsWhenFull }: { readonly pitch: number; readonly podsWhenFull: number },
  viewport: Viewport,
): NodeSquares {
  // The page composes again for a moving camera only from `OPEN_SCALE` on.
  const isZoomed = viewport.scale >= OPEN_SCALE;
  const scale = isZoomed ? viewport.scale : 1;
  const columns = Math.floor(room.width / pitch + 0.001);
  const size = pitch - Math.max(1, pitch * 0.14);
  const paths = Object.fromEntries(PATHS.map((name) => [name, ''])) as Paths;
  const names: Shape[] = [];
  const podTargets: Target[] = [];
  const nodeTargets: Target[] = [];
  nodes.forEach((node, index) => {
    if (node.view.nodeStatus === undefined) return;
    const x = room.x + (index % columns) * pitch;
    const y = room.y + Math.floor(index / columns) * pitch;
    const box = { x, y, width: size, height: size };
    nodeTargets.push({ key: machineKey(node.view.name), box });
    const isDetailed = !isZoomed || overlaps(box, widened(viewport.view));
    const isNamed = isDetailed && size * scale >= MIN_NAMED_NODE;
    addSquare(paths, node, box, isNamed ? 5 / scale : size / 5);
    if (isNamed) names.push(nameShape(node.view.name, box, scale));
    const across = Math.ceil(Math.sqrt(Math.max(podsWhenFull, node.pods.length)));
    const podSize = (size * scale) / across;
    if (!isDetailed || podSize < MIN_DRAWN_POD) return addFill(paths, node, box, podsWhenFull);
    const placed = addPods(paths, node, inside(box, isNamed ? 20 / scale : 0), across);
    if (podSize >= MIN_SELECTED_POD) podTargets.push(...placed);
  });
  return {
    paths: PATHS.map((name) => ({ tag: 'path', class: name, d: paths[name] })),
    names,
    targets: [...podTargets, ...nodeTargets],
  };
}

const fixed = (value: number): number => Math.round(value * 100) / 100;

const rectPath = ({ x, y, width, height }: Box): string =>
  `M${fixed(x)} ${fixed(y)}h${fixed(width)}v${fixed(height)}h${-fixed(width)}z`;

/** Adds a margin to the visible area, which covers a drag until the next frame is composed. */
const widened = ({ x, y, width, height }: Box): Box => ({
  x: x - width / 10,
  y: y - height / 10,
  width: width * 1.2,
  height: height * 1.2,
});

function inside({ x, y, width }: Box, top: number): Box {
  const margin = width * 0.07;
  const size = width - 2 * margin;
  return { x: x + margin, y: y + margin + top, width: size, height: size - top };
}

/** Adds a node's square, with a diagonal if it is NotReady and a lid if it is cordoned. */
function addSquare(paths: Paths, node: HollowNode, box: Box, lidHeight: number): void {
  const { x, y, width: size } = box;
  paths[node.off ? 'off' : 'node'] += rectPath(box);
  if (node.cordoned) paths.cordoned += rectPath({ ...box, height: lidHeight });
  if (node.notReady)
    paths['not-ready'] += `M${fixed(x)} ${fixed(y + size)}l${fixed(size)} ${-fixed(size)}`;
}

/** Returns a Pod's path. On a node without power, Ready is only the last reported state. */
function pathOf(pod: PodView, node: HollowNode): keyof Paths {
  const state = podStateOf(pod);
  return node.off && state === 'ready' ? 'stale' : state;
}

/** Fills a square from the bottom, with a band for each state of its Pods. */
function addFill(paths: Paths, node: HollowNode, box: Box, podsWhenFull: number): void {
  if (node.pods.length === 0) return;
  const step = box.height / Math.max(podsWhenFull, node.pods.length);
  const counts: Partial<Record<keyof Paths, number>> = {};
  for (const pod of node.pods) {
    const name = pathOf(pod, node);
    counts[name] = (counts[name] ?? 0) + 1;
  }
  let y = box.y + box.height;
  for (const name of PATHS) {
    const height = (counts[name] ?? 0) * step;
    y -= height;
    if (height > 0) paths[name] += rectPath({ x: box.x, y, width: box.width, height });
  }
}

/** Adds each Pod as a small rectangle, in rows from the bottom. */
function addPods(paths: Paths, node: HollowNode, room: Box, across: number): Target[] {
  const [width, height] = [room.width / across, room.height / across];
  return node.pods.map((pod, index) => {
    const box = {
      x: room.x + ((index % across) + 0.1) * width,
      y: room.y + room.height - (Math.floor(index / across) + 0.9) * height,
      width: width * 0.8,
      height: height * 0.8,
    };
    paths[pathOf(pod, node)] += rectPath(box);
    return { key: pod.uid, box };
  });
}

/** Returns a node's name, at the normal text size whatever the camera's scale. */
const nameShape = (words: string, { x, y, width }: Box, scale: number): Shape => ({
  tag: 'text',
  class: 'node-name',
  transform: `translate(${fixed(x + width / 2)},${fixed(y + 18 / scale)}) scale(${1 / scale})`,
  words,
});
