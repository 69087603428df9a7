import { expect, test } from 'vitest';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { printForm } from './print-form.ts';

const harness = new DiagramHarness();
const manifests = '/etc/kubernetes/manifests';
harness.run(
  'kubectl create configmap settings --from-literal=colour=red',
  'kubectl create secret generic login --from-literal=pin=hunter2',
  `printf 'user: ann\\npassword: hunter2\\nreplicas: 1\\n' > values.yaml`,
  `printf '{"verb":"delete","user":{"name":"ann"}}\\n{"verb":"get"}\\n' > audit.log`,
);
harness.apply(`{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {
  containers: [{name: web, image: nginx, volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}]}],
  volumes: [{name: a, configMap: {name: settings}}, {name: b, secret: {secretName: login}}]}}`);
harness.advance(30_000);
const since = harness.engine.now;
harness.run(
  'sed -i s/1/3/ values.yaml',
  `ssh control-plane sudo mv ${manifests}/kube-scheduler.yaml /tmp`,
  'ssh worker-2 "sudo systemctl stop kubelet; sudo sysctl -w net.ipv4.ip_forward=0"',
);
harness.advance(50_000);

test.each<[file: string, fields: string | undefined, expected: RegExp]>([
  ['values.yaml', undefined, /was replicas: 1[^]*replicas: 3/],
  ['values.yaml#password', undefined, /password: •••/],
  ['missing.yaml', undefined, /does not exist/],
  ['audit.log#verb=delete#user.name', undefined, /verb: delete[^]*user.name: ann/],
  ['Pod/web:/a/colour', undefined, /red[^]*ConfigMap settings[^]*read-only/],
  ['Pod/web:/b/pin', undefined, /Secret login/],
  ['Pod/web:/etc/nginx/nginx.conf', 'image', /nginx[^]*writable/],
  [`control-plane:${manifests}`, undefined, /etcd running[^]*kube-scheduler\)? stopped/],
  ['control-plane:/etc/kubernetes/pki/ca.key#A', 'lines kinds', /private key/],
  ['worker-2:/etc/sysctl.d', 'forwarding at-boot', /was on\) → off[^]*after a reboot on/],
  [
    'worker-2:/etc/hostname',
    'kubelet node packages',
    /kubeadm 1[^]*was running\) → stopped[^]*Ready/,
  ],
])('%s with the fields %s', async (file, fields, expected) => {
  const request = { of: [], files: [file], fields: fields?.split(' '), since };
  const picture = await printForm(harness, 'files', request);
  expect(picture).toMatch(expected);
  expect(picture).not.toMatch(/FLAW|hunter2|BEGIN|MII/);
});

test('errors says why a Node is not ready', async () => {
  harness.run('ssh worker-1 "sudo rm /etc/cni/net.d/*"');
  harness.advance(20_000);
  const request = { of: [], files: ['worker-1:/etc/hostname'], since };
  const print = (...fields: string[]) => printForm(harness, 'files', { ...request, fields });
  expect(await print('node', 'errors')).toMatch(/NotReady[^]*cni plugin not initialized/);
  expect(await print('node')).not.toContain('cni plugin');
});

test("errors keeps kubeadm's error after a later run has succeeded", async () => {
  const request = { of: [], files: ['worker-1:/etc/hostname'], since: harness.engine.now };
  harness.run('echo n | ssh worker-1 sudo kubeadm reset', 'ssh worker-1 sudo kubeadm reset -f');
  harness.advance(20_000);
  const picture = await printForm(harness, 'files', { ...request, fields: ['kubeadm', 'errors'] });
  expect(picture).toMatch(/an earlier run failed[^]*aborted[^]*kubeadm reset finished/);
  expect(picture).not.toContain('FLAW');
});
