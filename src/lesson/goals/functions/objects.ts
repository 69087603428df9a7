/** Functions that find objects by name, by owner and by selector. */
import { selectsLabels } from '../../../api/kinds/label-selector.ts';
import { isPodActive, isPodTerminating } from '../../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { LabelSelector, Pod } from '../../../api/types.gen.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import { containerKind } from '../pseudo-kinds.ts';
import { toApiObject, toCelObject } from '../values.ts';
import type { LessonFunction } from './lesson-function.ts';

const ownedKinds = ['Pod', 'ReplicaSet', 'Job', 'Deployment', 'StatefulSet', 'DaemonSet'];

type Named = Partial<ApiObject> & { readonly name?: string };
type Selector = LabelSelector | Readonly<Record<string, string>>;

interface Selecting extends ApiObject {
  readonly spec?: { readonly selector?: Selector; readonly podSelector?: Selector };
}

export const objectFunctions: readonly LessonFunction[] = [
  {
    name: 'byName',
    receiver: 'list',
    signatures: ['(string): dyn', '(string, string): dyn'],
    call: (_, items: readonly Named[], ...key: string[]) =>
      items.find(
        ({ metadata, name }) =>
          (metadata?.name ?? name) === key.at(-1) &&
          (key.length === 1 || (metadata?.namespace ?? '') === key[0]),
      ) ?? null,
  },
  {
    name: 'podsOf',
    signatures: ['(dyn): list<$Pod>'],
    kinds: ownedKinds,
    call: ({ cluster, clusterOf }, value: unknown) => {
      const owner = toApiObject(value);
      return podsOf(owner, cluster(clusterOf(owner))).map(toCelObject);
    },
  },
  {
    name: 'startPodsOf',
    signatures: ['(dyn): list<$Pod>'],
    usesStart: true,
    call: ({ start, clusterOf }, value: unknown) => {
      const owner = toApiObject(value);
      return podsOf(owner, start(clusterOf(owner))).map(toCelObject);
    },
  },
  {
    name: 'runningContainersOf',
    signatures: ['(dyn): list<$WatchedContainer>'],
    kinds: [...ownedKinds, containerKind],
    call: ({ cluster, clusterOf, containersOf }, value: unknown) => {
      const owner = toApiObject(value);
      return podsOf(owner, cluster(clusterOf(owner))).flatMap((pod) =>
        (containersOf(pod) as readonly Named[]).filter(
          ({ name }) => !pod.spec?.ephemeralContainers?.some((each) => each.name === name),
        ),
      );
    },
  },
  {
    name: 'podsSelectedBy',
    signatures: ['(dyn): list<$Pod>'],
    kinds: ['Pod'],
    call: ({ cluster, clusterOf }, value: unknown) => {
      const object: Selecting = toApiObject(value);
      const selector = object.spec?.selector ?? object.spec?.podSelector;
      const isEmpty = Object.keys(selector ?? {}).length === 0;
      if (selector === undefined || (isEmpty && object.kind === 'Service')) return [];
      return sortedPods(cluster(clusterOf(object)), object.metadata.namespace)
        .filter((pod) => isPodActive(pod) && selects(selector, pod))
        .map(toCelObject);
    },
  },
  {
    name: 'selects',
    signatures: ['(dyn, dyn): bool'],
    // An empty map selects nothing, as in a Service. An empty LabelSelector has its two fields.
    call: (_, selector: Selector, object: ApiObject) =>
      Object.keys(selector).length > 0 && selects(selector, object),
  },
];

function selects(selector: Selector, { metadata }: ApiObject): boolean {
  const isMap = Object.values(selector).every((value) => typeof value === 'string');
  return selectsLabels(
    (isMap ? { matchLabels: selector } : selector) as LabelSelector,
    metadata.labels,
  );
}

const sortedPods = (state: ClusterState, namespace: string | undefined): Pod[] =>
  [...state.of<Pod>('Pod').values()]
    .filter(({ metadata }) => namespace === undefined || metadata.namespace === namespace)
    .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));

/** Returns the Pods that an object owns, directly or not. A Pod stands for itself. */
function podsOf({ kind, metadata: { name, namespace } }: ApiObject, state: ClusterState): Pod[] {
  const uid = state.find(kind, name, namespace)?.metadata.uid;
  // The depth is limited, because owner references can form a cycle.
  const isOwned = (object: ApiObject | undefined, depth: number): boolean =>
    object !== undefined &&
    depth <= ownedKinds.length &&
    (object.metadata.uid === uid ||
      (object.metadata.ownerReferences ?? []).some((owner) =>
        isOwned(state.of(owner.kind).get(owner.uid), depth + 1),
      ));
  const mayFinish = ['Pod', 'Job', 'CronJob'].includes(kind);
  return sortedPods(state, namespace).filter(
    (pod) => (mayFinish ? !isPodTerminating(pod) : isPodActive(pod)) && isOwned(pod, 0),
  );
}
