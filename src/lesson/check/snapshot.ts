/**
 * Lets many attempts share one world: after each, its changes are undone through the API and the
 * result is compared with a snapshot. Opening a world takes ten times as long as an attempt.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import type { Files, Machine } from '../../host/index.ts';
import type { MachineState } from '../../trace/cluster-state.ts';
import type { World } from '../../world/index.ts';
import { clusterNamesOf } from '../../world/definition.ts';
import { adminRequests } from './admin-requests.ts';
import type { Learner } from './learner.ts';
import { isHeartbeat, visitorsQuietMs } from './settled.ts';
import type { Pod, Service } from '../../api/types.gen.ts';

/** The objects of one cluster before an attempt. */
interface ClusterSnapshot {
  /** Undefined in a world with one cluster. */
  readonly name: string | undefined;
  /** By kind, namespace and name. */
  readonly objects: ReadonlyMap<string, ApiObject>;
  readonly text: string;
}

/** The state of a world before an attempt. */
export interface WorldSnapshot {
  readonly clusters: readonly ClusterSnapshot[];
  /** The files in the learner's home directory, by path. */
  readonly files: ReadonlyMap<string, string>;
  readonly processes: number;
  readonly hardware: ReadonlyMap<string, MachineState>;
  readonly hollowNodesOff: string;
  readonly daemons: ReadonlySet<string>;
  readonly visitors: Learner['visitors'];
}

export const home = '/home/learner';
/** The maximum simulated ms to wait for the cluster to settle. */
const maxSettleMs = 60_000;
const longestBootMs = 120_000;

/** Takes a snapshot of the learner's world. */
export function takeSnapshot(learner: Learner): WorldSnapshot {
  learner.isSystemTouched = false;
  const laptop = laptopOf(learner.world);
  const { definition } = learner.world;
  return {
    clusters: (definition.clusters ? clusterNamesOf(definition) : [undefined]).map((name) => ({
      name,
      objects: objectsByKey(learner, name),
      text: textOf(learner, name),
    })),
    files: filesOf(laptop.files),
    processes: processesOf(laptop),
    hardware: new Map(learner.state.hardware),
    hollowNodesOff: hollowNodesOffIn(learner),
    daemons: daemonsOf(learner),
    visitors: learner.visitors,
  };
}

/** Restores a snapshot. Returns false if that failed, and a new world is needed. */
export function restoreSnapshot(learner: Learner, before: WorldSnapshot): boolean {
  if (learner.isSystemTouched || hollowNodesOffIn(learner) !== before.hollowNodesOff) return false;
  const laptop = laptopOf(learner.world);
  if (processesOf(laptop) !== before.processes) return false;
  restoreFiles(laptop.files, before.files);
  learner.isFresh = false;
  for (const input of learner.visitors.values()) learner.enter({ ...input, rate: 0 }, 1);
  if (!restoreMachines(learner, before)) return false;
  if (!restoreObjects(learner, before)) return false;
  for (const input of before.visitors.values()) learner.enter(input, 1);
  if (learner.visitors.size > 0) learner.wait(visitorsQuietMs);
  learner.openNewTerminal();
  return true;
}

export const laptopFiles = (world: World): ReadonlyMap<string, string> =>
  filesOf(laptopOf(world).files);

/** Restores the texts of the laptop's files, and keeps the new ones. */
export function restoreEditedFiles(learner: Learner, before: ReadonlyMap<string, string>): void {
  const now = laptopFiles(learner.world);
  // As inputs, they also reach a copy of the session.
  for (const [path, text] of before)
    if (now.get(path) !== text) learner.enter({ type: 'file', path, text }, 1);
}

const hollowNodesOffIn = ({ state }: Learner): string => [...state.hollowNodesOff].join();

/** Restores power and cables. Returns whether the same daemons are running again. */
function restoreMachines(learner: Learner, { hardware, daemons }: WorldSnapshot): boolean {
  let isChanged = false;
  for (const [machine, { isOn, isCableCut }] of hardware) {
    const now = learner.state.hardware.get(machine);
    const faults = [
      ...(now?.isOn === isOn ? [] : [isOn ? ('power-on' as const) : ('power-off' as const)]),
      ...(now?.isCableCut === isCableCut
        ? []
        : [isCableCut ? ('cut-cable' as const) : ('mend-cable' as const)]),
    ];
    for (const fault of faults) learner.enter({ type: 'fault', fault: { do: fault, machine } }, 1);
    isChanged ||= faults.length > 0;
  }
  if (isChanged) learner.settle(longestBootMs);
  const now = daemonsOf(learner);
  return now.size === daemons.size && [...now].every((daemon) => daemons.has(daemon));
}

