/** Draws the map: the compact form of a large application, with one tile for each workload. */
import type { Box, Point } from '../../geometry.ts';
import { drawArrow } from '../draw-call.ts';
import type { EdgeGlyph } from '../draw-edge.ts';
import { drawTitle } from '../draw-title.ts';
import { type Glyph, moved, type Size } from '../glyph.ts';
import { type ApplicationGraph, type GraphNode, isEntry } from '../graph.ts';
import type { ApplicationMessages } from '../messages.ts';
import { drawTile, measureTile } from './draw-tile.ts';
import { chooseMapPlan, type MapPlan } from './plan.ts';
import { connectedGroups, isExternal, type TileGraph, tilesOf } from './tiles.ts';

export interface MapDrawing {
  readonly sections: readonly Glyph[];
  readonly edges: readonly EdgeGlyph[];
  readonly glyphs: readonly Glyph[];
  readonly plan: MapPlan;
  /** The inputs that the plan was chosen for. */
  readonly signature: string;
  /** The key of the tile that draws each object. */
  readonly tileKeys: ReadonlyMap<string, string>;
  /** The keys of the objects to which visitors would go. */
  readonly entrances: ReadonlySet<string>;
}

export interface MapOptions {
  readonly room: Size;
  readonly corner: Point;
  readonly maxScale: number;
  readonly messages: ApplicationMessages;
}

/** Returns what can be reached from outside, or else the Services that no other Service's Pods call. */
function entrancesOf({ tileOf, links }: TileGraph): GraphNode[] {
  const nodes = [...tileOf.keys()];
  const outer = nodes.filter((node) => isEntry(node) || isExternal(node));
  const called = new Set(
    links.flatMap(({ from, to }) => (from.services.length > 0 ? to : undefined)),
  );
  return outer.length > 0 ? outer : nodes.filter((node) => !called.has(tileOf.get(node)));
}

export function drawMap(
  graph: ApplicationGraph,
  { room, corner, maxScale, messages }: MapOptions,
  previous?: MapDrawing,
): MapDrawing {
  const tileGraph = tilesOf(graph);
  const { tiles, links, tileOf } = tileGraph;
  const sectionOf = new Map(graph.sections.map((section) => [section.key, section]));
  const frames = connectedGroups(
    [...sectionOf.keys()],
    links.map(({ from, to }) => [from.node.section, to.node.section]),
  )
    .map((keys) => {
      const sections = keys.flatMap((key) => sectionOf.get(key) ?? []);
      return {
        key: sections[0]?.uid ?? keys.join(),
        sections,
        titleWidth: drawTitle(sections, messages).right,
        tiles: tiles.filter(({ node }) => keys.includes(node.section)),
      };
    })
    .filter((frame) => frame.tiles.length > 0);
  const qualified = new Set(
    frames.flatMap((frame) => (frame.sections.length > 1 ? frame.tiles : [])),
  );
  const measure = (tile: TileGraph['tiles'][number], form: MapPlan['form']): Size =>
    measureTile(tile, { form, messages, qualified });
  const signature = [
    [room.width, room.height, maxScale],
    frames.map(({ key, titleWidth }) => key + titleWidth),
    tiles.map((tile) => [
      tile.key,
      Object.values(measure(tile, 'worded')),
      measure(tile, 'ports').width,
    ]),
    links.map(({ edge }) => edge.key),
  ].join();
  const plan =
    previous?.signature === signature
      ? previous.plan
      : chooseMapPlan({ frames, links, room, maxScale, measure });

  const boxes = new Map(moved(plan.block.boxes, corner).map(({ key, ...box }) => [key, box]));
  const context = { form: plan.form, messages, qualified };
  return {
    plan,
    signature,
    sections: frames.map(({ key, sections }): Glyph => {
      const box = boxes.get(key) as Box;
      const hidden = sections.flatMap(({ nodes }) => nodes.filter((node) => !tileOf.has(node)));
      const note = hidden.length > 0 ? messages.notDrawn(hidden.length) : '';
      const noted = drawTitle(sections, messages, note);
      const { spans } = noted.right < box.width ? noted : drawTitle(sections, messages);
      return { ...box, key, shape: 'namespace', spans };
    }),
    edges: links.map(({ edge }) => drawArrow(edge, moved(plan.lines.get(edge.key) ?? [], corner))),
    glyphs: tiles.flatMap((tile) => drawTile(tile, boxes.get(tile.key) as Box, context)),
    tileKeys: new Map([...tileOf].map(([node, tile]) => [node.key, tile.key])),
    entrances: new Set(entrancesOf(tileGraph).map(({ key }) => key)),
  };
}
