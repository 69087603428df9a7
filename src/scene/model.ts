/**
 * The page's copy of the cluster state, kept current by applying the director's updates. It is the
 * scene's only mutable state: everything drawn is a function of it and of the clock.
 */
import type { HoldView } from '../lib/holds.ts';
import type {
  CardView,
  Activity,
  Flight,
  HollowNodeView,
  MachineView,
  NotSimulatedView,
  OwnerView,
  PodView,
  ServiceView,
  ViewUpdate,
  Tick,
} from '../worker/protocol.ts';
import { isSystemNamespace, providerIn } from '../worker/protocol.ts';

export interface SceneModel {
  /** Simulated milliseconds. */
  now: number;
  /** Increases whenever anything but the clock and the flights changes. */
  version: number;
  /** The version at which something last changed that a view draws. Narration is not drawn. */
  drawnVersion: number;
  /** The names of the system workloads that a lesson's step is about. */
  revealed?: readonly string[] | undefined;
  readonly machines: Map<string, MachineView>;
  readonly hollowNodes: Map<string, HollowNodeView>;
  readonly pods: Map<string, PodView>;
  readonly owners: Map<string, OwnerView>;
  readonly services: Map<string, ServiceView>;
  readonly cards: Map<string, CardView>;
  flights: Flight[];
  ticks: Tick[];
  /** The latest narration sentences, oldest first. */
  story: readonly Activity[];
  notSimulated: readonly NotSimulatedView[];
}

const MAX_SENTENCES = 200;

/** How long a dropped message stays visible after it was due, in ms. */
export const DROPPED_VISIBLE_MS = 400;

export function emptyModel(): SceneModel {
  return {
    now: 0,
    version: 0,
    drawnVersion: 0,
    machines: new Map(),
    hollowNodes: new Map(),
    pods: new Map(),
    owners: new Map(),
    services: new Map(),
    cards: new Map(),
    flights: [],
    ticks: [],
    story: [],
    notSimulated: [],
  };
}

/** Applies one update in place. */
export function applyUpdate(model: SceneModel, update: ViewUpdate): SceneModel {
  if (update.reset) resetModel(model, update.now);
  const revealed = update.reset || update.lesson ? update.lesson?.subject?.reveal : model.revealed;
  const touched =
    revealed?.join() !== model.revealed?.join() ||
    update.reset ||
    update.isJump ||
    (update.cards ?? update.hollowNodes ?? update.podChanges ?? update.removedMachines) !==
      undefined ||
    update.machines.length + update.pods.length + update.owners.length > 0 ||
    update.services.length + update.removed.length > 0 ||
    update.ticks.some((tick) => tick.kind === 'input');
  model.now = update.now;
  model.revealed = revealed;
  for (const uid of update.removed) remove(model, uid);
  for (const name of update.removedMachines ?? []) model.machines.delete(name);
  for (const machine of update.machines) model.machines.set(machine.name, machine);
  for (const node of update.hollowNodes ?? []) model.hollowNodes.set(node.name, node);
  for (const pod of update.pods) model.pods.set(pod.uid, pod);
  for (const change of update.podChanges ?? []) {
    const known = model.pods.get(change.uid);
    if (known !== undefined) model.pods.set(change.uid, { ...known, ...change });
  }
  for (const owner of update.owners) model.owners.set(owner.uid, owner);
  for (const service of update.services) model.services.set(service.uid, service);
  for (const card of update.cards ?? []) model.cards.set(card.uid, card);
  for (const views of [model.pods, model.owners, model.services, model.cards])
    reorder(views, update.order ?? []);
  model.flights = mergeFlights(update.isJump ? [] : model.flights, update);
  if (update.ticks.length > 0) model.ticks = mergeTicks(model.ticks, update.ticks);
  if (update.reset || (update.isJump && update.story)) model.story = [];
  if (update.story !== undefined) model.story = mergeSentences(model.story, update);
  model.notSimulated = update.notSimulated ?? (update.reset ? [] : model.notSimulated);
  if (touched || (update.story ?? update.notSimulated ?? update.hasOtherWrites)) model.version += 1;
  if (touched) model.drawnVersion = model.version;
  return model;
}

function resetModel(model: SceneModel, now: number): void {
  model.machines.clear();
  model.hollowNodes.clear();
  model.pods.clear();
  model.owners.clear();
  model.services.clear();
  model.cards.clear();
  model.flights = [];
  // After seeking back, later ticks stay on the timeline.
  model.ticks = model.ticks.filter((tick) => tick.at > now);
}

function remove(model: SceneModel, uid: string): void {
  model.pods.delete(uid);
  model.owners.delete(uid);
  model.services.delete(uid);
  model.cards.delete(uid);
}

function reorder(views: Map<string, unknown>, uids: readonly string[]): void {
  for (const uid of uids) {
    const view = views.get(uid);
    if (views.delete(uid)) views.set(uid, view);
  }
}

function mergeFlights(flights: readonly Flight[], update: ViewUpdate): Flight[] {
  const kept = flights.filter((flight) => flight.dueAt + DROPPED_VISIBLE_MS > update.now);
  if (update.flights.length === 0) return kept;
  const known = new Set(kept.map((flight) => flight.id));
  for (const flight of update.flights) if (!known.has(flight.id)) kept.push(flight);
  return kept;
}

/** Merges sentences by id. An extended sentence keeps its position. */
function mergeSentences(
  known: readonly Activity[],
  { story = [], storyChanges = [] }: ViewUpdate,
): readonly Activity[] {
  const all = new Map([...known, ...story].map((activity) => [activity.id, activity]));
  for (const change of storyChanges) {
    const activity = all.get(change.id);
    if (activity !== undefined) all.set(change.id, { ...activity, ...change });
  }
  return [...all.values()].slice(-MAX_SENTENCES);
}

const keyOf = (tick: Tick): string => `${tick.at}\n${tick.kind}\n${tick.what}\n${tick.uid ?? ''}`;

function mergeTicks(known: readonly Tick[], fresh: readonly Tick[]): Tick[] {
  const last = known.at(-1);
  const first = fresh[0] as Tick;
  if (last === undefined || last.at < first.at) return [...known, ...fresh];
  // Only the ticks from the first fresh one on can be duplicates, or out of order.
  const from = known.findLastIndex(({ at }) => at < first.at) + 1;
  const later = new Map([...known.slice(from), ...fresh].map((tick) => [keyOf(tick), tick]));
  return [...known.slice(0, from), ...[...later.values()].sort((a, b) => a.at - b.at)];
}

/** Whether an object is a revealed workload, or is named after one, as its Pods are. */
export const isRevealed = (
  { revealed }: SceneModel,
  { name }: { readonly name: string },
): boolean => revealed?.some((each) => `${name}-`.startsWith(`${each}-`)) === true;

/** Whether a namespace's objects came with the cluster: it is the system's, or has a provider's add-on. */
export const isBuiltIn = ({ machines }: SceneModel, namespace: string): boolean =>
  isSystemNamespace(namespace) ||
  ((namespace === 'ingress-nginx' || namespace === 'nginx-gateway') &&
    providerIn(machines) !== undefined);

/** Whether Pods are being created or deleted. */
export const isChanging = ({ pods, owners }: SceneModel): boolean =>
  [...owners.values()].some(
    ({ kind, wanted, actual }) => !kind.endsWith('Job') && wanted !== actual,
  ) || [...pods.values()].some(({ look }) => /^(pending|pulling|creating|terminating)$/.test(look));

/** Returns the components that a person holds. */
export const holdsIn = ({ machines }: SceneModel): readonly HoldView[] =>
  machines.get('laptop')?.holds ?? [];
