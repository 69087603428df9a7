/** Computes the relation lines: ownership, Service selectors and control plane connections. */
import type { OwnerView, PodView, ServiceView } from '../worker/protocol.ts';
import type {
  ViewState,
  GroupGlyph,
  LineGlyph,
  ComponentGlyph,
  OwnerGlyph,
  PodGlyph,
} from './frame.ts';
import type { ServiceGlyph } from './frame.ts';
import type { Box } from './geometry.ts';
import { bottomOf, centreOf, topOf } from './geometry.ts';
import { machineKey } from './frame.ts';
import { matchesSelector } from './text.ts';

/** Up to this many lines of a kind go to individual Pods. Beyond that, one goes to each machine. */
const LINES_MAX = 8;

export interface LineContext {
  readonly places: ReadonlyMap<string, Box>;
  readonly groups: readonly GroupGlyph[];
  readonly viewState: ViewState;
  /** The top of each column of Pods, by the column's left edge. */
  readonly columnTops: ReadonlyMap<number, number>;
}

/** Returns the top of each column of Pods, by the column's left edge. */
export function columnTopsOf(pods: readonly PodGlyph[]): Map<number, number> {
  const columnTops = new Map<number, number>();
  for (const { box, size } of pods) {
    if (size !== 'quiet') columnTops.set(box.x, Math.min(box.y, columnTops.get(box.x) ?? Infinity));
  }
  return columnTops;
}

/** Routes a line to a Pod below other Pods: down the gap beside them, then to its side. */
function routeAround(
  box: Box,
  isRight: boolean,
  context: LineContext,
): Pick<LineGlyph, 'to' | 'past'> | undefined {
  const columnTop = context.columnTops.get(box.x) ?? box.y;
  if (columnTop >= box.y) return undefined;
  const gap = box.height > 40 ? 5 : 3;
  const x = isRight ? box.x + box.width : box.x;
  return {
    to: { x, y: box.y + box.height / 2 },
    past: { x: isRight ? x + gap : x - gap, y: columnTop },
  };
}

/**
 * Routes a line to an unscheduled Pod beside or above `source`. Returns undefined for one below.
 */
function routeAcross(
  source: Box,
  pod: Box,
  shift: number,
): Pick<LineGlyph, 'from' | 'to' | 'sag'> | undefined {
  if (pod.y >= source.y + source.height) return undefined;
  const to = { x: centreOf(pod).x + shift, y: pod.y + pod.height };
  return to.y <= source.y ? { from: topOf(source), to } : { from: bottomOf(source), to, sag: 20 };
}

const isTense = (owner: OwnerView): boolean => owner.wanted !== owner.actual || owner.isTerminating;

/** Returns the lines from each owner to its dependents: other owners, Pods or Pod groups. */
export function ownerLines(
  owners: readonly OwnerGlyph[],
  podsOf: (owner: OwnerView) => readonly PodView[],
  context: LineContext,
): LineGlyph[] {
  const lines: LineGlyph[] = [];
  const toPods: PodLine[] = [];
  for (const { key, box, owner } of owners) {
    const from = bottomOf(box);
    const line = { kind: 'owns', isTense: false } as const;
    const parent = context.places.get(owner.owner ?? '');
    if (parent !== undefined) {
      const up = { from: bottomOf(parent), to: topOf(box), weight: 1.6 };
      lines.push({ ...line, ...up, key, isTense: isTense(owner) });
    }
    for (const group of context.groups) {
      if (!group.key.endsWith(`/${key}`)) continue;
      const route = { from, to: topOf(group.box), ...routeAround(group.box, false, context) };
      lines.push({ ...line, ...route, key: `${key}>${group.key}`, weight: 3 });
    }
    for (const pod of podsOf(owner)) {
      const place = context.places.get(pod.uid);
      if (place === undefined) continue;
      const make = (): LineGlyph => ({
        ...line,
        ...{
          from,
          to: topOf(place),
          ...routeAround(place, false, context),
          ...routeAcross(box, place, 0),
        },
        ...{ key: `${key}>${pod.uid}`, weight: 1.2, look: pod.look },
      });
      toPods.push({ from: key, pod, isTense: false, make });
    }
  }
  return [...markHighlighted(lines, context), ...limitLines(toPods, context)];
}

