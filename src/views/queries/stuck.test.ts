import { expect, test } from 'vitest';
import { ClusterState } from '../../trace/cluster-state.ts';
import { Player } from '../../session/player.ts';
import { findStuckObject } from './stuck.ts';

const epoch = Date.UTC(2026, 0, 5, 8);

/** Runs the commands, waits a simulated minute, and describes the stuck object, if any. */
function stuckAfter(...commands: string[]) {
  const cluster = new ClusterState();
  const sink = cluster.apply.bind(cluster);
  const player = new Player({ world: 'three-nodes', seed: 1, epoch, sink });
  for (const command of commands) player.command('console', command);
  player.advance(60_000);
  const { kind, name, reason, message } = findStuckObject(cluster, epoch + player.world.now) ?? {};
  return kind === undefined ? undefined : `${kind} ${name}: ${reason}: ${message}`;
}

const pod = (spec: string) =>
  `echo '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: ${spec}}' | kubectl apply -f -`;

test.each([
  [
    'nothing',
    ['kubectl create deployment web --image=nginx', 'kubectl expose deployment web --port=80'],
    undefined,
  ],
  [
    'an image that is not there',
    ['kubectl run web --image=ngnix'],
    /^Pod web: (ErrImagePull|ImagePullBackOff): /,
  ],
  [
    'a command that ends',
    ['kubectl run web --image=busybox -- false'],
    /^Pod web: CrashLoopBackOff: back-off/,
  ],
  [
    'a ConfigMap that is not there',
    [pod('{containers: [{name: web, image: nginx, envFrom: [{configMapRef: {name: colours}}]}]}')],
    /^Pod web: CreateContainerConfigError: configmap "colours" not found$/,
  ],
  [
    'no room on any node',
    [pod('{containers: [{name: web, image: nginx, resources: {requests: {cpu: 64}}}]}')],
    /^Pod web: Unschedulable: 0\/3 nodes are available: .*Insufficient cpu/,
  ],
  [
    'a claim that nobody serves, and not the Pod that waits for it',
    [
      `echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | kubectl apply -f -`,
      pod(
        '{containers: [{name: web, image: nginx}], volumes: [{name: disk, persistentVolumeClaim: {claimName: disk}}]}',
      ),
    ],
    /^PersistentVolumeClaim disk: /,
  ],
  [
    'a selector that matches nothing',
    ['kubectl create service clusterip web --tcp=80'],
    /^Service web: NoPods: app=web$/,
  ],
  [
    'a volume that is not there',
    [
      pod(
        '{containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, secret: {secretName: key}}]}',
      ),
    ],
    /^Pod web: FailedMount: .*secret "key" not found/,
  ],
  [
    'a probe at the wrong port',
    [pod('{containers: [{name: web, image: nginx, readinessProbe: {httpGet: {port: 81}}}]}')],
    /^Pod web: Unhealthy: Readiness probe failed/,
  ],
  [
    'a quota, and not the Service that misses the Pods',
    [
      'kubectl create quota none --hard=pods=0; sleep 1; kubectl create deployment web --image=nginx',
      'kubectl expose deployment web --port=80',
    ],
    /^Deployment web: FailedCreate: .*exceeded quota/,
  ],
  [
    'a Job whose Pods are refused',
    ['kubectl create quota none --hard=pods=0; sleep 1; kubectl create job once --image=busybox'],
    /^Job once: FailedCreate: /,
  ],
  [
    'a finalizer',
    [
      `kubectl create configmap old; kubectl patch configmap old -p '{"metadata":{"finalizers":["a.io/b"]}}'`,
      'kubectl delete configmap old --wait=false',
    ],
    /^ConfigMap old: Finalizers: a.io\/b$/,
  ],
  [
    'an Ingress without a controller',
    ['kubectl create ingress in --rule=/=web:80'],
    /^Ingress in: NoAddress/,
  ],
  [
    'nothing, though a budget allows no disruption and a Job is done',
    [
      'kubectl run web --image=nginx',
      'kubectl create pdb web --selector=run=web --min-available=1',
      'kubectl create job once --image=busybox -- true',
    ],
    undefined,
  ],
] as const)('%s', (_, commands, expected) => {
  const found = stuckAfter(...commands);
  if (expected === undefined) expect(found).toBeUndefined();
  else expect(found).toMatch(expected);
});
