/** Draws the detailed form: every object in a box of its own, in columns by kind. */
import { routeBetween } from '../cards/route.ts';
import { type Box, centreOf, type Point } from '../geometry.ts';
import type { SectionContent } from './arrange.ts';
import { componentsOf } from './components.ts';
import { DETAILS, type DrawingContext, type DrawingStyle } from './detail.ts';
import { callKey, callLine, callType, drawArrow } from './draw-call.ts';
import { drawEdge, type EdgeGlyph } from './draw-edge.ts';
import { drawNode } from './draw-node.ts';
import { drawTitle } from './draw-title.ts';
import { type Drawing, type Glyph, moved } from './glyph.ts';
import {
  type ApplicationGraph,
  type GraphEdge,
  type GraphNode,
  isSideEdge,
  type Section,
} from './graph.ts';
import type { MapOptions } from './map/draw-map.ts';
import { chooseDetachedPlan, choosePlan, type Plan } from './plan.ts';
import { assignSlots } from './slots.ts';

export interface DetailedDrawing {
  readonly sections: readonly Glyph[];
  readonly edges: readonly EdgeGlyph[];
  readonly glyphs: readonly Glyph[];
  readonly plan: Plan;
  /** The inputs that the plan was chosen for. */
  readonly signature: string;
  readonly slots: DrawingContext['slots'];
}

/** Above this number of Pods in all, every group of several is drawn as a summary. */
const MAX_DRAWN_PODS = 300;
/** Fewer lines to settings and policies are always drawn. */
const MANY_SIDE_EDGES = 4;

/** Returns the picture. Pods keep the slots that they had in the `previous` one. */
export function drawDetails(
  graph: ApplicationGraph,
  options: MapOptions & { readonly isDetailed: boolean },
  previous?: DetailedDrawing,
): DetailedDrawing {
  const { allowsExtras, order } = graph;
  const { messages, isDetailed, room, corner, maxScale } = options;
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

  const titled = graph.sections.map((section) => ({
    section,
    title: drawTitle([section], messages),
  }));
  const sizesOf = (drawings: ReadonlyMap<GraphNode, Drawing>): string =>
    [...drawings].map(([{ key }, { width, height }]) => `${key} ${width} ${height}`).join();
  const inputs = [
    [room.width, room.height, maxScale, isDetailed, allowsExtras],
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
  const boxes = new Map(moved(block.boxes, corner).map((box) => [box.key, box]));
  const boxOf = ({ key }: GraphNode | Section): Box => boxes.get(key) as Box;
  const glyphs = [...drawings].flatMap(([node, drawing]) => {
    const box = boxOf(node);
    return moved(drawing.glyphs, box).map((glyph, index) =>
      index === 0 ? { ...glyph, width: box.width } : glyph,
    );
  });
  const obstacles = nodes.map(boxOf);
  const calls = graph.calls
    .filter(({ assumed }) => assumed.length > 0)
    .map((call) => {
      const [key, from, to] = [callKey(call), boxOf(call.from), boxOf(call.to)];
      const known = plan === previous?.plan && previous.edges.find((edge) => edge.key === key);
      const points: readonly Point[] =
        (known ? known.points : undefined) ??
        callLine(from, to, obstacles) ??
        routeBetween(from, to, obstacles) ??
        [from, to].map((box) => ({ x: box.x, y: centreOf(box).y }));
      return drawArrow(
        { key, from: call.from.key, to: call.to.key, type: callType([call]) },
        points,
      );
    });
  return {
    sections: titled.map(({ section, title }) => ({
      ...boxOf(section),
      key: section.uid ?? section.key,
      shape: 'namespace',
      spans: title.spans,
    })),
    edges: graph.edges
      .map((edge) =>
        drawEdge(
          edge,
          boxOf(edge.from),
          boxOf(edge.to),
          isVertical,
          isDetached && isSideEdge(edge),
        ),
      )
      .concat(calls),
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
