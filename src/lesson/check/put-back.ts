/**
 * One world for many wrong ways: after each, what it changed is put back through the API, and compared.
 * Opening a world takes ten times as long as a wrong way.
 */
import { kindByGvk } from '../../api/kinds/index.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import type { Files, Machine } from '../../host/index.ts';
import type { MachineState } from '../../trace/cluster-state.ts';
import type { World } from '../../world/index.ts';
import type { Learner } from './learner.ts';
import { isHeartbeat } from './quiet.ts';

/** What there was before somebody tried something. */
export interface Before {
  /** By kind, namespace and name. */
  readonly objects: ReadonlyMap<string, ApiObject>;
  readonly text: string;
  /** What is in the learner's home, by path. */
  readonly files: ReadonlyMap<string, string>;
  readonly processes: number;
  readonly hardware: ReadonlyMap<string, MachineState>;
  readonly daemons: ReadonlySet<string>;
}

const home = '/home/learner';
/** Simulated ms after which one looks whether something is still under way. */
const longestRestMs = 60_000;
const longestBootMs = 120_000;

/** Notes what there is: from now on one can get back to it. */
export function remember(learner: Learner): Before {
  learner.isSystemTouched = false;
  const laptop = laptopOf(learner.world);
  return {
    objects: new Map(objectsOf(learner).map((object) => [keyOf(object), object])),
    text: textOf(learner),
    files: filesOf(laptop.files),
    processes: processesOf(laptop),
    hardware: new Map(learner.state.hardware),
    daemons: daemonsOf(learner),
  };
}

/** @returns whether all is as it was; if not, the next one needs a new world. */
export function putBack(learner: Learner, before: Before): boolean {
  if (learner.isSystemTouched) return false;
  const laptop = laptopOf(learner.world);
  if (processesOf(laptop) !== before.processes) return false;
  putFilesBack(laptop.files, before.files);
  learner.isFresh = false;
  if (!putMachinesBack(learner, before)) return false;
  if (textOf(learner) !== before.text && !putObjectsBack(learner, before)) return false;
  learner.takeTerminal();
  return true;
}

/** Power and cables; what runs on a machine comes with its power. */
function putMachinesBack(learner: Learner, { hardware, daemons }: Before): boolean {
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
  if (isChanged) learner.rest(longestBootMs);
  const now = daemonsOf(learner);
  return now.size === daemons.size && [...now].every((daemon) => daemons.has(daemon));
}

/** Through the bridge objects are put back: it is nobody's daemon. */
const daemonsOf = ({ daemons }: Learner): Set<string> =>
  new Set([...daemons].filter((daemon) => !daemon.endsWith(' bridge')));

function putObjectsBack(learner: Learner, before: Before): boolean {
  const now = new Map(objectsOf(learner).map((object) => [keyOf(object), object]));
  // What was restarted, or cannot be changed any more, is made anew.
  const worn = [...now].filter(([key, object]) => {
    const was = before.objects.get(key);
    return was === undefined ? !isOwned(object) : isWorn(object, was);
  });
  for (const [, object] of worn) ask(learner, 'DELETE', object, { gracePeriodSeconds: 1 });
  if (worn.some(([key]) => before.objects.has(key))) learner.rest(longestRestMs, 500);
  for (const [key, was] of before.objects) {
    if (isOwned(was)) continue;
    const present = learner.state.objects.get(now.get(key)?.metadata.uid ?? '');
    if (present === undefined) ask(learner, 'POST', was, bare(was, true));
    else if (wishOf(present) !== wishOf(was)) ask(learner, 'PUT', was, bare(was, false));
  }
  learner.rest(longestRestMs, 1_000);
  // ReplicaSets that the wrong way has made: nobody wants them now.
  const left = objectsOf(learner).filter(
    (object) => object.kind === 'ReplicaSet' && !before.objects.has(keyOf(object)),
  );
  for (const object of left) ask(learner, 'DELETE', object, {});
  if (left.length > 0) learner.rest(longestRestMs, 1_000);
  return textOf(learner) === before.text;
}

const objectsOf = ({ state }: Learner): ApiObject[] =>
  [...state.objects.values()].filter((object) => !isHeartbeat(object));

const keyOf = ({ kind, metadata }: ApiObject): string =>
  `${kind} ${metadata.namespace ?? ''}/${metadata.name}`;

const isOwned = ({ metadata }: ApiObject): boolean => (metadata.ownerReferences ?? []).length > 0;

const restartsOf = ({ status }: ApiObject & { readonly status?: JsonObject }): number =>
  ((status?.['containerStatuses'] ?? []) as readonly JsonObject[]).reduce(
    (sum, { restartCount }) => sum + Number(restartCount),
    0,
  );

