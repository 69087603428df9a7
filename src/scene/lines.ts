/** Computes the relation lines: ownership, Service selectors and control plane connections. */
import type { OwnerView, PodView, ServiceView } from '../worker/protocol.ts';
import type { ComponentGlyph, Frame, LineGlyph, ViewState } from './frame.ts';
import { bottomOf, type Box, centreOf, overlaps, type Point, topOf } from './geometry.ts';
import type { SceneModel } from './model.ts';
import { isAddOn, matchesSelector } from './text.ts';

/** Lines of a kind tangle if their number times the number of their sources exceeds this. */
const TANGLE = 16;

export interface LineContext extends Pick<
  Frame,
  'places' | 'owners' | 'services' | 'cards' | 'pods' | 'groups' | 'machines'
> {
  readonly model: SceneModel;
  readonly related: ReturnType<typeof podsByRelation>;
  /** The free height between the owners and the machines. Lines run sideways only there. */
  readonly gap: { readonly top: number; readonly bottom: number };
  readonly viewState: ViewState;
}

/** An owner or a Service, with its Pods. */
interface Source {
  readonly key: string;
  readonly box: Box;
  readonly namespace: string;
  /** The uid of its own owner. Pointing at that shows its lines, too. */
  readonly parent?: string | undefined;
  readonly pods: readonly PodView[];
  /** Returns the looks of a line to one Pod, or to those of a group. */
  readonly styleOf: (pods: readonly PodView[]) => Pick<LineGlyph, 'isTense' | 'hue' | 'look'>;
}

/** Returns the lines between owners, and from owners and Services to their Pods or groups. */
export function relationLines(context: LineContext): LineGlyph[] {
  const { model, related, places } = context;
  const owners = [...model.owners.values()].flatMap((owner): Source[] => {
    const { uid: key, namespace, owner: parent } = owner;
    const box = places.get(key);
    const styleOf: Source['styleOf'] = ([pod, other]) => ({
      isTense: false,
      ...(pod && !other && { look: pod.look }),
    });
    return box ? [{ key, box, namespace, parent, pods: related.ownedBy(owner), styleOf }] : [];
  });
  const services = context.services.map(({ key, box, service, hue }): Source => {
    const ready = new Set(service.endpoints);
    const styleOf: Source['styleOf'] = (pods) => ({
      hue,
      isTense: !pods.some(({ uid }) => ready.has(uid)),
    });
    return { key, box, namespace: service.namespace, pods: related.selectedBy(service), styleOf };
  });
  const bundles = [
    ...bundlesOf('owns', owners, context),
    ...bundlesOf('selects', services, context),
  ];
  // Each source runs sideways at its own height, below the addresses of the Services.
  const { top, bottom } = context.gap;
  const first = top + (bottom - top > 16 ? 7 : 0);
  const step = (bottom - first) / (bundles.length + 0.6);
  return [
    ...parentLines(context),
    ...bundles.flatMap((bundle, index) =>
      podLines(bundle, index, first + (index + 1) * step, context),
    ),
  ];
}

const isPointedAt = (
  key: string | undefined,
  { selected, hovered, focused, cued = [] }: ViewState,
): boolean => key !== undefined && [selected, hovered, focused, ...cued].includes(key);

/** Returns the lines from Deployments and CronJobs to their ReplicaSets and Jobs. */
function parentLines(context: LineContext): LineGlyph[] {
  return context.owners.flatMap(({ key, box, owner }): LineGlyph[] => {
    const parent = context.places.get(owner.owner ?? '');
    if (parent === undefined) return [];
    const isTense = owner.wanted !== owner.actual || owner.isTerminating;
    const isLit = [key, owner.owner].some((each) => isPointedAt(each, context.viewState));
    const line = { key, kind: 'owns', isTense, isLit, weight: 1.6 } as const;
    const [right, { y }] = [parent.x + parent.width, centreOf(box)];
    const below = box.y - parent.y - parent.height;
    if (below > 0 && below < 16) return [{ ...line, from: bottomOf(parent), to: topOf(box) }];
    if (box.y === parent.y && box.x - right < 16)
      return [{ ...line, from: { x: right, y }, to: { x: box.x, y } }];
    const route = routeOf(parent, box, { offset: -3, y: context.gap.top + 4 }, context);
    return route ? [{ ...line, ...route }] : [];
  });
}

