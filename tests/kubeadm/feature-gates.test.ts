/** What the components do with feature gates, at each release of Kubernetes. */
import { expect, test } from 'vitest';
import type { Process } from '../../src/host/index.ts';
import { gatesProblem } from '../../src/k8s/client/feature-gate-validation.ts';
import { currentRevision, revisions } from '../../src/lib/corrections.ts';
import { differences } from '../../src/lib/kubernetes/differences.ts';
import { gatesAt } from '../../src/lib/kubernetes/feature-gates.ts';
import { minors } from '../../src/lib/kubernetes/releases.ts';
import { Player } from '../../src/session/player.ts';

const check = (name: string, release: string, list: string, revision = currentRevision): string =>
  gatesProblem({ program: { name, release }, machine: { revision } } as Process, list) ?? 'runs';

test.each(minors)('%s accepts all its gates at their defaults', (minor) => {
  const list = [...gatesAt(minor)].map(([name, gate]) => `${name}=${gate.isOnByDefault}`).join();
  expect(check('kubelet', minor, list.replaceAll(/All(Alpha|Beta)=false/g, ''))).toBe('runs');
});

test('1.37 has as many alpha and beta gates as the reference page of kube-apiserver', () => {
  expect(
    [...gatesAt('1.37').values()].filter(({ stage }) => /alpha|beta/.test(stage)),
  ).toHaveLength(166);
});

test('a difference that is named after a gate starts when that gate is turned on', () => {
  for (const [name, since] of Object.entries(differences).filter(([one]) => /^[A-Z]/.test(one)))
    expect([name, minors.find((minor) => gatesAt(minor).get(name)?.isOnByDefault)]).toEqual([
      name,
      since,
    ]);
});

test.each([
  ['kubelet', '1.37', 'EmptyDirVolumeMode=true', 'runs', 'runs'],
  ['kubelet', '1.36', 'EmptyDirVolumeMode=true', 'unrecognized', 'unrecognized'],
  ['kubelet', '1.34', 'UserNamespacesPodSecurityStandards=true', 'runs', 'runs'],
  ['kubelet', '1.35', 'UserNamespacesPodSecurityStandards=true', 'unrecognized', 'runs'],
  ['kubelet', '1.34', 'NodeSwap=false', 'locked to true', 'runs'],
  ['kubelet', '1.37', 'kube:NodeSwap=true', 'unrecognized', 'runs'],
  ['kube-proxy', '1.37', 'AllAlpha=true,LoggingAlphaOptions=true', 'runs', 'runs'],
  ['kube-scheduler', '1.37', 'kube:NodeSwap=true', 'runs', 'runs'],
  ['kube-scheduler', '1.37', 'kube:NodeSwap=true,KMSv1=true', 'do not mix', 'runs'],
  ['kube-apiserver', '1.35', 'GangScheduling=true', 'disabled: [GenericWorkload]', 'runs'],
  ['kube-apiserver', '1.35', 'GangScheduling=true,GenericWorkload=true', 'runs', 'runs'],
])('%s %s with %s: %s, and in an older session: %s', (...row) => {
  const [program, minor, list, now, earlier] = row;
  expect(check(program, minor, list)).toContain(now);
  expect(check(program, minor, list, revisions['1.0.0'])).toContain(earlier);
});

test('the console names a gate that has no effect, or that stops a component', () => {
  const notes = new Set<unknown>();
  const player = new Player({
    world: 'one-node@1.37',
    seed: 1,
    epoch: 1_767_600_000_000,
    sink: ({ record }) => void (record.type === 'console-note' && notes.add(record['text'])),
  });
  const setProxyGate = (gate: string): string =>
    String.raw`kubectl -n kube-system get cm kube-proxy -o yaml | sed '/featureGates/d; s/^    mode:.*/&\n    featureGates: {${gate}}/' | kubectl replace -f -; kubectl -n kube-system delete pod -l k8s-app=kube-proxy`;
  for (const line of [
    setProxyGate('NFTablesNetlink: false, NFTablesProxyMode: true'),
    setProxyGate('NFTablesProxyMode: false'),
    String.raw`sed -i 's/- kube-scheduler$/&\n    - --feature-gates=GenericWorklaod=true/' /etc/kubernetes/manifests/kube-scheduler.yaml`,
    "echo 'featureGates: {EmptyDirVolumeMode: true, MemoryQoS: true, EnvFiles: true}' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet",
    'sed -i s/EnvFiles/SidecarContainers/ /var/lib/kubelet/config.yaml; systemctl restart kubelet',
  ])
    player.command('control-plane/1', `${line}; sleep 10`);
  expect([...notes]).toMatchInlineSnapshot(`
    [
      "Kubarium does not simulate the feature gate NFTablesNetlink=false of kube-proxy. It has no effect here.",
      "kube-proxy cannot start: the feature gate NFTablesProxyMode cannot be changed in Kubernetes v1.37.4. Delete the setting.",
      "kube-scheduler cannot start: the feature gate GenericWorklaod does not exist. The closest name is GenericWorkload.",
      "Kubarium does not simulate the feature gate EmptyDirVolumeMode=true of kubelet. It has no effect here.",
      "Kubarium does not simulate the feature gate MemoryQoS=true of kubelet. It has no effect here.",
      "kubelet cannot start: the feature gate SidecarContainers was removed in Kubernetes 1.37. Delete the setting.",
    ]
  `);
});
