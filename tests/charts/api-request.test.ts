import { expect } from 'vitest';
import { requestChart } from '../../src/k8s/apiserver/request-chart.ts';
import { type Rig, startRig } from '../../src/k8s/apiserver/testing.ts';
import { testScenarios } from './scenarios.ts';

let rig: Rig;
const pods = '/api/v1/namespaces/default/pods';

const pod = (name: string, spec = {}) => ({
  ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name } },
  spec: { containers: [{ name: 'c', image: 'nginx' }], ...spec },
});

/** Returns the response, or undefined if none comes within a second. */
function call(method: string, path: string, body?: object, rest = {}) {
  const id = rig.send({ method, path, body, ...rest } as never);
  rig.run(1_000);
  return rig.responseTo(id) as { status: number; body: any } | undefined;
}

testScenarios(
  requestChart,
  {
    'a read is authenticated, then authorized, then answered'() {
      expect(
        call('GET', pods, undefined, { credential: { type: 'token', token: 'wrong' } })?.status,
      ).toBe(401);
      const credential = { type: 'certificate', commonName: 'jane', organizations: [] };
      expect(call('GET', pods, undefined, { credential })?.status).toBe(403);
      expect(call('GET', pods)?.status).toBe(200);
    },

    'a new object is changed by admission, validated, checked by admission and stored'() {
      const name = 'created';
      expect(call('POST', pods, pod(name, { containers: [] }))?.status).toBe(422);
      expect(call('POST', pods, pod(name, { serviceAccountName: 'missing' }))?.status).toBe(403);
      expect(call('POST', pods, pod(name))?.body.spec.serviceAccountName).toBe('default');
      const binding = {
        apiVersion: 'v1',
        kind: 'Binding',
        metadata: { name },
        target: { name: 'n' },
      };
      expect(call('POST', `${pods}/${name}/binding`, binding)?.status).toBe(201);
      expect(call('DELETE', `${pods}/${name}`)?.body.metadata.deletionTimestamp).toBeDefined();
    },

    'the later of two simultaneous patches is applied again to the newer object'() {
      const name = 'patched';
      call('POST', pods, pod(name));
      const path = `${pods}/${name}`;
      const headers = { 'content-type': 'application/merge-patch+json' };
      rig.send({ method: 'PATCH', path, headers, body: { metadata: { labels: { a: '1' } } } });
      const response = call('PATCH', path, { metadata: { labels: { b: '2' } } }, { headers });
      expect(response?.body.metadata.labels).toEqual({ a: '1', b: '2' });
    },

    'a watch streams events until it times out or is cancelled'() {
      const name = 'watched';
      const query = { fieldSelector: `metadata.name=${name}` };
      const [timed, cancelled] = [
        rig.watch(pods, { ...query, timeoutSeconds: '3' }),
        rig.watch(pods, query),
      ];
      cancelled.cancel();
      call('POST', pods, pod(name));
      rig.run(3_000);
      expect([timed.take(), timed.isOver, cancelled.take()]).toEqual([[`ADDED ${name}`], true, []]);
    },
  },
  () => (rig = startRig({ apiserverArgs: ['--authorization-mode=RBAC'] })),
);
