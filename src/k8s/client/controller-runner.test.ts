import { expect, test } from 'vitest';
import type { JsonObject } from '../../lib/json.ts';
import { ApiClient } from './api-client.ts';
import type { Controller } from './controller.ts';
import { ControllerRunner } from './controller-runner.ts';
import { InformerFactory } from './informer.ts';
import { ApiClientRig, server } from './testing.ts';

const path = '/api/v1/namespaces/default/pods';
const pod = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default' },
  spec: {},
});

function startController(rig: ApiClientRig, controller: Controller): void {
  rig.start({
    start: (process) => {
      const client = new ApiClient(process, { server, userAgent: 'test/v1' });
      const informers = new InformerFactory(client);
      new ControllerRunner({ client, informers }, controller).start();
      informers.start();
      return {};
    },
  });
}

// Regression: the runner waited for its cache to show the written version, which never arrived, so
// a ReplicaSet was never reconciled again.
test.each(['delete', 'patch'] as const)(
  'a key is reconciled again if the Pod of its %s was removed before the response came',
  (verb) => {
    const rig = new ApiClientRig();
    rig.server.put(`${path}/first`, pod('first'));
    rig.server.intercept = (request) => {
      if (request.method === 'GET') return undefined;
      const old = rig.server.objects.get(request.path);
      const written = rig.server.put(request.path, {
        ...old,
        metadata: {
          ...old?.metadata,
          deletionTimestamp: '2025-01-01T00:00:30Z',
          deletionGracePeriodSeconds: 30,
        },
      });
      // Both watch events reach the controller before the response.
      rig.server.drop(request.path);
      return { status: 200, body: written as unknown as JsonObject };
    };
    startController(rig, {
      name: 'test-controller',
      watches: { Pod: () => ['owner'] },
      reconcile: (view) => ({
        writes: view
          .of('Pod')
          .inNamespace('default')
          .map(({ metadata }) => `default/${metadata.name}`)
          .map((key) => ({
            verb,
            kind: 'Pod',
            key,
            body: {},
            because: ['{} wants {} replicas', 'owner', 0],
          })),
      }),
    });
    rig.run(1_000);
    expect(rig.server.writes()).toEqual([`${verb.toUpperCase()} ${path}/first`]);

    rig.server.put(`${path}/second`, pod('second'));
    rig.run(1_000);
    expect(rig.server.writes()).toEqual([`${verb.toUpperCase()} ${path}/second`]);
  },
);
