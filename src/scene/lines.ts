/** Lines that mean something: who owns whom, who selects whom, who watches whom. */
import type { OwnerView, PodView, ServiceView } from '../worker/protocol.ts';
import type {
  Attention,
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
import { matches } from './text.ts';

/** Up to this many lines of a kind each leads to its Pod; of more, one leads to each machine. */
const LINES_MAX = 8;

export interface Ends {
  readonly places: ReadonlyMap<string, Box>;
  readonly groups: readonly GroupGlyph[];
  readonly attention: Attention;
  /** Of each column of Pods, by its left edge: the top of the uppermost. */
  readonly roofs: ReadonlyMap<number, number>;
}

/** Columns of Pods that lie under one another in a tank. */
export function roofsOf(pods: readonly PodGlyph[]): Map<number, number> {
  const roofs = new Map<number, number>();
  for (const { box, size } of pods) {
    if (size !== 'quiet') roofs.set(box.x, Math.min(box.y, roofs.get(box.x) ?? Infinity));
  }
  return roofs;
}

/** The way to a Pod under others: down the gap beside them, to its side. */
function around(
  box: Box,
  isRight: boolean,
  ends: Ends,
): Pick<LineGlyph, 'to' | 'past'> | undefined {
  const roof = ends.roofs.get(box.x) ?? box.y;
  if (roof >= box.y) return undefined;
  const gap = box.height > 40 ? 5 : 3;
  const x = isRight ? box.x + box.width : box.x;
  return {
    to: { x, y: box.y + box.height / 2 },
    past: { x: isRight ? x + gap : x - gap, y: roof },
  };
}

/** Returns the way to a Pod that waits beside or above `source`, and undefined for one below it. */
function across(
  source: Box,
  pod: Box,
  shift: number,
): Pick<LineGlyph, 'from' | 'to' | 'sag'> | undefined {
  if (pod.y >= source.y + source.height) return undefined;
  const to = { x: centreOf(pod).x + shift, y: pod.y + pod.height };
  return to.y <= source.y ? { from: topOf(source), to } : { from: bottomOf(source), to, sag: 20 };
}

const isTense = (owner: OwnerView): boolean => owner.wanted !== owner.actual || owner.isTerminating;

/** From each float down to what it owns: other floats, Pods, or a group of them. */
export function ownerLines(
  owners: readonly OwnerGlyph[],
  podsOf: (owner: OwnerView) => readonly PodView[],
  ends: Ends,
): LineGlyph[] {
  const lines: LineGlyph[] = [];
  const toPods: PodLine[] = [];
  for (const { key, box, owner } of owners) {
    const from = bottomOf(box);
    const line = { kind: 'owns', isTense: false } as const;
    const parent = ends.places.get(owner.owner ?? '');
    if (parent !== undefined) {
      const up = { from: bottomOf(parent), to: topOf(box), weight: 1.6 };
      lines.push({ ...line, ...up, key, isTense: isTense(owner) });
    }
    for (const group of ends.groups) {
      if (!group.key.endsWith(`/${key}`)) continue;
      const way = { from, to: topOf(group.box), ...around(group.box, false, ends) };
      lines.push({ ...line, ...way, key: `${key}>${group.key}`, weight: 3 });
    }
    for (const pod of podsOf(owner)) {
      const place = ends.places.get(pod.uid);
      if (place === undefined) continue;
      const make = (): LineGlyph => ({
        ...line,
        ...{ from, to: topOf(place), ...around(place, false, ends), ...across(box, place, 0) },
        ...{ key: `${key}>${pod.uid}`, weight: 1.2, look: pod.look },
      });
      toPods.push({ from: key, pod, isTense: false, make });
    }
  }
  return [...lit(lines, ends), ...few(toPods, ends)];
}

/** From each Service to the Pods and groups that its selector catches; broken where none is ready. */
export function selectorLines(
  services: readonly ServiceGlyph[],
  podsOf: (service: ServiceView) => readonly PodView[],
  ends: Ends,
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
      const place = ends.places.get(pod.uid);
      if (place === undefined) continue;
      const isBroken = !ready.has(pod.uid);
      const make = (): LineGlyph => ({
        ...line,
        to: { x: place.x + place.width - Math.min(24, place.width / 4), y: place.y },
        ...around(place, true, ends),
        ...across(box, place, 16),
        ...{ key: `${key}>${pod.uid}`, isTense: isBroken, weight: 1.5 },
      });
      toPods.push({ from: key, pod, isTense: isBroken, make });
    }
    for (const group of ends.groups) {
      const isServed = gathered.get(group.key);
      if (isServed === undefined) continue;
      const way = {
        to: { x: group.box.x + group.box.width - 24, y: group.box.y },
        ...around(group.box, true, ends),
      };
      const whole = { ...line, ...way, key: `${key}>${group.key}`, weight: 3 };
      lines.push({ ...whole, isTense: !isServed });
    }
  }
  return [...lit(lines, ends), ...few(toPods, ends)];
}

/** A line to a Pod, made when it is clear that it is to be drawn. */
interface PodLine {
  readonly from: string;
  readonly pod: PodView;
  readonly isTense: boolean;
  readonly make: () => LineGlyph;
}

const wantedBy = ({ selected, hovered, focused }: Attention): ReadonlySet<string | undefined> =>
  new Set([selected, hovered, focused].filter((key) => key !== undefined));

function lit(lines: readonly LineGlyph[], { attention }: Ends): LineGlyph[] {
  const wanted = wantedBy(attention);
  if (wanted.size === 0) return [...lines];
  return lines.map((line) =>
    line.key.split('>').some((end) => wanted.has(end)) ? { ...line, isLit: true } : line,
  );
}

/** All of them, or one for each machine, and those of what is pointed at. */
function few(lines: readonly PodLine[], ends: Ends): LineGlyph[] {
  const wanted = wantedBy(ends.attention);
  const isFew = lines.length <= LINES_MAX;
  const told: LineGlyph[] = [];
  const joint = new Map<string, PodLine>();
  for (const line of lines) {
    const { from, pod } = line;
    if (isFew || pod.node === undefined || wanted.has(from) || wanted.has(pod.uid)) {
      told.push(line.make());
      continue;
    }
    const key = `${from}>${pod.node}`;
    if (joint.get(key)?.isTense !== false) joint.set(key, line);
  }
  for (const [key, { pod, isTense, make }] of joint) {
    const tank = ends.places.get(machineKey(pod.node ?? ''));
    if (tank === undefined) continue;
    const { kind, from, hue } = make();
    const to = { x: tank.x + tank.width * (kind === 'owns' ? 0.4 : 0.6), y: tank.y + 12 };
    told.push({ key, kind, from, to, isTense, weight: 3, ...(hue === undefined ? {} : { hue }) });
  }
  return lit(told, ends);
}

/** A control plane's components talk to its API server, and that one alone to etcd. */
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

/** Pods by owner and by selector, looked up once a frame. */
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
        matches(service.selector, pod.labels),
      ),
  };
}

function push<T>(map: Map<string, T[]>, key: string, value: T): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [value]);
  else list.push(value);
}
