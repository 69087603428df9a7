/**
 * A ReplicaSet's name ends in a hash of its Pod template. The expected names come from real 1.32
 * and 1.33 clusters, and match only if every field and default is the same.
 */
import { expect, it } from 'vitest';
import { createCluster } from '../../src/library/index.ts';

const commands = [
  'kubectl create deployment nginx --image=nginx',
  'kubectl apply -f nginx-deployment.yaml',
  'kubectl create deployment kubernetes-bootcamp --image=gcr.io/google-samples/kubernetes-bootcamp:v1',
];
const expectedNames = [
  'coredns-674b8bbfcf',
  'kubernetes-bootcamp-9bc58d867',
  'nginx-5869d7778c',
  'nginx-deployment-647677fc66',
  'nginx-deployment-8d94c585f',
];

it('ReplicaSets get the same names as on a real cluster', async () => {
  const cluster = await createCluster({ world: 'three-nodes@1.33' });
  for (const line of [
    ...commands,
    'kubectl set image deployment nginx-deployment nginx=nginx:1.16.1',
  ]) {
    expect((await cluster.run(line)).stderr).toBe('');
    await cluster.advance(2_000);
  }
  const { stdout } = await cluster.run('kubectl get replicasets -A -o name');
  expect(
    stdout
      .trim()
      .split('\n')
      .map((name) => name.split('/')[1])
      .sort(),
  ).toEqual(expectedNames);
});
