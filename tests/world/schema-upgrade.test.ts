/** Upgrades first the API server and then the controllers of one cluster from 1.33 to 1.34. */
import { expect, it } from 'vitest';
import { createCluster } from '../../src/library/index.ts';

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

it('an upgrade adds kinds and changes new hashes, but replaces no Pods', async () => {
  const cluster = await createCluster({ world: 'three-nodes@1.33' });
  const run = async (script: string): Promise<string> => {
    const { stdout, stderr, code } = await cluster.run(script);
    expect({ script, stderr, code }).toMatchObject({ code: 0 });
    return stdout;
  };
  const editManifest = (component: string, edit: string) =>
    run(
      `ssh control-plane "sudo sed -i '${edit}' /etc/kubernetes/manifests/${component}.yaml"; sleep 70`,
    );
  const upgrade = (component: string) => editManifest(component, 's/:v1.33.1/:v1.34.3/');
  const objects = () => run('kubectl get pods,rs,controllerrevisions -o jsonpath={..metadata.uid}');

  await cluster.write('workloads.yaml', workloads.join('---'));
  await run('kubectl apply -f workloads.yaml');
  // Without a Lease to lose, the controllers keep running while the API server is replaced.
  await editManifest('kube-controller-manager', 's/leader-elect=true/leader-elect=false/');
  const first = await objects();
  for (const script of ['kubectl get vac', 'kubectl explain deviceclass', claim('')])
    expect((await cluster.run(script)).stderr).toMatch(
      /\nkubarium: \w+ needs Kubernetes 1.34 .* is v1.33.1\n$/,
    );
  expect((await cluster.run('kubectl explain pod.spec.hostnameOverride')).stderr).toContain(
    'needs Kubernetes 1.35',
  );

  await upgrade('kube-apiserver');
  await run(claim('ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: gone, uid: gone}]'));
  await run(`kubectl create ns old && ${claim('namespace: old')} && kubectl delete ns old`);
  expect(await run('kubectl get resourceclaims -A')).toBe('');

  await upgrade('kube-controller-manager');
  await run('kubectl apply -f workloads.yaml && kubectl label -f workloads.yaml a=b');
  await run('kubectl create ns new && kubectl apply -n new -f workloads.yaml && sleep 10');
  expect(await objects()).toBe(first);
  expect(await run('kubectl get -n new rs,controllerrevisions -o name')).toBe(realNames);
});