/**
 * Returns the lines from each Service to the Pods and groups it selects; dashed if none is ready.
 */
export function selectorLines(
  services: readonly ServiceGlyph[],
  podsOf: (service: ServiceView) => readonly PodView[],
  context: LineContext,
): LineGlyph[] {
  const lines: LineGlyph[] = [];
  const toPods: PodLine[] = [];
  for (const { key, box, service, hue } of services) {
    const ready = new Set(service.endpoints);
    const gathered = new Map<string, boolean>();
    const line = { kind: 'selects', from: bottomOf(box), hue } as const;
    for (const pod of podsOf(service)) {
      const group = `group/${pod.node}/${pod.owner ?? 'others'}`;
      gathered.set(group, gathered.get(group) === true || ready.has(pod.uid));
      const place = context.places.get(pod.uid);
      if (place === undefined) continue;
      const isBroken = !ready.has(pod.uid);
      const make = (): LineGlyph => ({
        ...line,
        to: { x: place.x + place.width - Math.min(24, place.width / 4), y: place.y },
        ...routeAround(place, true, context),
        ...routeAcross(box, place, 16),
        ...{ key: `${key}>${pod.uid}`, isTense: isBroken, weight: 1.5 },
      });
      toPods.push({ from: key, pod, isTense: isBroken, make });
    }
    for (const group of context.groups) {
      const isServed = gathered.get(group.key);
      if (isServed === undefined) continue;
      const route = {
        to: { x: group.box.x + group.box.width - 24, y: group.box.y },
        ...routeAround(group.box, true, context),
      };
      const whole = { ...line, ...route, key: `${key}>${group.key}`, weight: 3 };
      lines.push({ ...whole, isTense: !isServed });
    }
  }
  return [...markHighlighted(lines, context), ...limitLines(toPods, context)];
}

/** A line to a Pod. It is computed lazily, only if it will be drawn. */
interface PodLine {
  readonly from: string;
  readonly pod: PodView;
  readonly isTense: boolean;
  readonly make: () => LineGlyph;
}

const highlightedKeys = ({
  selected,
  hovered,
  focused,
}: ViewState): ReadonlySet<string | undefined> =>
  new Set([selected, hovered, focused].filter((key) => key !== undefined));

function markHighlighted(lines: readonly LineGlyph[], { viewState }: LineContext): LineGlyph[] {
  const wanted = highlightedKeys(viewState);
  if (wanted.size === 0) return [...lines];
  return lines.map((line) =>
    line.key.split('>').some((end) => wanted.has(end)) ? { ...line, isLit: true } : line,
  );
}

/**
 * Returns all lines if they are few; otherwise one per machine, plus those of highlighted glyphs.
 */
function limitLines(lines: readonly PodLine[], context: LineContext): LineGlyph[] {
  const wanted = highlightedKeys(context.viewState);
  const isFew = lines.length <= LINES_MAX;
  const shown: LineGlyph[] = [];
  const joint = new Map<string, PodLine>();
  for (const line of lines) {
    const { from, pod } = line;
    if (isFew || pod.node === undefined || wanted.has(from) || wanted.has(pod.uid)) {
      shown.push(line.make());
      continue;
    }
    const key = `${from}>${pod.node}`;
    if (joint.get(key)?.isTense !== false) joint.set(key, line);
  }
  for (const [key, { pod, isTense, make }] of joint) {
    const machineBox = context.places.get(machineKey(pod.node ?? ''));
    if (machineBox === undefined) continue;
    const { kind, from, hue } = make();
    const to = {
      x: machineBox.x + machineBox.width * (kind === 'owns' ? 0.4 : 0.6),
      y: machineBox.y + 12,
    };
    shown.push({ key, kind, from, to, isTense, weight: 3, ...(hue === undefined ? {} : { hue }) });
  }
  return markHighlighted(shown, context);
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
  return {
    ownedBy: (owner) => byOwner.get(owner.uid) ?? [],
    selectedBy: (service) =>
      (byNamespace.get(service.namespace) ?? []).filter((pod) =>
        matchesSelector(service.selector, pod.labels),
      ),
  };
}

function push<T>(map: Map<string, T[]>, key: string, value: T): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [value]);
  else list.push(value);
}
