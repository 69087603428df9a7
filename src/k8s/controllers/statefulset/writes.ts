/**
 * A StatefulSet's writes and their Events. Upstream:
 * pkg/controller/statefulset/stateful_pod_control.go.
 */
import { keyOf } from '../../../api/object.ts';
import type { Pod, StatefulSet } from '../../../api/types.gen.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import type {
  ObjectEvent,
  ReconcileView,
  ApiWrite,
  WriteFailure,
  Reason,
} from '../../client/index.ts';
import { claimsOf, type PodClaim } from './identity.ts';

type Verb = 'create' | 'update' | 'delete';

const title = (verb: Verb): string => `${verb.charAt(0).toUpperCase()}${verb.slice(1)}`;

/** Returns the Event about a write. Its message is the verb and `rest`. */
const eventOf = (
  { release }: ReconcileView,
  about: StatefulSet,
  verb: Verb,
  rest: string,
  failure?: WriteFailure,
): ObjectEvent => ({
  about,
  draft: {
    type: failure ? 'Warning' : 'Normal',
    reason: `${failure ? 'Failed' : 'Successful'}${title(verb)}`,
    message:
      `${releaseHas(release, 'statefulSetEventsCapitalized') ? title(verb) : verb} ${rest}` +
      (failure ? ` failed error: ${failure.message}` : ''),
  },
});

/** Returns the Event callbacks for a write of a Pod. A conflict (409) is not reported. */
function eventCallbacks(
  view: ReconcileView,
  set: StatefulSet,
  verb: Verb,
  podName: string,
): Pick<ApiWrite, 'done' | 'failed'> {
  const what = `Pod ${podName} in StatefulSet ${set.metadata.name}`;
  return {
    done: () => eventOf(view, set, verb, `${what} successful`),
    failed: (failure) =>
      failure.code === 409 ? undefined : eventOf(view, set, verb, what, failure),
  };
}

/** Creates the Pod's missing claims, and then the Pod. */
export function createStatefulPod(
  view: ReconcileView,
  set: StatefulSet,
  body: object,
  isBatched: boolean,
): ApiWrite[] {
  const { name } = (body as Pod).metadata;
  const { namespace } = set.metadata;
  const missing = claimsOf(set, name).filter(
    (claim) => view.get('PersistentVolumeClaim', `${namespace}/${claim.name}`) === undefined,
  );
  return [
    ...missing.map((claim) => createClaim(view, set, name, claim)),
    {
      verb: 'create',
      kind: 'Pod',
      key: `${namespace}/${name}`,
      body,
      ...(isBatched ? { isBatched } : {}),
      because: ['{} wants {} replicas', set.metadata.name, set.spec.replicas ?? 1],
      ...eventCallbacks(view, set, 'create', name),
    },
  ];
}

const createClaim = (
  view: ReconcileView,
  set: StatefulSet,
  podName: string,
  { name, body }: PodClaim,
): ApiWrite => ({
  verb: 'create',
  kind: 'PersistentVolumeClaim',
  key: `${set.metadata.namespace}/${name}`,
  body,
  accepts: [409],
  because: ['{} claims a volume', podName],
  done: () =>
    eventOf(
      view,
      set,
      'create',
      `Claim ${name} Pod ${podName} in StatefulSet ${set.metadata.name} success`,
    ),
  failed: (failure) =>
    eventOf(
      view,
      set,
      'create',
      `Claim ${name} for Pod ${podName} in StatefulSet ${set.metadata.name}`,
      failure,
    ),
});

export const deleteStatefulPod = (
  view: ReconcileView,
  set: StatefulSet,
  pod: Pod,
  because: Reason,
): ApiWrite => ({
  verb: 'delete',
  kind: 'Pod',
  key: keyOf(pod),
  accepts: [404],
  because,
  ...eventCallbacks(view, set, 'delete', pod.metadata.name),
});

export const updateStatefulPod = (view: ReconcileView, set: StatefulSet, pod: Pod): ApiWrite => ({
  verb: 'update',
  kind: 'Pod',
  key: keyOf(pod),
  body: pod,
  because: ['{} lost its identity', pod.metadata.name],
  ...eventCallbacks(view, set, 'update', pod.metadata.name),
});