/** Returns the running daemons except the bridge, which the restore itself starts. */
const daemonsOf = ({ daemons }: Learner): Set<string> =>
  new Set([...daemons].filter((daemon) => !daemon.endsWith(' bridge')));

/** Restores the API objects. Returns whether the cluster then equals the snapshot. */
function restoreObjects(learner: Learner, before: WorldSnapshot): boolean {
  const differs = ({ name, text }: ClusterSnapshot) => textOf(learner, name) !== text;
  // The second round repairs what controllers did during the first, such as a recreated Service.
  for (let round = 0; round < 2; round++) {
    // In a federation, restoring the first cluster also restores much of its members.
    for (const cluster of before.clusters) {
      if (!differs(cluster)) continue;
      restoreTopLevelObjects(learner, cluster);
      restoreDependents(learner, cluster);
    }
  }
  return !before.clusters.some(differs);
}

/** Deletes, recreates or updates the objects that have no owner. */
function restoreTopLevelObjects(learner: Learner, before: ClusterSnapshot): void {
  const send = adminRequests(learner, before.name);
  const now = objectsByKey(learner, before.name);
  // Objects that were restarted or cannot be changed back are recreated.
  const toDelete = [...now].filter(([key, object]) => {
    const was = before.objects.get(key);
    return was === undefined ? !isOwned(object) : needsRecreating(object, was);
  });
  for (const [, object] of toDelete) send('DELETE', object, { gracePeriodSeconds: 1 });
  if (toDelete.some(([key]) => before.objects.has(key))) learner.settle(maxSettleMs, 500);
  const remaining = objectsByKey(learner, before.name);
  for (const [key, was] of before.objects) {
    // The API server creates an IPAddress with its Service.
    if (isOwned(was) || was.kind === 'IPAddress') continue;
    const current = remaining.get(key);
    if (current === undefined) send('POST', was, requestBody(was));
    else if (desiredStateOf(current) !== desiredStateOf(was)) send('PUT', was, requestBody(was));
  }
  learner.settle(maxSettleMs, 1_000);
}

/** Restores the Pods and ReplicaSets that their owners do not change back by themselves. */
function restoreDependents(learner: Learner, before: ClusterSnapshot): void {
  const send = adminRequests(learner, before.name);
  const now = objectsByKey(learner, before.name);
  const expected = new Set(before.text.split('\n'));
  const extra = [...now].filter(([key, object]) =>
    object.kind === 'Pod'
      ? isOwned(object) && !expected.has(lineOf(object))
      : object.kind === 'ReplicaSet' && !before.objects.has(key),
  );
  for (const [, object] of extra) send('DELETE', object, { gracePeriodSeconds: 1 });
  // A Deployment's earlier revisions. It adopts them again.
  const missing = [...before.objects].filter(
    ([key, was]) => was.kind === 'ReplicaSet' && !now.has(key),
  );
  for (const [, was] of missing) {
    send('POST', was, requestBody(was, ['ownerReferences']));
  }
  if (extra.length + missing.length > 0) learner.settle(maxSettleMs, 1_000);
}

const objectsByKey = (learner: Learner, cluster: string | undefined): Map<string, ApiObject> =>
  new Map(objectsOf(learner, cluster).map((object) => [keyOf(object), object]));

const objectsOf = ({ state }: Learner, cluster: string | undefined): ApiObject[] =>
  [...state.forCluster(cluster).objects.values()].filter((object) => !isHeartbeat(object));

const keyOf = ({ kind, metadata }: ApiObject): string =>
  `${kind} ${metadata.namespace ?? ''}/${metadata.name}`;

const isOwned = ({ metadata }: ApiObject): boolean => (metadata.ownerReferences ?? []).length > 0;

const restartsOf = ({ status }: ApiObject & { readonly status?: JsonObject }): number =>
  ((status?.['containerStatuses'] ?? []) as readonly JsonObject[]).reduce(
    (sum, { restartCount }) => sum + Number(restartCount),
    0,
  );

/** An ephemeral container cannot be removed from its Pod. */
const debugContainersOf = (pod: ApiObject): number =>
  (pod as Pod).spec?.ephemeralContainers?.length ?? 0;

const clusterIpOf = (service: ApiObject): string | undefined =>
  (service as Service).spec?.clusterIP;

