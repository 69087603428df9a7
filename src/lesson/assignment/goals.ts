/** Proposes goals from what the later part of a session changed. */
import { kindByGvk } from '../../api/kinds/index.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Ms } from '../../kernel/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { replay } from '../../session/replay.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { ClusterState } from '../../trace/cluster-state.ts';
import { recordOf } from '../../trace/records.ts';
import { worldByName } from '../../world/definition.ts';
import type { Bilingual } from '../course.ts';
import type { PartialObject } from '../lesson.ts';
import { matches } from '../goals/match.ts';
import { namespace as defaultNamespace } from '../goals/resources.ts';
import { isByUser } from './actions.ts';
import { code, type Fact, factsOf, fieldsAt, readinessOf } from './facts.ts';
import { fileGoals } from './file-goals.ts';
import { home, laptopOf } from '../check/snapshot.ts';
import { machineGoals } from './machine-goals.ts';

export interface ProposedGoal {
  /** The goal as `lesson.yaml` has it. */
  readonly goal: JsonObject & { readonly id: string };
  readonly sentence: Bilingual;
  /** Whether it would probably refuse other correct solutions. */
  readonly isOptional: boolean;
}

/** How long the cluster may settle after the last input before the start, and of the solution. */
export const settleMs: Ms = 30_000;
/** Later changes are not the effect of the last input. */
const longestEffectMs: Ms = 10 * 60_000;
const maxGoals = 40;

/**
 * @param from the time at which the solution, or its step, begins.
 * @param to the time at which the next step begins.
 */
export function proposeGoals(session: SessionFile, from: Ms, to: Ms = Infinity): ProposedGoal[] {
  const inputs = session.inputs.filter(({ at }) => at <= session.until && at < to);
  const last = inputs.at(-1)?.at ?? from;
  const end = Math.min(
    Math.max(Math.min(session.until, to), last + 2 * settleMs),
    last + longestEffectMs,
  );
  const earlier = inputs.filter(({ at }) => at < from);
  const atStart = play({ ...session, inputs: earlier }, from + settleMs, from);
  const atEnd = play({ ...session, inputs }, end, from);
  const [{ state: before }, { state: after, written }] = [atStart, atEnd];
  const own = inputs.filter(({ at }) => at >= from).map(({ input }) => input);
  const typed = JSON.stringify(own);
  const clusters = worldByName(session.world)?.clusters?.map(({ name }) => name) ?? [undefined];
  const goals = clusters.flatMap((cluster) => {
    const [was, now] = [
      objectsIn(before.forCluster(cluster)),
      objectsIn(after.forCluster(cluster)),
    ];
    const change = { was, now, written, typed, cluster };
    return [
      ...[...now.values()].filter(isSubject).flatMap((object) => goalsOf(object, change)),
      ...[...was.values()].filter(isSubject).flatMap((object) => deletionOf(object, change)),
    ];
  });
  return withUniqueIds([
    ...[...machineGoals(before, after), ...goals].slice(0, maxGoals),
    ...fileGoals(own, atStart, atEnd).slice(0, maxGoals),
  ]);
}

interface Change {
  /** The objects before and after, by `keyOf`. */
  readonly was: ReadonlyMap<string, ApiObject>;
  readonly now: ReadonlyMap<string, ApiObject>;
  /** The keys of the objects that the user wrote. */
  readonly written: ReadonlySet<string>;
  /** The solution's commands and files. */
  readonly typed: string;
  readonly cluster: string | undefined;
}

function play(session: SessionFile, until: Ms, from: Ms) {
  const state = new ClusterState();
  const written = new Set<string>();
  const world = replay(session, until, {
    sink(entry) {
      state.apply(entry);
      const record = recordOf(entry);
      if (entry.at >= from && record?.type === 'write' && isByUser(record.user))
        written.add(keyOf(record.object));
    },
  });
  const files = world && laptopOf(world).files;
  const read = (path: string) => files?.read(path.startsWith('/') ? path : `${home}/${path}`);
  return { state, written, read };
}

const keyOf = ({ kind, metadata }: Pick<ApiObject, 'kind' | 'metadata'>): string =>
  `${kind} ${metadata.namespace ?? ''} ${metadata.name}`;

const objectsIn = ({ objects }: ClusterState): ReadonlyMap<string, ApiObject> =>
  new Map([...objects.values()].map((object) => [keyOf(object), object]));

/** Whether a goal can name an object: it has the same name in every solution. */
const isSubject = (object: ApiObject): boolean =>
  object.metadata.ownerReferences === undefined &&
  object.metadata.generateName === undefined &&
  !/^(Event|Endpoints|EndpointSlice|Lease)$/.test(object.kind) &&
  !/^(sh\.helm\.release\.|bootstrap-token-|kubeadm:|system:)/.test(object.metadata.name);

