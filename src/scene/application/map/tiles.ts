/** Reduces the graph to the map's tiles: a workload and the Services that select only it are one. */
import { callKey, callType } from '../draw-call.ts';
import type { EdgeGlyph } from '../draw-edge.ts';
import {
  type ApplicationGraph,
  byName,
  COLUMN,
  type GraphNode,
  groupBy,
  isEntry,
} from '../graph.ts';

export interface Tile {
  readonly key: string;
  readonly node: GraphNode;
  /** The Services that are drawn inside a workload. */
  readonly services: GraphNode[];
  readonly claims: GraphNode[];
}

/** The arrow between two tiles. `edge` names the objects in them that it joins. */
export interface TileLink {
  readonly from: Tile;
  readonly to: Tile;
  readonly edge: Pick<EdgeGlyph, 'key' | 'from' | 'to' | 'type'>;
}

export interface TileGraph {
  /** Those at which requests enter come first. */
  readonly tiles: readonly Tile[];
  readonly links: readonly TileLink[];
  /** The tile that draws each object. */
  readonly tileOf: ReadonlyMap<GraphNode, Tile>;
}

export const isExternal = ({ service }: GraphNode): boolean =>
  service?.type === 'LoadBalancer' || service?.type === 'NodePort';

/** Whether requests from outside the cluster arrive at a tile. */
export const isEntrance = ({ node, services }: Tile): boolean =>
  isEntry(node) || [node, ...services].some(isExternal);

/** Jobs and single Pods come and go, so they come last, where they move nothing. */
function rankOf(tile: Tile): number {
  const { node, services } = tile;
  if (isEntrance(tile)) return node.column;
  if (services.length > 0) return 10;
  return node.column !== COLUMN.workload ? 12 : node.owner && !node.kind.endsWith('Job') ? 11 : 13;
}

export function tilesOf({ sections, edges, calls }: ApplicationGraph): TileGraph {
  const nodes = sections.flatMap((section) => section.nodes);
  const outgoing = groupBy(edges, ({ from }) => from);
  const tileOf = new Map<GraphNode, Tile>();
  const tiles: Tile[] = [];
  function add(node: GraphNode): void {
    const tile = { key: node.key, node, services: [], claims: [] };
    tileOf.set(node, tile);
    tiles.push(tile);
  }
  for (const node of nodes)
    if (node.column === COLUMN.workload || isEntry(node) || node.problems.length > 0) add(node);
  for (const node of nodes) {
    if (!node.service || tileOf.has(node)) continue;
    const [only, other] = outgoing.get(node) ?? [];
    const tile = only && !other ? tileOf.get(only.to) : undefined;
    if (tile === undefined) add(node);
    else tileOf.set(node, tile);
    tile?.services.push(node);
  }
  for (const { from, to } of edges) {
    const tile = tileOf.get(from);
    if (!tile || to.kind !== 'PersistentVolumeClaim' || tileOf.has(to)) continue;
    tile.claims.push(to);
    tileOf.set(to, tile);
  }

  const links = new Map<string, TileLink>();
  function link(
    ends: { from: GraphNode; to: GraphNode },
    key: string,
    type: EdgeGlyph['type'],
  ): void {
    const [from, to] = [tileOf.get(ends.from), tileOf.get(ends.to)];
    if (!from || !to || from === to) return;
    const edge = { key, type, from: ends.from.key, to: ends.to.key };
    links.set(`${from.key}>${to.key}`, { from, to, edge });
  }
  for (const edge of edges) {
    const { from, to, isBroken } = edge;
    if (isBroken || (to.kind !== 'PersistentVolumeClaim' && from.column !== COLUMN.workload))
      link(edge, `${from.key}>${to.key}`, isBroken ? 'broken' : 'traffic');
  }
  for (const all of groupBy(
    calls,
    ({ from, to }) => `${from.key}>${tileOf.get(to)?.key}`,
  ).values()) {
    const type = callType(all);
    const call = all.find((each) => callType([each]) === type);
    if (call) link(call, callKey(call), type);
  }
  tiles.sort((a, b) => rankOf(a) - rankOf(b) || byName(a.node, b.node));
  const places = new Map(tiles.map((tile, index) => [tile, index]));
  const placeOf = (tile: Tile): number => places.get(tile) ?? 0;
  return {
    tiles,
    tileOf,
    links: [...links.values()].sort(
      (a, b) => placeOf(a.from) - placeOf(b.from) || placeOf(a.to) - placeOf(b.to),
    ),
  };
}

/** Splits items into the groups that pairs connect. Both keep the order of the items. */
export function connectedGroups<Item>(
  items: readonly Item[],
  pairs: readonly (readonly [Item, Item])[],
): Item[][] {
  const parents = new Map<Item, Item>();
  function rootOf(item: Item): Item {
    const parent = parents.get(item);
    return parent === undefined ? item : rootOf(parent);
  }
  for (const [a, b] of pairs) if (rootOf(a) !== rootOf(b)) parents.set(rootOf(b), rootOf(a));
  return [...groupBy(items, rootOf).values()];
}
