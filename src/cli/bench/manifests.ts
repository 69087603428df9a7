/** The Deployment that the benchmarks create. */
import type { JsonObject } from '../../lib/json.ts';

export const deployments = '/apis/apps/v1/namespaces/default/deployments';

export const deployment = (name: string, replicas: number): JsonObject => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name: 'nginx', image: 'nginx:1.16.1' }] },
    },
  },
});
