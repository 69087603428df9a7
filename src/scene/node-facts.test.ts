import { expect, it } from 'vitest';
import type { Activity, MachineView, OwnerView, PodView } from '../worker/protocol.ts';
import { activeComponentCheck } from './active-component.ts';
import { machine } from './fixtures/cluster.ts';
import { emptyModel, type SceneModel } from './model.ts';
import { nodeFacts } from './node-facts.ts';

function modelOf(...parts: Partial<MachineView>[]): SceneModel {
  const model = emptyModel();
  parts.forEach((part, i) => model.machines.set(`n${i}`, machine(`n${i}`, `10.0.0.${i}`, part)));
  return model;
}

const written = (model: SceneModel, pods: PodView[] = []): string[] =>
  [...nodeFacts(model, () => pods).values()].map(({ texts }) => texts.join(' '));

it('shows versions only while they differ or are revealed', () => {
  const [old, next] = [{ kubeletVersion: 'v1.32.5' }, { kubeletVersion: 'v1.33.1' }];
  expect(written(modelOf(old, old))).toEqual(['', '']);
  expect(written(modelOf(old, next))).toEqual(['v1.32.5', 'v1.33.1']);
  expect(written({ ...modelOf(next), revealed: ['kubelet'] })).toEqual(['v1.33.1']);
});

it('shows custom labels, and the control plane taint while a DaemonSet skips the node', () => {
  const model = modelOf({ role: 'control-plane' }, { customLabels: ['disk=ssd'] });
  expect(written(model)).toEqual(['', 'disk=ssd']);
  model.owners.set('d', { uid: 'd', kind: 'DaemonSet', namespace: 'default' } as OwnerView);
  expect(written(model)[0]).toBe('NoSchedule taint');
  expect(written(model, [{ owner: 'd' } as PodView])[0]).toBe('');
});

it('shows other taints only if they are revealed', () => {
  const model = modelOf({ taints: ['team=data:NoSchedule'] });
  expect(written(model)).toEqual(['']);
  expect(written({ ...model, revealed: ['taints'] })).toEqual(['team=data:NoSchedule']);
});

it('highlights only the scheduler that holds the Lease', () => {
  const views = new Map([
    ['a', { raft: { leases: [] } }],
    ['b', { raft: { leases: ['kube-scheduler'] } }],
  ]);
  const activity = { at: 0, by: 'system:kube-scheduler' } as Activity;
  const isActing = activeComponentCheck(activity, 0, views);
  expect(['a', 'b'].filter((name) => isActing(name, 'kube-scheduler'))).toEqual(['b']);
});