/** A source with the lines that are drawn from it. */
interface Bundle extends Source {
  readonly kind: 'owns' | 'selects';
  readonly ends: readonly {
    readonly end: string;
    readonly pods: PodView[];
    readonly isLit: boolean;
  }[];
}

/** Returns all lines of a kind if they can be followed, or else only those of what is pointed at. */
function bundlesOf(
  kind: Bundle['kind'],
  sources: readonly Source[],
  { places, viewState }: LineContext,
): Bundle[] {
  const all = sources.map((source) => {
    const ends = [...endsOf(source.pods, places)].map(([end, pods]) => {
      const isLit = [source.key, source.parent, end].some((key) => isPointedAt(key, viewState));
      return { end, pods, isLit };
    });
    return { ...source, kind, ends };
  });
  const own = all.filter(({ namespace, ends }) => ends.length > 0 && !isAddOn(namespace));
  const isClear = own.length * own.flatMap(({ ends }) => ends).length <= TANGLE;
  return all
    .map((each) =>
      isClear && own.includes(each)
        ? each
        : { ...each, ends: each.ends.filter(({ isLit }) => isLit) },
    )
    .filter(({ ends }) => ends.length > 0);
}

function podLines(
  { key, kind, box, ends, styleOf }: Bundle,
  index: number,
  y: number,
  context: LineContext,
): LineGlyph[] {
  // Owners reach a Pod from the left and Services from the right, neighbours in separate lanes.
  const offset = (kind === 'owns' ? -1 : 1) * (index % 2 === 0 ? 4.8 : 2.8);
  return ends.flatMap(({ end, pods, isLit }) => {
    const route = routeOf(box, context.places.get(end) as Box, { offset, y }, context);
    const weight = end.startsWith('group/') ? 3 : kind === 'owns' ? 1.2 : 1.5;
    return route ? [{ key: `${key}>${end}`, kind, ...route, ...styleOf(pods), isLit, weight }] : [];
  });
}

/** Groups Pods by the key of the glyph that shows them: their group, or their capsule. */
function endsOf(pods: readonly PodView[], places: Frame['places']): Map<string, PodView[]> {
  const ends = new Map<string, PodView[]>();
  for (const pod of pods) {
    const key = [`group/${pod.node}/${pod.owner}`, pod.uid, `group/${pod.node}/others`].find(
      (each) => places.has(each),
    );
    if (key !== undefined) push(ends, key, pod);
  }
  return ends;
}

/**
 * Routes a line that runs sideways at the height `y`. It passes whatever is in the way at a distance of
 * `offset` from its side. Returns undefined if it finds no free way.
 */
