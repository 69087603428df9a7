/** The work of an earlier release's session continues in a new cluster. */
import { beforeAll, describe, expect, test } from 'vitest';
import { currentRevision, revisionKey, revisionOf, revisions } from '../../src/lib/corrections.ts';
import { moveWork } from '../../src/session/new-cluster/move-work.ts';
import { readSession } from '../../src/session/session-file.ts';
import { worldByName } from '../../src/world/index.ts';
import { continueSession } from './continue-session.ts';
import { finish } from '../../src/lib/work.ts';

function move(world: string, script: string) {
  const definition = worldByName(world);
  const inputs = [{ at: definition.openAt + 1, input: { type: 'script', run: 1, script } }];
  const book = { [revisionKey]: String(revisions['1.0.0']) };
  const history = { definition, seed: 1, epoch: 1.8e12, inputs, book };
  const { session, report } = finish(moveWork(history, definition.openAt + 150_000));
  const stored = readSession(JSON.parse(JSON.stringify(session)));
  expect(revisionOf(stored.book)).toBe(currentRevision);
  expect(stored.world).toMatch(/@\d+\.\d+\.\d+$/);
  return { report, run: continueSession(stored) };
}

describe('a new cluster', () => {
  let report, run;
  beforeAll(() => {
    ({ report, run } = move(
      'three-nodes',
      `mkdir app; cat > app/db.yaml <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  nodeSelector: {disk: ssd}
  containers: [{name: db, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
END
kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.31/deploy/local-path-storage.yaml
kubectl apply -f app; kubectl label node worker-2 disk=ssd
kubectl taint node control-plane node-role.kubernetes.io/control-plane-
kubectl scale -n kube-system deployment coredns --replicas=1
kubectl create job once --image=busybox -- true
helm create chart; helm install web ./chart
kubectl create sa gone; kubectl run orphan --image=nginx --overrides='{"spec":{"serviceAccountName":"gone"}}'
kubectl delete sa gone
ssh worker-1 'echo a > /tmp/a; echo "# mine" | sudo tee -a /etc/hosts'
kubectl config set-context --current --namespace=other`,
    ));
    run('sleep 60');
  }, 240_000);

  test('runs the workloads, with a new volume', () => {
    expect(run('kubectl get pod db -o wide')).toMatch(/Running.*worker-2/);
    expect(run('kubectl get job once')).toContain('Complete');
    expect(run('kubectl get pv -o name | wc -l')).toBe('1\n');
  });

  test('has the changes to system objects', () => {
    expect(run('kubectl get deployment -n kube-system coredns')).toContain('1/1');
    expect(run('kubectl describe node control-plane')).toMatch(/Taints: +<none>/);
  });

  test('accepts the same manifests and charts again', () => {
    expect(run('kubectl apply -f app')).not.toMatch(/error|invalid|warning/i);
    expect(run('helm upgrade web ./chart --set replicaCount=2')).toContain('REVISION: 2');
  });

  test('names and keeps what did not reach its place', () => {
    expect(report).toEqual({
      needsCluster: false,
      objects: ['Pod default/orphan'],
      setAside: ['/home/learner/.kube/config', 'worker-1:/etc/hosts'],
    });
    expect(run('ssh worker-1 cat /tmp/a; tail -1 earlier-cluster/worker-1/etc/hosts')).toBe(
      'a\n# mine\n',
    );
    expect(run('kubectl create sa gone; kubectl create -f earlier-cluster')).toContain(
      'pod/orphan created',
    );
  });
});

test('the objects of a hand-built cluster wait in a file', () => {
  const { report, run } = move(
    'minikube',
    'minikube start; kubectl create deployment web --image=nginx',
  );
  expect(report).toEqual({ needsCluster: true, objects: ['Deployment default/web'], setAside: [] });
  run('minikube start');
  expect(run('kubectl apply -f earlier-cluster/objects.json')).toBe(
    'deployment.apps/web created\n',
  );
});

test('each of several clusters gets its own objects, and the stand-ins come along', () => {
  const { report, run } = move(
    'two-clusters',
    `standin jane/shop:1 --port=81; standin --show luksa/kiada | sed s,luksa/,jane/, | standin -f -
kubectl --context=member2 run shop --image=jane/shop:1`,
  );
  expect(report.objects).toEqual([]);
  expect(run('sleep 30; kubectl get pods; kubectl --context=member2 get pods')).toMatch(
    /^No resources.*shop +1\/1/s,
  );
  expect(run('standin --list')).toMatch(/jane\/shop:1 +--port=81\n.*jane\/kiada +--file/);
});
