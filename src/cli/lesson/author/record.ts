/**
 * `lesson record`: drafts a step from a session played on the page or with `kubarium run`. The
 * actions become its solution, and the changes in the cluster become its goals.
 */
import { stringify } from 'yaml';
import type { ApiObject } from '../../../api/object.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import type { Fault, Input } from '../../../world/index.ts';
import { replay } from '../../../session/replay.ts';
import type { SessionFile } from '../../../session/session-file.ts';
import { ClusterState } from '../../../trace/cluster-state.ts';
import { namespace } from '../../../lesson/resources.ts';
import { descriptions } from '../../descriptions.ts';
import { machineGoals } from './machine-goals.ts';

/** Server-managed fields, which differ between clusters. */
const serverFields = new Set([
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'generation',
  'managedFields',
]);
const counts = ['readyReplicas', 'phase', 'succeeded'];

/** Returns a step and its solution in the format of `lesson.yaml`. */
export function draftStep(session: SessionFile): string {
  // In a lesson's session, skip the setup and the earlier steps.
  const stepStart = session.lesson?.moves.findLast(({ move }) => move.do === 'begin')?.at ?? 0;
  const inputs = session.inputs.filter(({ at }) => at >= stepStart);
  const from = Math.max(stepStart, (inputs[0]?.at ?? session.until) - 1);
  const before = stateAt(session, from);
  const after = stateAt(session, session.until);
  const actions = inputs.flatMap(({ input }) => actionsOf(input));
  const goals = [...goalsOf(objectsIn(before), objectsIn(after)), ...machineGoals(before, after)];
  const step = { id: 'new-step', goals };
  const draft = { steps: [step], solutions: { 'as-played': { 'new-step': actions } } };
  return stringify(draft, { lineWidth: 0 });
}

function stateAt(session: SessionFile, until: number): ClusterState {
  const cluster = new ClusterState();
  replay(session, until, { sink: (entry) => void cluster.apply(entry), descriptions });
  return cluster;
}

/** Returns the objects that the user created, by kind and name. */
function objectsIn(cluster: ClusterState): ReadonlyMap<string, ApiObject> {
  const mine = [...cluster.objects.values()].filter(
    ({ kind, metadata }) =>
      metadata.namespace === namespace &&
      metadata.ownerReferences === undefined &&
      !['Event', 'Endpoints', 'EndpointSlice'].includes(kind),
  );
  return new Map(mine.map((object) => [`${object.kind} ${object.metadata.name}`, object]));
}

function actionsOf(input: Input): unknown[] {
  switch (input.type) {
    case 'line':
      return [input.text];
    case 'script':
      return input.script.split('\n').filter((line) => line.trim() !== '');
    case 'file':
      return [{ write: input.path, text: input.text }];
    case 'files':
      return input.files
        .filter(({ path }) => !path.endsWith('/'))
        .map(({ path, text }) => ({ write: path, text }));
    case 'fault':
      return [faultAction(input.fault)];
    default:
      return [];
  }
}

const faultAction = ({ do: what, ...rest }: Fault): unknown => ({ do: what, ...rest });

function goalsOf(
  before: ReadonlyMap<string, ApiObject>,
  after: ReadonlyMap<string, ApiObject>,
): unknown[] {
  const goals: unknown[] = [];
  for (const [key, object] of after) {
    const was = before.get(key);
    const changed = changedFields(object, was);
    if (changed === undefined) continue;
    const { kind, metadata } = object;
    const assert = { kind, metadata: { name: metadata.name }, ...changed };
    goals.push({ id: idOf(object, was === undefined ? 'is-there' : 'has-changed'), assert });
  }
  for (const [key, object] of before) {
    if (after.has(key)) continue;
    const error = { kind: object.kind, metadata: { name: object.metadata.name } };
    goals.push({ id: idOf(object, 'is-gone'), error });
  }
  return goals;
}

const idOf = ({ kind, metadata }: ApiObject, what: string): string =>
  `${kind}-${metadata.name}-${what}`.toLowerCase().replaceAll(/[^a-z0-9-]/g, '-');

/** Returns the changed fields of an object; for a new object, only its replicas and status. */
function changedFields(object: ApiObject, was: ApiObject | undefined): JsonObject | undefined {
  const { status, spec } = object as unknown as Record<string, JsonObject | undefined>;
  const state = Object.fromEntries(
    counts.flatMap((name) => (status?.[name] === undefined ? [] : [[name, status[name]]])),
  ) as JsonObject;
  const shown = Object.keys(state).length === 0 ? {} : { status: state };
  if (was === undefined) {
    const replicas = spec?.['replicas'];
    return { ...(replicas === undefined ? {} : { spec: { replicas } }), ...shown };
  }
  const old = was as unknown as Record<string, JsonObject | undefined>;
  const change = differenceOf(spec, old['spec']) as JsonObject | undefined;
  const labels = differenceOf(object.metadata.labels, was.metadata.labels) as
    JsonObject | undefined;
  if (change === undefined && labels === undefined) return undefined;
  return {
    ...(labels === undefined ? {} : { metadata: { name: object.metadata.name, labels } }),
    ...(change === undefined ? {} : { spec: change }),
    ...shown,
  };
}

/** Returns the parts of `now` that differ from `was`. Lists are compared as a whole. */
function differenceOf(now: unknown, was: unknown): Json | undefined {
  if (JSON.stringify(now) === JSON.stringify(was)) return undefined;
  if (typeof now !== 'object' || now === null || Array.isArray(now)) return now as Json;
  const before = (was ?? {}) as JsonObject;
  const parts = Object.entries(now).flatMap(([key, value]) => {
    const part = serverFields.has(key) ? undefined : differenceOf(value, before[key]);
    return part === undefined ? [] : [[key, part] as const];
  });
  return parts.length === 0 ? undefined : Object.fromEntries(parts);
}