function routeOf(
  source: Box,
  target: Box,
  { offset, y }: { offset: number; y: number },
  context: LineContext,
): Pick<LineGlyph, 'from' | 'to' | 'points'> | undefined {
  const { owners, services, cards, pods, groups, machines } = context;
  const others = machines.filter(({ box }) => !overlaps(box, target));
  const isFree = (x: number, from: number, to: number): boolean => {
    const piece = { x, y: Math.min(from, to) + 0.5, width: 0, height: Math.abs(to - from) - 1 };
    return [owners, services, cards, pods, groups, others].every((list) =>
      list.every(({ box }) => !overlaps(box, piece)),
    );
  };
  /** Returns the way from a box to a height: straight at `x`, or else from its side. */
  const leave = (box: Box, x: number, level = y): [Point, Point, Point] | undefined => {
    const edge = { x, y: level > box.y ? box.y + box.height : box.y };
    // Both ways have the same number of points, so that one can glide into the other.
    if (isFree(x, edge.y, level)) return [edge, edge, { x, y: level }];
    const side = { x: offset < 0 ? box.x : box.x + box.width, y: centreOf(box).y };
    const lane = side.x + offset;
    return isFree(lane, side.y, level)
      ? [side, { x: lane, y: side.y }, { x: lane, y: level }]
      : undefined;
  };
  const start = leave(source, centreOf(source).x);
  const x = centreOf(target).x + (offset * target.width) / 24;
  const top = machines.find(({ box }) => overlaps(box, target))?.box.y ?? y;
  const level = top > context.gap.bottom + 1 ? top - 3 + offset / 2.5 : y;
  const end = leave(target, x, level);
  if (start === undefined || end === undefined) return undefined;
  const ends = { from: start[0], to: end[0] };
  if (level === y) return { ...ends, points: [...start, ...end.toReversed()] };
  // The way to a lower row of machines leads between those above it.
  const lane = machines
    .flatMap(({ box }) => [box.x - 3, box.x + box.width + 3].map((each) => each + offset / 3))
    .sort((a, b) => Math.abs(a - x) - Math.abs(b - x))
    .find((each) => isFree(each, y, level));
  if (lane === undefined) return undefined;
  return {
    ...ends,
    points: [...start, { x: lane, y }, { x: lane, y: level }, ...end.toReversed()],
  };
}

/** Returns the links from each control plane component, including etcd, to its API server. */
export function controlPlaneLinks(components: readonly ComponentGlyph[]): LineGlyph[] {
  const lines: LineGlyph[] = [];
  for (const hub of components.filter((each) => each.shape === 'hub')) {
    const machine = hub.key.split('/')[1] ?? '';
    for (const each of components) {
      if (each === hub || each.shape === 'pill') continue;
      if (each.key.split('/')[1] !== machine) continue;
      const isStore = each.shape === 'store';
      // In a single row, the scheduler's link would cross the controller manager.
      if (each.box.y === hub.box.y && hub.box.x - each.box.x - each.box.width > 16) continue;
      lines.push({
        key: `${each.key}>${hub.key}`,
        kind: 'watches',
        ...linkEnds(hub.box, each.box, isStore),
        isTense: !each.component.isRunning || !hub.component.isRunning,
        weight: isStore ? 2.5 : 1.2,
      });
    }
  }
  return lines;
}

function linkEnds(hub: Box, other: Box, isStore: boolean): Pick<LineGlyph, 'from' | 'to'> {
  const isBeside = other.y < hub.y + hub.height && hub.y < other.y + other.height;
  if (isBeside) {
    const y = other.y + other.height / 2;
    if (other.x < hub.x) return { from: { x: other.x + other.width, y }, to: { x: hub.x, y } };
    return { from: { x: hub.x + hub.width, y }, to: { x: other.x, y } };
  }
  if (isStore) return { from: topOf(other), to: bottomOf(hub) };
  return { from: bottomOf(other), to: towards(hub, other) };
}

function towards(hub: Box, other: Box): { x: number; y: number } {
  const side = centreOf(other).x < centreOf(hub).x ? 0.3 : 0.7;
  return { x: hub.x + hub.width * side, y: hub.y };
}

/** Indexes Pods for lookup by owner and by Service selector. Called once per frame. */
export function podsByRelation(pods: Iterable<PodView>): {
  ownedBy(owner: OwnerView): readonly PodView[];
  selectedBy(service: ServiceView): readonly PodView[];
} {
  const byOwner = new Map<string, PodView[]>();
  const byNamespace = new Map<string, PodView[]>();
  for (const pod of pods) {
    push(byOwner, pod.owner ?? '', pod);
    push(byNamespace, pod.namespace, pod);
  }
  const selected = new Map<ServiceView, readonly PodView[]>();
  return {
    ownedBy: (owner) => byOwner.get(owner.uid) ?? [],
    selectedBy(service) {
      const found =
        selected.get(service) ??
        (byNamespace.get(service.namespace) ?? []).filter((pod) =>
          matchesSelector(service.selector, pod.labels),
        );
      selected.set(service, found);
      return found;
    },
  };
}

function push<T>(map: Map<string, T[]>, key: string, value: T): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [value]);
  else list.push(value);
}
