/** Draws a tile of the map. Its size does not depend on its Pods or its replicas, so scaling moves nothing. */
import type { DisplayState, PodView } from '../../../worker/protocol.ts';
import type { Box } from '../../geometry.ts';
import { severityOf } from '../../text.ts';
import type { DrawingContext } from '../detail.ts';
import { drawNode } from '../draw-node.ts';
import { statusSpan } from '../draw-pods.ts';
import { countOf } from '../facts.ts';
import {
  fittingSpan,
  type Glyph,
  LINE,
  moved,
  type PlacedSpan,
  shorten,
  type Size,
  span,
  type Span,
} from '../glyph.ts';
import { byName, COLUMN, type GraphNode, podsOf } from '../graph.ts';
import type { ApplicationMessages } from '../messages.ts';
import { isExternal, type Tile } from './tiles.ts';

/** A workload names its Services' kind, shows only their ports, or has a single line. */
export type TileForm = 'worded' | 'ports' | 'line';

export interface TileContext {
  readonly form: TileForm;
  readonly messages: ApplicationMessages;
  /** The tiles whose names need their namespace. */
  readonly qualified: ReadonlySet<Tile>;
}

const PADDING = 7;
const GAP = 4;
const DOT = 12;
/** The room beside the name for the sign of a stand-in. */
const MARK_ROOM = 13;
const HEIGHTS = { worded: 33, ports: 33, line: 20 };
/** The least room for the count and the Pods. */
const POD_ROOM = { worded: 72, ports: 56, line: 22 };
const MAX_NAME = { worded: 32, ports: 26, line: 24 };
const MAX_SERVICES = 3;

const nodeContext = ({ messages }: TileContext): DrawingContext => ({
  pods: 'dot',
  labels: 'none',
  hasFacts: false,
  isInline: true,
  podsPerRow: 3,
  slots: new Map(),
  messages,
});

function nameOf(tile: Tile, { form, qualified }: TileContext): string {
  const { namespace, name, kind } = tile.node;
  const prefix = qualified.has(tile) ? `${shorten(namespace, 14)}/` : '';
  return prefix + shorten(name || kind, MAX_NAME[form]);
}

/** A small shape inside a tile, for an object that belongs to the workload. */
interface Chip {
  readonly key: string;
  readonly shape: Glyph['shape'];
  readonly text: Span;
}

function chipsOf({ key, node, services, claims }: Tile, { form }: TileContext): Chip[] {
  const most = form === 'line' ? 1 : MAX_SERVICES;
  // If some have no room, those that can be reached from outside stay.
  const shown = services
    .toSorted((a, b) => Number(isExternal(b)) - Number(isExternal(a)))
    .slice(0, most);
  const chips = shown.map((each, index): Chip => {
    const { type = '', ports: [port] = [] } = each.service ?? {};
    const isWorded = form === 'worded' && index === 0;
    const short = type === 'LoadBalancer' ? 'LB' : type;
    const word = isExternal(each) ? (isWorded ? type : short) : isWorded || !port ? 'Service' : '';
    const text = span('kind', `${word} ${port ? `:${parseInt(port)}` : ''}`.trim());
    return { key: each.key, shape: 'service', text };
  });
  if (form === 'line') return chips;
  if (services.length === 0)
    chips.push({ key: `kind/${key}`, shape: 'summary', text: span('kind', node.kind) });
  // A StatefulSet has the room before its first claim exists.
  if (claims.length > 0 || node.owner?.claimTemplates?.length)
    chips.push({
      key: claims[0]?.key ?? `claim/${key}`,
      shape: claims.length > 0 ? 'card' : 'slot',
      text: span('kind', 'PVC'),
    });
  return chips;
}

const chipWidth = ({ shape, text }: Chip): number => text.width + (shape === 'summary' ? 0 : 8);

export function measureTile(tile: Tile, context: TileContext): Size {
  const { form } = context;
  if (tile.node.column !== COLUMN.workload) {
    const { width, height } = drawNode(
      { ...tile.node, name: nameOf(tile, context) },
      nodeContext(context),
    );
    return { width, height };
  }
  const name = span('name', nameOf(tile, context)).width + MARK_ROOM;
  const rest = chipsOf(tile, context).reduce(
    (sum, chip) => sum + chipWidth(chip) + GAP,
    POD_ROOM[form],
  );
  return {
    width: (form === 'line' ? name + GAP + rest : Math.max(name, rest)) + 2 * PADDING,
    height: HEIGHTS[form],
  };
}

