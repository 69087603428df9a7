/** Upgrades first the API server and then the controllers of one cluster from 1.33 to 1.34. */
import { expect, it } from 'vitest';
import { ConsoleWorld } from '../parity/worlds.ts';

const workloads = ['Deployment', 'DaemonSet', 'StatefulSet'].map(
  (kind) => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${kind.toLowerCase()}}
spec:
  selector: {matchLabels: {app: ${kind}}}
  template:
    metadata: {labels: {app: ${kind}}}
    spec:
      volumes: [{name: v, projected: {sources: [{configMap: {name: kube-root-ca.crt}}]}}]
      containers:
      - {name: c, image: 'nginx:1.27', env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}
`,
);

/** Recorded on a real 1.34.3 control plane. */
const realNames = `replicaset.apps/deployment-b59cdd65b
controllerrevision.apps/daemonset-5fc4cd4bfc
controllerrevision.apps/statefulset-767959899b
`;

const claim = (metadata: string) =>
  `echo 'apiVersion: resource.k8s.io/v1\nkind: ResourceClaim\nmetadata: {name: a, ${metadata}}' | kubectl create -f -`;

it('an upgrade adds kinds and changes new hashes, but replaces no Pods', () => {
  const world = new ConsoleWorld();
  const run = (script: string): string => {
    const { stdout, stderr, code } = world.script(script);
    expect({ script, stderr, code }).toMatchObject({ code: 0 });
    return stdout;
  };
  const editManifest = (component: string, edit: string) =>
    run(
      `ssh control-plane "sudo sed -i '${edit}' /etc/kubernetes/manifests/${component}.yaml"; sleep 70`,
    );
  const upgrade = (component: string) => editManifest(component, 's/:v1.33.1/:v1.34.3/');
  const objects = () => run('kubectl get pods,rs,controllerrevisions -o jsonpath={..metadata.uid}');

  world.file('workloads.yaml', workloads.join('---'));
  run('kubectl apply -f workloads.yaml');
  // Without a Lease to lose, the controllers keep running while the API server is replaced.
  editManifest('kube-controller-manager', 's/leader-elect=true/leader-elect=false/');
  const first = objects();
  for (const script of ['kubectl get vac', 'kubectl explain deviceclass', claim('')])
    expect(world.script(script).stderr).toMatch(
      /\nkubarium: \w+ needs Kubernetes 1.34 .* is v1.33.1\n$/,
    );
  expect(world.script('kubectl explain pod.spec.hostnameOverride').stderr).toContain(
    'needs Kubernetes 1.35',
  );

  upgrade('kube-apiserver');
  run(claim('ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: gone, uid: gone}]'));
  run(`kubectl create ns old && ${claim('namespace: old')} && kubectl delete ns old`);
  expect(run('kubectl get resourceclaims -A')).toBe('');

  upgrade('kube-controller-manager');
  run('kubectl apply -f workloads.yaml && kubectl label -f workloads.yaml a=b');
  run('kubectl create ns new && kubectl apply -n new -f workloads.yaml && sleep 10');
  expect(objects()).toBe(first);
  expect(run('kubectl get -n new rs,controllerrevisions -o name')).toBe(realNames);
});
