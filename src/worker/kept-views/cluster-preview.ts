/** A short summary of the cluster at one time: which Pods were where, and in what state. */
import { isForCluster } from '../../views/machine-views.ts';
import type { ClusterPreview, DisplayState, ViewUpdate } from '../protocol.ts';

/** The maximum number of Pods in a preview. */
const maxPods = 120;
const maxOwners = 4;

/** System Pods are left out, because they are always there. */
const isShown = ({ namespace }: { readonly namespace: string }): boolean =>
  !namespace.startsWith('kube-');

/** @param views the whole state. */
export function clusterPreviewOf(views: ViewUpdate): ClusterPreview {
  const { now, machines, hollowNodes = [], pods, owners } = views;
  const places = new Map(machines.filter(isForCluster).map(({ name, isOn }) => [name, isOn]));
  // A zone of hollow nodes is shown like one machine. It is on while any of its nodes is.
  for (const { zone, isOn } of hollowNodes) places.set(zone, places.get(zone) || isOn);
  const zones = new Map(hollowNodes.map(({ name, zone }) => [name, zone]));
  const shown = pods.filter(isShown).slice(0, maxPods);
  const looksIn = (place: string): DisplayState[] =>
    shown.filter(({ node = '' }) => (zones.get(node) ?? node) === place).map(({ look }) => look);
  return {
    at: now,
    machines: [...places].map(([name, isOn]) => ({ name, isOn, pods: looksIn(name) })),
    waiting: looksIn(''),
    owners: owners
      .filter((view) => isShown(view) && view.owner === undefined)
      .slice(0, maxOwners)
      .map(({ kind, name, cluster, ready, wanted }) => ({
        kind,
        name: cluster === undefined ? name : `${name} (${cluster})`,
        ready,
        wanted,
      })),
  };
}