/** Returns a workload's state. One that serves nothing stands out, also if it is scaled to zero. */
function lookOf(node: GraphNode, worst: PodView | undefined): DisplayState {
  const { owner, kind } = node;
  if (owner?.isTerminating) return 'terminating';
  if (!owner || kind.endsWith('Job')) return worst?.look ?? 'succeeded';
  if (owner.ready > 0) return owner.ready >= owner.wanted ? 'ready' : 'running';
  return worst?.look === 'backoff' || worst?.look === 'failed' ? worst.look : 'running';
}

/** Draws as many Pods as fit, and outlines for those that are missing. The worst are kept. */
function drawDots(node: GraphNode, { x, y, width }: Omit<Box, 'height'>): Glyph[] {
  const pods = podsOf(node);
  const most = Math.floor((width + 2) / (DOT + 2));
  const shown = pods
    .toSorted((a, b) => severityOf(b.look) - severityOf(a.look))
    .slice(0, Math.max(0, most))
    .sort((a, b) => a.createdAt - b.createdAt || byName(a, b));
  const wanted = node.kind.endsWith('Job') ? 0 : (node.owner?.wanted ?? 0);
  return Array.from({ length: Math.max(shown.length, Math.min(most, wanted)) }, (_, index) => {
    const box = { x: x + index * (DOT + 2), y, width: DOT, height: DOT, spans: [] };
    const pod = shown[index];
    return pod
      ? { ...box, key: pod.uid, shape: 'pod', look: pod.look, versionColour: pod.versionColour }
      : { ...box, key: `slot/${node.key}/${index}`, shape: 'slot' };
  });
}

export function drawTile(tile: Tile, box: Box, context: TileContext): Glyph[] {
  const { node, key } = tile;
  const { owner, pod } = node;
  if (node.column !== COLUMN.workload) {
    const { glyphs } = drawNode({ ...node, name: nameOf(tile, context) }, nodeContext(context));
    return glyphs.map((glyph) => ({ ...glyph, ...box }));
  }
  const isLine = context.form === 'line';
  const name = { ...span('name', nameOf(tile, context)), x: PADDING, y: isLine ? 3 : 1 };
  const y = isLine ? 3 : 16;
  let x = PADDING + (isLine ? name.width + GAP : 0);
  const spans: PlacedSpan[] = [name];
  const parts = chipsOf(tile, context).flatMap((chip): Glyph[] => {
    const [left, width] = [x, chipWidth(chip)];
    x += width + GAP;
    if (chip.shape === 'summary') spans.push({ ...chip.text, x: left, y });
    const text = { ...chip.text, x: 4, y: 0 };
    return chip.shape === 'summary'
      ? []
      : [{ key: chip.key, shape: chip.shape, x: left, y, width, height: LINE, spans: [text] }];
  });
  const end = box.width - PADDING - (isLine ? MARK_ROOM : 0);
  const [worst] = podsOf(node).sort((a, b) => severityOf(b.look) - severityOf(a.look));
  const look = lookOf(node, worst);
  const isDown = owner !== undefined && !node.kind.endsWith('Job') && owner.ready === 0;
  function write(text: Span): void {
    spans.push({ ...text, x, y });
    x += text.width + GAP;
  }
  if (pod) {
    if (!isLine) write(statusSpan(pod, end - x, context));
  } else {
    const count = owner ? countOf(owner) : `${podsOf(node).length}`;
    if (isLine ? !worst : !(isDown && worst)) write(fittingSpan('status', [count], end - x));
    // Without a ready Pod, the reason says more than the count.
    const dots = drawDots(node, { x, y: y + 1, width: isDown && worst ? DOT : end - x });
    parts.push(...dots);
    x += dots.length * (DOT + 2) + 1;
    if (isDown && !isLine && worst) write(statusSpan(worst, end - x + GAP, context));
  }
  const shape = pod ? 'pod' : 'workload';
  return [{ key, shape, look, isDown, ...box, spans }, ...moved(parts, box)];
}
