/** Lays the application's graph out in a pane. */
import type { Box } from '../geometry.ts';
import { SECTION_PADDING, type SectionContent } from './arrange.ts';
import { componentsOf } from './components.ts';
import { DETAILS, type DrawingContext, type DrawingStyle } from './detail.ts';
import { drawEdge, type EdgeGlyph } from './draw-edge.ts';
import { drawNode } from './draw-node.ts';
import {
  type Drawing,
  FONT_SIZE,
  type Glyph,
  moved,
  setRows,
  type Size,
  span,
  type TextBlock,
} from './glyph.ts';
import {
  type ApplicationGraph,
  type GraphEdge,
  type GraphNode,
  isSideEdge,
  type Section,
} from './graph.ts';
import type { ApplicationMessages } from './messages.ts';
import { chooseDetachedPlan, choosePlan, type Plan } from './plan.ts';
import { assignSlots } from './slots.ts';

export interface LayoutOptions extends Size {
  /** The least size of text on the screen. */
  readonly fontSize: number;
  readonly isDetailed: boolean;
  readonly messages: ApplicationMessages;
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
  readonly plan: Plan;
  /** The inputs that the plan was chosen for. */
  readonly signature: string;
  readonly slots: DrawingContext['slots'];
}

/** The room around the picture. */
const MARGIN = 4;
/** A small application grows until its smallest text has this size. */
const MAX_FONT_SIZE = 17;
/** Above this number of Pods in all, every group of several is drawn as a summary. */
const MAX_DRAWN_PODS = 300;
/** Fewer lines to settings and policies are always drawn. */
const MANY_SIDE_EDGES = 4;

function titleOf({ namespace, cluster }: Section, messages: ApplicationMessages): TextBlock {
  const row = [
    span('kind', namespace === '' ? messages.clusterWide : 'Namespace'),
    span('pod-name', namespace),
    span('kind', cluster === undefined ? '' : `· ${messages.inCluster(cluster)}`),
  ];
  return setRows([row], { x: SECTION_PADDING + 2, y: 4 });
}

/** Returns the picture. Pods keep the slots that they had in the `previous` one. */
export function layOut(
  graph: ApplicationGraph,
  options: LayoutOptions,
  previous?: ApplicationLayout,
): ApplicationLayout {
  const { allowsExtras, order } = graph;
  const { messages, isDetailed, fontSize } = options;
  const nodes = graph.sections.flatMap((section) => section.nodes);
  const slots = new Map(
    nodes
      .flatMap(({ groups }) => groups)
      .map((group) => [group.key, assignSlots(group, previous?.slots.get(group.key))]),
  );
  const slotCount = [...slots.values()].reduce((count, each) => count + (each?.length ?? 0), 0);
  if (slotCount > MAX_DRAWN_PODS && !isDetailed)
    for (const [key, each] of slots) if (each && each.length > 3) slots.delete(key);
  function measure(style: DrawingStyle): Map<GraphNode, Drawing> {
    const context = { ...style, messages, slots };
    return new Map(nodes.map((node) => [node, drawNode(node, context)]));
  }

  const unit = fontSize / FONT_SIZE;
  const room = {
    width: options.width / unit - 2 * MARGIN,
    height: options.height / unit - 2 * MARGIN,
  };
  const titled = graph.sections.map((section) => ({ section, title: titleOf(section, messages) }));
  const sizesOf = (drawings: ReadonlyMap<GraphNode, Drawing>): string =>
    [...drawings].map(([{ key }, { width, height }]) => `${key} ${width} ${height}`).join();
  const inputs = [
    [room.width, room.height, unit, isDetailed, allowsExtras],
    titled.map(({ section, title }) => section.key + title.right),
    graph.edges.map(({ from, to, isBroken }) => from.key + to.key + isBroken),
    [...order.ranks.keys(), ...order.callers].map(({ key }) => key),
    sizesOf(measure({ ...DETAILS[0], hasExtras: allowsExtras, podsPerRow: 1 })),
  ].join();
  let plan = previous?.plan;
  let drawings = plan && measure(plan.style);
  if (!plan || !drawings || inputs + sizesOf(drawings) !== previous?.signature) {
    const sectionsWith = (edges: readonly GraphEdge[]): SectionContent[] =>
      titled.map(({ section, title }) => ({
        key: section.key,
        titleWidth: title.right,
        components: componentsOf(section, edges, order),
      }));
    const maxScale = Math.max(1.25, MAX_FONT_SIZE / fontSize);
    const sections = sectionsWith(graph.edges);
    const path = graph.edges.filter((edge) => !isSideEdge(edge));
    const canDetach =
      !isDetailed && order.ranks.size > 0 && graph.edges.length - path.length >= MANY_SIDE_EDGES;
    const request = { sections, room, maxScale, isDetailed, allowsExtras, slotCount, measure };
    // Policies stand between the Services, where several of them tangle the path.
    const policies = graph.edges.filter(({ from }) => from.kind === 'NetworkPolicy');
    plan = canDetach
      ? chooseDetachedPlan(request, sectionsWith(path), policies.length > 1)
      : choosePlan(request);
    drawings = measure(plan.style);
  }

  const { block, isVertical, isDetached } = plan;
  const boxes = new Map(moved(block.boxes, { x: MARGIN, y: MARGIN }).map((box) => [box.key, box]));
  const boxOf = ({ key }: GraphNode | Section): Box => boxes.get(key) as Box;
  const glyphs = [...drawings].flatMap(([node, drawing]) => {
    const box = boxOf(node);
    return moved(drawing.glyphs, box).map((glyph, index) =>
      index === 0 ? { ...glyph, width: box.width } : glyph,
    );
  });
  return {
    width: block.width + 2 * MARGIN,
    height: block.height + 2 * MARGIN,
    scale:
      unit *
      Math.max(
        1,
        Math.min(
          plan.scale,
          options.width / unit / (block.width + 2 * MARGIN),
          options.height / unit / (block.height + 2 * MARGIN),
        ),
      ),
    fits: block.width <= room.width && block.height <= room.height,
    sections: titled.map(({ section, title }) => ({
      ...boxOf(section),
      key: section.uid ?? section.key,
      shape: 'namespace',
      spans: title.spans,
    })),
    edges: graph.edges.map((edge) =>
      drawEdge(edge, boxOf(edge.from), boxOf(edge.to), isVertical, isDetached && isSideEdge(edge)),
    ),
    // Pods keep their order in the document, because moving an element would end its transition.
    glyphs: [
      ...glyphs.filter(({ shape }) => shape !== 'pod'),
      ...glyphs.filter(({ shape }) => shape === 'pod').sort((a, b) => (a.key < b.key ? -1 : 1)),
    ],
    plan,
    signature: inputs + sizesOf(drawings),
    slots,
  };
}
