import { expect, it } from 'vitest';
import { formatReason } from '../../client/reason.ts';
import { meta, ownedBy, reconcileObjects } from '../testing.ts';
import { deploymentController } from './deployment.ts';

type Counts = [replicas: number, available: number];

const labels = { app: 'web' };
const template = (image: string) => ({ metadata: { labels }, spec: { containers: [{ image }] } });
const replicaSet = (name: string, revision: string, [replicas, availableReplicas]: Counts) => ({
  kind: 'ReplicaSet',
  metadata: meta(name, {
    labels,
    annotations: {
      'deployment.kubernetes.io/revision': revision,
      'deployment.kubernetes.io/desired-replicas': '10',
      'deployment.kubernetes.io/max-replicas': '13',
    },
    ...ownedBy('apps/v1', 'Deployment', 'web'),
  }),
  spec: { replicas, template: template(name) },
  status: { replicas, availableReplicas },
});

it.each<[string, number, Counts, Counts, string[]]>([
  ['grows up to maxSurge', 10, [8, 8], [3, 0], ['scale new from 3 to 5']],
  ['waits at both limits', 10, [8, 8], [5, 0], []],
  ['spends both allowances in one write', 10, [8, 7], [5, 3], ['scale old from 7 to 5']],
  ['keeps its ratio', 15, [8, 8], [5, 0], ['scale old from 8 to 11', 'scale new from 5 to 7']],
  ['scales to zero', 0, [8, 8], [5, 0], ['scale old from 8 to 0', 'scale new from 5 to 0']],
])('a rollout %s', (_, replicas, oldCounts, newCounts, reasons) => {
  const strategy = { rollingUpdate: { maxSurge: 3, maxUnavailable: 2 } };
  const spec = { replicas, strategy, selector: { matchLabels: labels }, template: template('new') };
  const { writes } = reconcileObjects(deploymentController, 'x/web', [
    { kind: 'Deployment', metadata: meta('web'), spec },
    replicaSet('old', '1', oldCounts),
    replicaSet('new', '2', newCounts),
  ]);
  expect(writes.map(({ because }) => formatReason(because))).toEqual(reasons);
});
