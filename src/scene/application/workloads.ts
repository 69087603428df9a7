/** Gathers Pods into the graph's workloads. */
import type { OwnerView, PodView } from '../../worker/protocol.ts';
import {
  byName,
  COLUMN,
  createNode,
  type GraphNode,
  groupBy,
  type PodGroup,
  sectionKey,
} from './graph.ts';

/** Above this number, a namespace's Pods without a workload share one box. */
const MAX_BARE_PODS = 24;
/** The number of a Deployment's newest ReplicaSets that are listed even without Pods. */
const RECENT_REVISIONS = 3;

const column = COLUMN.workload;

/** Returns the number of Pods that an owner keeps running. A Job's count is of completions. */
const wantedBy = ({ kind, wanted }: OwnerView): number => (kind.endsWith('Job') ? 0 : wanted);

export function workloadNodes(owners: readonly OwnerView[], pods: readonly PodView[]): GraphNode[] {
  const known = new Set(owners.map(({ uid }) => uid));
  const tops = new Set(owners.filter(({ owner = '' }) => !known.has(owner)).map(({ uid }) => uid));
  const children = groupBy(owners, ({ owner = '' }) => (tops.has(owner) ? owner : ''));
  const owned = groupBy(pods, ({ owner = '' }) => (known.has(owner) ? owner : ''));

  function groupOf(owner: OwnerView): PodGroup {
    const wanted = wantedBy(owner);
    return { key: owner.uid, pods: owned.get(owner.uid) ?? [], wanted, reserved: wanted };
  }

  function groupsOf(top: OwnerView): PodGroup[] {
    const inner = (children.get(top.uid) ?? [])
      .sort((a, b) => (a.revision ?? 0) - (b.revision ?? 0) || byName(a, b))
      .flatMap((owner, index, all) => {
        const group = { ...groupOf(owner), owner };
        // During a rollout each ReplicaSet has room for all replicas, so the box keeps its size.
        if (group.pods.length + group.wanted > 0) return { ...group, reserved: wantedBy(top) };
        return index >= all.length - RECENT_REVISIONS ? group : [];
      });
    return inner.length === 0 || owned.has(top.uid) ? [groupOf(top), ...inner] : inner;
  }

  const workloads = (children.get('') ?? []).map((owner) => {
    const keys = Object.keys(owner.selector).filter((key) => !/-(hash|uid)$/.test(key));
    return createNode(owner, {
      kind: owner.kind,
      column,
      owner,
      groups: groupsOf(owner),
      labelKeys: new Set(keys),
    });
  });
  return [
    ...workloads,
    ...[...groupBy(owned.get('') ?? [], sectionKey).values()].flatMap(barePodNodes),
  ];
}

function barePodNodes(pods: readonly PodView[]): GraphNode[] {
  const groupsOf = (key: string, members: readonly PodView[]): PodGroup[] => [
    { key, pods: members, wanted: 0, reserved: 0 },
  ];
  if (pods.length <= MAX_BARE_PODS) {
    return pods.map((pod) => {
      // Without a workload, only its labels say what a Pod belongs to.
      const keys = Object.keys(pod.labels).filter((key) => !/-(hash|uid)$|\//.test(key));
      const labelKeys = new Set(keys.slice(0, 4));
      return createNode(pod, {
        kind: 'Pod',
        column,
        pod,
        groups: groupsOf(pod.uid, [pod]),
        labelKeys,
      });
    });
  }
  const first = pods[0] as PodView;
  const uid = `pods/${sectionKey(first)}`;
  return [
    createNode({ ...first, uid, name: '' }, { kind: 'Pods', column, groups: groupsOf(uid, pods) }),
  ];
}