function needsRecreating(object: ApiObject, was: ApiObject): boolean {
  if (object.kind === 'Service' && clusterIpOf(object) !== clusterIpOf(was)) return true;
  if (object.kind !== 'Pod') return isOwned(was) !== isOwned(object);
  const [state, stateBefore] = [object, was].map(
    (each) => (each as unknown as { readonly status: JsonObject }).status,
  );
  return (
    isOwned(was) !== isOwned(object) ||
    restartsOf(object) !== restartsOf(was) ||
    debugContainersOf(object) !== debugContainersOf(was) ||
    state?.['phase'] !== stateBefore?.['phase'] ||
    (object.metadata.uid === was.metadata.uid && state?.['podIP'] !== stateBefore?.['podIP'])
  );
}

/** Returns an object's desired state, without its status, as text. */
const desiredStateOf = ({ apiVersion: _a, kind: _k, metadata, ...rest }: ApiObject): string =>
  JSON.stringify([
    metadata.labels,
    metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'],
    { ...rest, status: undefined },
  ]);

const lines = new WeakMap<ApiObject, string>();

/** Returns the cluster as text, without values that are random or depend on earlier attempts. */
function textOf(learner: Learner, cluster: string | undefined): string {
  const all = objectsOf(learner, cluster).map((object) => {
    const line = lines.get(object) ?? lineOf(object);
    lines.set(object, line);
    return line;
  });
  return all.toSorted().join('\n');
}

function lineOf(object: ApiObject): string {
  const { kind, metadata, ...rest } = object;
  const {
    status,
    spec,
    endpoints,
    subsets: _e,
    apiVersion: _a,
    ...more
  } = rest as unknown as JsonObject;
  const { generateName, name, namespace, labels, deletionTimestamp } = metadata;
  const owners = metadata.ownerReferences?.map((owner) => [owner.kind, owner.name]);
  const { nodeName: _n, clusterIP: _c, clusterIPs: _s, ...desired } = (spec ?? {}) as JsonObject;
  const isLeaving = deletionTimestamp !== undefined;
  const what = { kind, namespace, name: generateName ?? name, labels, owners, isLeaving };
  const state = stateOf(object, (status ?? {}) as JsonObject);
  const addresses = (endpoints as readonly Json[] | undefined)?.length;
  return JSON.stringify([what, desired, more, addresses, state]).replaceAll(
    /kube-api-access-\w+/g,
    'token',
  );
}

function stateOf(object: ApiObject, status: JsonObject): Json {
  const { phase, readyReplicas, replicas } = status;
  const conditions = (status['conditions'] ?? []) as readonly JsonObject[];
  const nodeConditions =
    object.kind === 'Node' ? conditions.map((one) => [one['type'], one['status']]) : [];
  const found = [phase, readyReplicas, replicas, restartsOf(object), nodeConditions];
  return found.map((value) => value ?? null) as Json;
}

/** Returns the body that a client would send to recreate an object or to change it back. */
export function requestBody(object: ApiObject, omittedMetadata: readonly string[] = []): Json {
  const { status: _, ...rest } = object as unknown as JsonObject;
  return { ...rest, metadata: without(object.metadata, [...serverFields, ...omittedMetadata]) };
}

const serverFields = [
  ...['uid', 'resourceVersion', 'creationTimestamp', 'generation', 'managedFields'],
  ...['deletionTimestamp', 'deletionGracePeriodSeconds'],
];

const without = (fields: object, names: readonly string[]): JsonObject =>
  Object.fromEntries(
    Object.entries(fields).filter(([name]) => !names.includes(name)),
  ) as JsonObject;

export const laptopOf = ({ machines }: World): Machine =>
  [...machines.values()].find(({ description }) => description.role === 'workstation') as Machine;

/** Counts background processes. Shells are excluded: one remains for each terminal. */
const processesOf = ({ processes }: Machine): number =>
  [...processes.values()].filter(({ program }) => program.name !== 'bash').length;

function filesOf(files: Files, folder = home, found = new Map<string, string>()) {
  for (const name of files.list(folder) ?? []) {
    const path = `${folder}/${name}`;
    if (path === `${home}/.kube/cache`) continue;
    const entry = files.entry(path);
    if (entry?.type === 'directory') filesOf(files, path, found);
    else if (entry?.type === 'file') found.set(path, entry.text);
  }
  return found;
}

function restoreFiles(files: Files, before: ReadonlyMap<string, string>): void {
  const now = filesOf(files);
  for (const path of now.keys()) if (!before.has(path)) files.remove(path);
  for (const [path, text] of before) if (now.get(path) !== text) files.write(path, text);
}
