import { expect, it } from 'vitest';
import type { CardView } from '../worker/protocol.ts';
import { guestbook, running } from './fixtures/applications.ts';
import { pod, update } from './fixtures/cluster.ts';
import { highlightedPods, labelKey } from './highlight.ts';
import { applyUpdate, emptyModel } from './model.ts';
import { stemOf } from './text.ts';

const card = (kind: string, name: string, part: Partial<CardView> = {}): CardView => ({
  uid: kind,
  kind,
  name,
  namespace: 'default',
  note: '',
  isTerminating: false,
  ...part,
});
const uses = ['ConfigMap/settings', 'PersistentVolumeClaim/data'];
const labels = { app: 'guestbook', tier: 'frontend' };

const model = applyUpdate(emptyModel(), running(guestbook()));
const service = model.services.get('service-frontend')!;
applyUpdate(
  model,
  update(0, {
    reset: false,
    pods: [
      pod('stray', 'pending', { labels, uses }),
      pod('other-namespace', 'ready', { labels, uses, namespace: 'test', node: 'worker-3' }),
      pod('other-cluster', 'ready', { labels, uses, cluster: 'west' }),
    ],
    services: [
      { ...service, uid: 'typo', name: 'typo', selector: { app: 'gestbook' } },
      { ...service, uid: 'manual', name: 'manual', selector: {}, endpoints: ['uid-stray'] },
    ],
    cards: [
      card('ConfigMap', 'settings'),
      card('Secret', 'settings'),
      card('PersistentVolumeClaim', 'data', { leadsTo: ['PersistentVolume/disk'] }),
      card('PersistentVolume', 'disk', { namespace: '' }),
      card('Namespace', 'test', { namespace: '' }),
      card('NetworkPolicy', 'leader', { selector: { role: 'leader' } }),
      card('HorizontalPodAutoscaler', 'auto', { leadsTo: ['Deployment/redis-leader'] }),
    ],
  }),
);

it.each([
  ['uid-stray', 'stray'],
  ['uid-frontend', 'frontend frontend frontend'],
  ['uid-redis-follower-66b6c48dd5', 'redis-follower redis-follower'],
  ['service-redis-leader', 'redis-leader'],
  ['service-frontend', 'frontend frontend frontend stray'],
  ['ingress', 'frontend frontend frontend stray'],
  ['typo', ''],
  ['manual', 'stray'],
  [labelKey('app=redis'), 'redis-leader redis-follower redis-follower'],
  [labelKey('app=redis,role=leader'), 'redis-leader'],
  ['machine/worker-3', 'other-namespace'],
  ['ConfigMap', 'stray'],
  ['Secret', ''],
  ['PersistentVolume', 'stray'],
  ['Namespace', 'other-namespace'],
  ['NetworkPolicy', 'redis-leader'],
  ['HorizontalPodAutoscaler', 'redis-leader'],
  ['', ''],
])('pointing at "%s" highlights "%s"', (key, names) => {
  const pods = [...highlightedPods(key, model)].map((uid) => stemOf(model.pods.get(uid)!));
  expect(pods.join(' ')).toBe(names);
});