function isWorn(object: ApiObject, was: ApiObject): boolean {
  if (object.kind !== 'Pod') return isOwned(was) !== isOwned(object);
  const [state, stateBefore] = [object, was].map(
    (each) => (each as unknown as { readonly status: JsonObject }).status,
  );
  return (
    isOwned(was) !== isOwned(object) ||
    restartsOf(object) !== restartsOf(was) ||
    state?.['phase'] !== stateBefore?.['phase'] ||
    (object.metadata.uid === was.metadata.uid && state?.['podIP'] !== stateBefore?.['podIP'])
  );
}

/** What somebody wishes, which is all of an object but its state. */
const wishOf = ({ apiVersion: _a, kind: _k, metadata, ...rest }: ApiObject): string =>
  JSON.stringify([
    metadata.labels,
    metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'],
    { ...rest, status: undefined },
  ]);

const lines = new WeakMap<ApiObject, string>();

/** The cluster as text, without what chance or the number of tries decides. */
function textOf(learner: Learner): string {
  const all = objectsOf(learner).map((object) => {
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
  const { nodeName: _n, clusterIP: _c, clusterIPs: _s, ...wish } = (spec ?? {}) as JsonObject;
  const isLeaving = deletionTimestamp !== undefined;
  const what = { kind, namespace, name: generateName ?? name, labels, owners, isLeaving };
  const state = stateOf(object, (status ?? {}) as JsonObject);
  const addresses = (endpoints as readonly Json[] | undefined)?.length;
  return JSON.stringify([what, wish, more, addresses, state]).replaceAll(
    /kube-api-access-\w+/g,
    'token',
  );
}

function stateOf(object: ApiObject, status: JsonObject): Json {
  const { phase, readyReplicas, replicas } = status;
  const conditions = (status['conditions'] ?? []) as readonly JsonObject[];
  const isSo = object.kind === 'Node' ? conditions.map((one) => [one['type'], one['status']]) : [];
  const found = [phase, readyReplicas, replicas, restartsOf(object), isSo];
  return found.map((value) => value ?? null) as Json;
}

/** What a client would send to make it anew, or to change it back. */
function bare(object: ApiObject, isNew: boolean): Json {
  const { status: _, ...rest } = object as unknown as JsonObject;
  const metadata = without(object.metadata, serverFields);
  const spec = rest['spec'];
  if (object.kind !== 'Service' || !isNew || spec === undefined) return { ...rest, metadata };
  return { ...rest, metadata, spec: without(spec as JsonObject, ['clusterIP', 'clusterIPs']) };
}

const serverFields = [
  ...['uid', 'resourceVersion', 'creationTimestamp', 'generation', 'managedFields'],
  ...['deletionTimestamp', 'deletionGracePeriodSeconds'],
];

const without = (fields: object, names: readonly string[]): JsonObject =>
  Object.fromEntries(
    Object.entries(fields).filter(([name]) => !names.includes(name)),
  ) as JsonObject;

function ask(learner: Learner, method: string, object: ApiObject, body: unknown): void {
  const { apiVersion, kind, metadata } = object;
  const plural = kindByGvk(apiVersion, kind)?.plural;
  // Of a kind that the way itself has defined: the comparison will tell.
  if (plural === undefined) return;
  const within = metadata.namespace === undefined ? '' : `namespaces/${metadata.namespace}/`;
  const folder = `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}/${within}${plural}`;
  const path = method === 'POST' ? folder : `${folder}/${metadata.name}`;
  const organizations = ['kubeadm:cluster-admins'];
  const credential = { type: 'certificate', commonName: 'kubernetes-admin', organizations };
  const headers = { 'content-type': 'application/json' };
  const request = { method, path, headers, credential, body };
  learner.enter(
    { type: 'api', client: 1, message: { type: 'request', id: nextId(learner), request } },
    1,
  );
}

const ids = new WeakMap<Learner, number>();
function nextId(learner: Learner): number {
  const id = (ids.get(learner) ?? 0) + 1;
  ids.set(learner, id);
  return id;
}

const laptopOf = ({ machines }: World): Machine =>
  [...machines.values()].find(({ description }) => description.role === 'workstation') as Machine;

/** Shells stay behind, one for each terminal. What else stays runs in the background. */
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

function putFilesBack(files: Files, before: ReadonlyMap<string, string>): void {
  const now = filesOf(files);
  for (const path of now.keys()) if (!before.has(path)) files.remove(path);
  for (const [path, text] of before) if (now.get(path) !== text) files.write(path, text);
}
