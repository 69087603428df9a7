/** Tests that the writes of two clusters, which use the same etcd keys, stay apart. */
import '../world/index.ts';
import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../kernel/index.ts';
import { normalizedSink } from './cluster-sink.ts';
import { ClusterState } from './cluster-state.ts';

const names = ['a', 'b'];
const key = '/registry/configmaps/default/web';
const configMap = (uid: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'web', namespace: 'default', uid },
});

/** Returns a state in which each cluster has the ConfigMap `web`. Cluster `a` is at site 0. */
function twoClusters() {
  const state = new ClusterState();
  const machines = names.map((cluster) => ({ cluster }));
  const sink = normalizedSink((entry) => void state.apply(entry), machines);
  const trace = (site: number, record: TraceRecord) => sink({ at: 0, site, record });
  for (const [site, machine] of names.entries()) {
    trace(site, { type: 'daemon', machine, name: 'etcd', pid: 1, isRunning: true });
    const note = { site, key, verb: 'create', user: '', object: configMap(`of-${machine}`) };
    trace(site, { type: 'commit', proposal: 'the same id', revision: 2, note });
  }
  const uids = () =>
    [...names, undefined].map((name) => [...state.forCluster(name).objects.keys()].join());
  return { state, trace, uids };
}

const reset = { type: 'kubeadm', machine: 'b', command: 'reset' };

describe('the state of two clusters', () => {
  test('has both objects, each in its cluster', () => {
    const { state, uids } = twoClusters();
    expect(uids()).toEqual(['of-a', 'of-b', 'of-a,of-b']);
    expect(state.clusterOf(configMap('of-b'))).toBe('b');
  });

  test.each<[string, TraceRecord[]]>([
    ['a restore of an empty snapshot', [{ type: 'restored', kvs: [], revision: 1 }]],
    ['an erased disk', [{ type: 'power', machine: 'b', isOn: false, isErased: true }]],
    [
      'kubeadm reset',
      [
        { ...reset, event: 'done', phase: 'remove-etcd-member' },
        { ...reset, event: 'done', phase: 'cleanup-node' },
      ],
    ],
  ])('loses only one cluster’s objects in %s', (_, records) => {
    const { trace, uids } = twoClusters();
    for (const record of records) trace(1, record);
    expect(uids()).toEqual(['of-a', '', 'of-a']);
  });

  test('loses nothing with the disk of a machine that has no etcd', () => {
    const { trace, uids } = twoClusters();
    trace(1, { type: 'power', machine: 'worker', isOn: false, isErased: true });
    expect(uids()).toEqual(['of-a', 'of-b', 'of-a,of-b']);
  });

  test('keeps an object that a copy of its snapshot has lost', () => {
    const { trace, uids } = twoClusters();
    const kvs = [{ key, modRevision: 2, value: { object: configMap('of-a') } }];
    trace(1, { type: 'restored', kvs, revision: 2 });
    expect(uids()).toEqual(['of-a', 'of-a', 'of-a']);
    trace(1, { type: 'restored', kvs: [], revision: 1 });
    expect(uids()).toEqual(['of-a', '', 'of-a']);
  });
});
