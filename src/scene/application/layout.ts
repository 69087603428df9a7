/** Lays the application's graph out in a pane: in the detailed form, or else as a map. */
import { isInfrastructureNamespace } from '../../worker/protocol.ts';
import type { Box } from '../geometry.ts';
import { MANY_WORKLOADS } from '../workloads.ts';
import { standInImageOf } from './calls.ts';
import { type DetailedDrawing, drawDetails } from './draw-details.ts';
import type { EdgeGlyph } from './draw-edge.ts';
import { FONT_SIZE, type Glyph, type Size } from './glyph.ts';
import { type ApplicationGraph, type GraphNode, groupBy } from './graph.ts';
import { drawMap, type MapDrawing } from './map/draw-map.ts';
import type { ApplicationMessages } from './messages.ts';
import type { Plan } from './plan.ts';

export interface LayoutOptions extends Size {
  /** The least size of text on the screen. */
  readonly fontSize: number;
  readonly isDetailed: boolean;
  readonly messages: ApplicationMessages;
}

/** The sign on a workload that runs a stand-in. */
export interface StandInSign extends Box {
  readonly key: string;
  readonly image: string;
}

/** The picture. Its size and its glyphs are multiplied by `scale` on the screen. */
export interface ApplicationLayout extends Size {
  readonly scale: number;
  /** Whether the pane shows all of it without scrolling. */
  readonly fits: boolean;
  readonly sections: readonly Glyph[];
  readonly edges: readonly EdgeGlyph[];
  /** The objects, from back to front. */
  readonly glyphs: readonly Glyph[];
  readonly standIns: readonly StandInSign[];
  /** The form that is drawn. The other one is undefined. */
  readonly details: DetailedDrawing | undefined;
  readonly map: MapDrawing | undefined;
  readonly room: Size;
}

/** The room around the picture. */
const MARGIN = 4;
/** A small application grows until its smallest text has this size. */
const MAX_FONT_SIZE = 17;
/** More assumed calls tangle in the detailed form. */
const FEW_CALLS = 4;
const MARK_SIZE = 16;

function isLarge({ sections }: ApplicationGraph): boolean {
  const workloads = sections
    .filter(({ namespace }) => !isInfrastructureNamespace(namespace))
    .flatMap(({ nodes }) => nodes.filter(({ owner, kind }) => owner && !kind.endsWith('Job')));
  return [...groupBy(workloads, ({ cluster }) => cluster).values()].some(
    ({ length }) => length >= MANY_WORKLOADS,
  );
}

/** Leaves out the ServiceAccounts that nothing gives a permission. */
function withoutPlainAccounts(graph: ApplicationGraph): ApplicationGraph {
  const { sections, edges } = graph;
  const bound = new Set(
    edges.flatMap(({ from, to, isBroken }) => (from.card || isBroken ? [from, to] : [])),
  );
  const isKept = (node: GraphNode): boolean => node.kind !== 'ServiceAccount' || bound.has(node);
  return {
    ...graph,
    sections: sections.map((section) => ({ ...section, nodes: section.nodes.filter(isKept) })),
    edges: edges.filter(({ to }) => isKept(to)),
  };
}

/** Marks each workload with a stand-in: inside a tile, or on the rim of a detailed box. */
function standInsOf(
  { sections }: ApplicationGraph,
  glyphs: readonly Glyph[],
  isMap: boolean,
): StandInSign[] {
  const boxes = new Map(glyphs.map((glyph) => [glyph.key, glyph]));
  const [right, top] = isMap ? [MARK_SIZE + 2, 1] : [MARK_SIZE - 6, -5];
  return sections.flatMap(({ nodes }) =>
    nodes.flatMap((node) => {
      const [image, box] = [standInImageOf(node), boxes.get(node.key)];
      if (image === undefined || box === undefined) return [];
      const corner = { x: box.x + box.width - right, y: box.y + top };
      return { key: `stand-in/${node.key}`, image, ...corner, width: MARK_SIZE, height: MARK_SIZE };
    }),
  );
}

/** Returns the picture. It moves as little as possible from the `previous` one. */
export function layOut(
  graph: ApplicationGraph,
  options: LayoutOptions,
  previous?: ApplicationLayout,
): ApplicationLayout {
  const { messages, isDetailed, fontSize } = options;
  const unit = fontSize / FONT_SIZE;
  const room = {
    width: options.width / unit - 2 * MARGIN,
    height: options.height / unit - 2 * MARGIN,
  };
  const maxScale = Math.max(1.25, MAX_FONT_SIZE / fontSize);
  const shared = { room, maxScale, messages, corner: { x: MARGIN, y: MARGIN } };
  const fits = ({ width, height }: Size): boolean => width <= room.width && height <= room.height;

  const calls = graph.calls.filter(({ assumed }) => assumed.length > 0).length;
  const hasMany = !isDetailed && isLarge(graph);
  const mayBeMap = hasMany || (!isDetailed && calls > 0);
  // A map stays one in the same pane, so that a rollout does not switch back and forth.
  const wasMap =
    previous?.map && previous.room.width === room.width && previous.room.height === room.height;
  let details =
    mayBeMap && (wasMap || calls > (hasMany ? 0 : FEW_CALLS))
      ? undefined
      : drawDetails(
          hasMany ? withoutPlainAccounts(graph) : graph,
          { ...shared, isDetailed },
          previous?.details,
        );
  const isReadable = ({ block, style }: Plan): boolean =>
    fits(block) && (hasMany ? style.labels !== 'none' : style.pods !== 'dot');
  if (mayBeMap && details && !isReadable(details.plan)) details = undefined;
  const map = details ? undefined : drawMap(graph, shared, previous?.map);

  const { sections, edges, glyphs, plan } = details ?? (map as MapDrawing);
  const [width, height] = [plan.block.width + 2 * MARGIN, plan.block.height + 2 * MARGIN];
  const growth = Math.min(
    details?.plan.scale ?? maxScale,
    options.width / unit / width,
    options.height / unit / height,
  );
  return {
    width,
    height,
    scale: unit * Math.max(1, growth),
    fits: fits(plan.block),
    sections,
    edges,
    glyphs,
    standIns: standInsOf(graph, glyphs, map !== undefined),
    details,
    map,
    room,
  };
}