function goalsOf(object: ApiObject, change: Change): ProposedGoal[] {
  const key = keyOf(object);
  const was = change.was.get(key);
  const isWritten = change.written.has(key);
  if (
    was === undefined &&
    (isWritten ? /^kube-/.test(object.metadata.namespace ?? '') : object.kind !== 'Node')
  )
    return [];
  const holds = (fact: Fact, of: ApiObject | undefined): boolean =>
    of !== undefined && matches(partOf(of, fact.part), of);
  const all = isWritten ? factsOf(object) : [];
  const ready = [readinessOf(object)].find((fact) => fact && holds(fact, object));
  const endpoints = object.kind === 'Service' ? endpointsGoal(object, change) : undefined;
  const changed = all.filter(
    (fact) =>
      !holds(fact, was) &&
      (was !== undefined || fact.ifNew !== 'default') &&
      (ready === undefined || fact.key !== 'replicas') &&
      // A node port is random, unless the solution names it.
      (!fact.key.startsWith('node-port') ||
        change.typed.includes(/\d+/.exec(fact.says.en)?.[0] ?? '')),
  );
  const removed = (was && isWritten ? factsOf(was) : []).filter(
    (fact) => !holds(fact, object) && all.every((other) => other.key !== fact.key),
  );
  // The endpoints show that the selector and the target port work, however they are written.
  const isOptional = ({ key: about, ifNew }: Fact): boolean =>
    (was === undefined && ifNew === 'optional') ||
    (endpoints !== undefined && /^(selector|target-port)/.test(about));
  const goals = [
    ...changed.map((fact) => goalOf(object, fact, change, 'assert', isOptional(fact))),
    ...removed.map((fact) => goalOf(object, negated(fact), change, 'error', isOptional(fact))),
  ];
  if (was === undefined && ready === undefined && goals.every((goal) => goal.isOptional))
    goals.unshift(goalOf(object, exists, change, 'assert'));
  const isChanged = goals.length > 0 && object.kind !== 'Node';
  if (ready !== undefined && (isChanged || !holds(ready, was))) {
    const { goal, ...rest } = goalOf(object, ready, change, 'assert');
    // Just after a change, the status is still that of the old Pods.
    goals.push({ ...rest, goal: { ...goal, holdFor: '2s' } });
  }
  // Without this, deleting the object would meet the goals that only forbid something.
  if (isChanged && goals.every(({ goal }) => 'error' in goal))
    goals.push(goalOf(object, exists, change, 'assert'));
  return endpoints === undefined ? goals : [...goals, endpoints];
}

const exists: Fact = { key: 'exists', part: {}, says: { en: 'exists', zh: '存在' } };

const negated = ({ key, part, says }: Fact): Fact => ({
  ...{ key: `no-${key}`, part },
  says: {
    en: `no longer ${says.en}`,
    zh: /^[的中]/.test(says.zh)
      ? says.zh.replace(' 为 ', ' 不再为 ').replace('的值为', '的值不再为')
      : `不再${says.zh}`,
  },
});

function deletionOf(object: ApiObject, change: Change): ProposedGoal[] {
  const key = keyOf(object);
  if (change.now.has(key) || !change.written.has(key)) return [];
  const gone = { key: 'is-gone', part: {}, says: { en: 'no longer exists', zh: '已被删除' } };
  return [goalOf(object, gone, change, 'error')];
}

/** Returns a goal if a Service has ready endpoints on ports on which it had none. */
function endpointsGoal(service: ApiObject, change: Change): ProposedGoal | undefined {
  const key = keyOf({ ...service, kind: 'Endpoints' });
  const [was, now] = [change.was.get(key), change.now.get(key)];
  const subsets = (fieldsAt(now)['subsets'] ?? []) as readonly JsonObject[];
  const ports = (subsets.find(({ addresses }) => addresses)?.['ports'] ?? []) as { port: number }[];
  if (now === undefined || ports.length === 0) return undefined;
  const part = { subsets: [{ addresses: [{}], ports: ports.map(({ port }) => ({ port })) }] };
  if (was !== undefined && matches(partOf(was, part), was)) return undefined;
  const shown = ports.map(({ port }) => port).join(', ');
  const says = {
    en: `forwards to port ${shown} of a ready Pod`,
    zh: `把流量转发到就绪 Pod 的 ${shown} 端口`,
  };
  const proposed = goalOf(service, { key: 'endpoints', part, says }, change, 'assert');
  return { ...proposed, goal: { ...proposed.goal, assert: partOf(now, part) as JsonObject } };
}

function partOf({ apiVersion, kind, metadata }: ApiObject, part: JsonObject): PartialObject {
  const { name, namespace = defaultNamespace } = metadata;
  const { metadata: _, ...rest } = part;
  return {
    ...(kindByGvk(apiVersion, kind) === undefined && { apiVersion }),
    kind,
    metadata: {
      name,
      ...(namespace !== defaultNamespace && { namespace }),
      ...fieldsAt(part, 'metadata'),
    },
    ...rest,
  };
}

function goalOf(
  object: ApiObject,
  { key, part, says }: Fact,
  { cluster }: Change,
  condition: 'assert' | 'error',
  isOptional = false,
): ProposedGoal {
  const { kind, metadata } = object;
  const { name, namespace = defaultNamespace } = metadata;
  const places = [cluster, namespace === defaultNamespace ? undefined : namespace];
  const [inCluster, inNamespace] = places.map((place) => place && code(place));
  const en = `The ${kind} ${code(name)}${inNamespace ? ` in the namespace ${inNamespace}` : ''}${inCluster ? ` in the cluster ${inCluster}` : ''}`;
  const zh = `${inCluster ? `集群 ${inCluster} 中，` : ''}${inNamespace ? `命名空间 ${inNamespace} 中的 ` : ''}${kind} ${code(name)}`;
  const id =
    [...places, kind, name, key]
      .join(' ')
      .toLowerCase()
      .match(/[a-z0-9]+/g)
      ?.join('-') ?? '';
  return {
    goal: { id, ...(cluster && { cluster }), [condition]: partOf(object, part) as JsonObject },
    sentence: { en: `${en} ${says.en}`, zh: `${zh} ${says.zh}` },
    isOptional,
  };
}

function withUniqueIds(goals: readonly ProposedGoal[]): ProposedGoal[] {
  const taken = new Set<string>();
  return goals.map((proposed) => {
    let { id } = proposed.goal;
    while (taken.has(id)) id += '-2';
    taken.add(id);
    return { ...proposed, goal: { ...proposed.goal, id } };
  });
}
