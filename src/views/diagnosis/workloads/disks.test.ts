/** One disk in the world `cloud` goes through the well-known failures, in this order. */
import { expect, test, vi } from 'vitest';
import { diagnose } from '../diagnose.ts';
import type { Cause } from '../diagnosis.ts';
import { observedPlayer } from '../testing.ts';

vi.setConfig({ testTimeout: 120_000 });

const { player, world } = observedPlayer('cloud@1.37');
const run = (line: string): string => player.command('console', line, 600_000);
const apply = (object: string): string => run(`echo '{${object}}' | kubectl apply -f -`);

const disk = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}';
const podSpec = (more: string): string =>
  `containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: v, mountPath: /v}]}], ${more}`;
const usesClaim = (name = 'data'): string =>
  `volumes: [{name: v, persistentVolumeClaim: {claimName: ${name}}}]`;
const workload = (kind: string, pod: string, more = ''): string =>
  apply(
    `apiVersion: apps/v1, kind: ${kind}, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {${podSpec(pod)}}}, ${more}}`,
  );
const deploy = (selector: string, more = ''): string =>
  workload('Deployment', `nodeSelector: {${selector}}, ${usesClaim()}`, more);
const inZoneA = 'topology.kubernetes.io/zone: zone-a';

/** Returns the causes that involve the test's own objects, after some seconds. */
async function causesAfter(seconds: number): Promise<Cause[]> {
  player.advance(seconds * 1000);
  return (await diagnose(world))
    .filter(
      ({ chain: [first] }) => first?.namespace === 'default' || first?.kind === 'PersistentVolume',
    )
    .map(({ cause }) => cause)
    .filter(({ is }) => is !== 'scaleUpVerdict');
}

async function expectSilenceFor(seconds: number): Promise<void> {
  for (let second = 0; second < seconds; second += 2) expect(await causesAfter(2)).toEqual([]);
}

test('is silent while a disk is created and attached', async () => {
  run('nodepool autoscale --off');
  apply(`apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {${disk}}`);
  deploy(inZoneA);
  await expectSilenceFor(24);
});

test('names the zone of a disk that the Pod cannot reach', async () => {
  const cause = { is: 'diskInOtherZone', claim: 'data', zone: 'zone-a' };
  deploy('topology.kubernetes.io/zone: zone-b');
  expect(await causesAfter(20)).toEqual([{ ...cause, why: 'placement' }]);
  run('kubectl cordon worker-1');
  deploy('');
  expect(await causesAfter(20)).toEqual([{ ...cause, why: 'cordoned' }]);
});

test('finds the old Pod that blocks a rolling update, and is silent while the disk moves', async () => {
  run('nodepool resize 2 --zone zone-a');
  expect(await causesAfter(120)).toMatchObject([
    { is: 'diskHeldByOldPod', node: 'worker-1', owner: 'web' },
  ]);
  run(
    `kubectl patch deploy web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'`,
  );
  await expectSilenceFor(30);
});

test('finds the other Pod that has the disk', async () => {
  apply(
    `apiVersion: v1, kind: Pod, metadata: {name: second}, spec: {${podSpec(`nodeName: worker-1, ${usesClaim()}`)}}`,
  );
  expect(await causesAfter(15)).toMatchObject([{ is: 'diskHeldByOtherPod', node: 'worker-4' }]);
  run('kubectl delete pod second; kubectl uncordon worker-1');
});

test('explains the wait for a dead node, until it is out of service', async () => {
  player.fault('power-off worker-4');
  const cause = { is: 'diskOnDeadNode', node: 'worker-4', isDeleted: false };
  expect(await causesAfter(400)).toContainEqual(expect.objectContaining(cause));
  run('kubectl taint node worker-4 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute');
  expect(await causesAfter(50)).toEqual([]);
});

test('is silent while a disk is deleted', async () => {
  run('kubectl delete deploy/web pvc/data');
  await expectSilenceFor(30);
  expect(run('kubectl get pv')).toContain('No resources');
});

test.each([
  ['disk.csi.kubarium.dev', 'diskAttachFails'],
  ['disk.csi.kubarium.io', 'diskWithoutAttacher'],
])('a volume of %s without a disk has the cause %s', async (driver, is) => {
  apply(
    `apiVersion: v1, kind: PersistentVolume, metadata: {name: own}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: ${driver}, volumeHandle: none}}`,
  );
  apply(
    `apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: own}, spec: {storageClassName: "", ${disk}}`,
  );
  apply(`apiVersion: v1, kind: Pod, metadata: {name: own}, spec: {${podSpec(usesClaim('own'))}}`);
  expect(await causesAfter(30)).toMatchObject([{ is }]);
  run('kubectl delete pod/own pvc/own pv/own');
});

test('explains why a StatefulSet does not replace its Pod on a dead node', async () => {
  const claims = `volumeClaimTemplates: [{metadata: {name: v}, spec: {${disk}}}]`;
  workload('StatefulSet', `nodeSelector: {${inZoneA}}`, claims);
  player.advance(30_000);
  player.fault('power-off worker-1');
  expect(await causesAfter(400)).toContainEqual({
    is: 'statefulPodOnDeadNode',
    claim: 'v-web-0',
    node: 'worker-1',
    pod: 'web-0',
  });
});
