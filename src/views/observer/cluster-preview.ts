/** A short summary of the cluster at one time: which Pods were where, and in what state. */
import type { Pod } from '../../api/types.gen.ts';
import type { ClusterPreview, DisplayState } from '../views.ts';
import type { Observer } from './observer.ts';
import { isOwner, ownerView } from './owner-view.ts';
import { isForCluster } from '../machine-views.ts';

/** The maximum number of Pods in a preview. */
const maxPods = 120;
const maxOwners = 4;

/** System Pods are left out, because they are always there. */
const isKubeNamespace = (namespace: string | undefined): boolean => /^kube-/.test(namespace ?? '');

export function clusterPreviewOf(observer: Observer, at: number): ClusterPreview {
  const looks = new Map<string, DisplayState[]>();
  const owners: ClusterPreview['owners'][number][] = [];
  let pods = 0;
  for (const object of observer.objects.values()) {
    if (isKubeNamespace(object.metadata.namespace)) continue;
    if (object.kind === 'Pod' && (pods += 1) <= maxPods) {
      const { node = '', look } = observer.podViewOf(object as Pod);
      const place = observer.hollow?.zoneOf(node) ?? node;
      looks.set(place, [...(looks.get(place) ?? []), look]);
    } else if (isOwner(object) && owners.length < maxOwners) {
      const { owner, kind, name, ready, wanted } = ownerView(object);
      const cluster = observer.cluster.clusterOf(object);
      const named = cluster === undefined ? name : `${name} (${cluster})`;
      if (owner === undefined) owners.push({ kind, name: named, ready, wanted });
    }
  }
  const machines = [...observer.machines.values()]
    .filter(({ description }) => isForCluster(description))
    .map(({ description: { name }, isOn }) => ({ name, isOn }));
  // A zone of hollow nodes is shown like one machine.
  const places = [...machines, ...(observer.hollow?.zones() ?? [])];
  return {
    at,
    machines: places.map(({ name, isOn }) => ({
      name,
      isOn,
      pods: looks.get(name) ?? [],
    })),
    waiting: looks.get('') ?? [],
    owners,
  };
}
