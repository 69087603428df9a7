import { describe, expect, test } from 'vitest';
import { ClusterState } from '../../../trace/cluster-state.ts';
import { diagnose } from '../diagnose.ts';
import { observedPlayer } from '../testing.ts';
import { explainForbidden } from './refusal.ts';

/** A cause with its values, how to plant it, what its command prints, and the repair. */
type Row = readonly [is: string, values: object, plant: string, output: RegExp, repair: string];

/** Plays the rows in one world, which is created for the first. */
function check(worldName: string, setup: string, rows: readonly Row[]): void {
  let observed: ReturnType<typeof observedPlayer> | undefined;
  test.each(rows)('%s %j', async (...[is, values, plant, output, repair]) => {
    const isFirst = observed === undefined;
    const { player, world } = (observed ??= observedPlayer(worldName));
    const run = (line: string): unknown =>
      /^(power-|\w+-cable)/.test(line) ? player.fault(line) : player.command('console', line);
    if (isFirst) run(setup);
    run(plant);
    player.advance(25_000);
    const found = await diagnose(world);
    const printed = run(found[0]?.command ?? 'true');
    run(repair);
    const remaining = [];
    for (const ms of [500, 4_000, 10_000, 25_000, 60_000]) {
      player.advance(ms);
      remaining.push(...(await diagnose(world)).map(({ cause }) => cause));
    }
    expect(
      found.filter((one) => !one.mayBeIntended || one === found[0]).map(({ cause }) => cause),
    ).toMatchObject([{ is, ...values }]);
    expect(printed).toMatch(output);
    expect(remaining).toEqual([]);
  });
}

describe('nodes', () => {
  const on = (line: string): string => `ssh worker-1 '${line}'`;
  const config = '/var/lib/kubelet/config.yaml';
  check('three-nodes', 'kubectl create deployment web --image=nginx --replicas=2; sleep 20', [
    ['machinePoweredOff', {}, 'power-off worker-1', /100% packet loss/, 'power-on worker-1'],
    ['machineCableCut', {}, 'cut-cable worker-1', /100% packet loss/, 'mend-cable worker-1'],
    [
      'unknown',
      {},
      on('iptables -A OUTPUT -p tcp --dport 6443 -j DROP; sleep 40'),
      /stopped posting/,
      on('iptables -D OUTPUT -p tcp --dport 6443 -j DROP'),
    ],
    [
      'unitStopped',
      { unit: 'kubelet', isEnabled: false },
      on('systemctl disable --now kubelet; sleep 40'),
      /inactive/,
      on('systemctl enable --now kubelet'),
    ],
    [
      'unitStopped',
      { unit: 'containerd' },
      on('systemctl stop containerd; systemctl restart kubelet'),
      /inactive/,
      on('systemctl start containerd'),
    ],
    [
      'unitFails',
      { line: expect.stringContaining('config.yaml: no such file') },
      on(`mv ${config} /root; systemctl restart kubelet`),
      /no such file/,
      on(`mv /root/config.yaml ${config}`),
    ],
    [
      'kubeletFlagsIgnored',
      { line: '--max-pods=200' },
      on('echo --max-pods=200 >/etc/default/kubelet'),
      /^--max/,
      on('sed -i s/^/KUBELET_EXTRA_ARGS=/ /etc/default/kubelet'),
    ],
    [
      'kubeletRefusesSwap',
      { isInFstab: true },
      on('sed -i s,^#/swap,/swap, /etc/fstab; reboot'),
      /swap on/,
      on('swapoff -a'),
    ],
    [
      'noNetworkPlugin',
      {},
      `kubectl get ds -n kube-flannel -o yaml >cni.yaml; kubectl delete -f cni.yaml; ${on('rm /etc/cni/net.d/*')}`,
      /cni plugin not initialized/,
      'kubectl create -f cni.yaml',
    ],
    [
      'nodeWasReset',
      {},
      on('kubeadm reset -f'),
      /^manifests\s+pki\s*$/,
      'kubectl delete node worker-1',
    ],
  ]);
  check('minikube', 'minikube start', [
    ['minikubeStopped', {}, 'minikube stop', /Stopped/, 'minikube start'],
  ]);
  check('ha', 'true', [
    [
      'unitStopped',
      { unit: 'haproxy' },
      'ssh load-balancer systemctl stop haproxy',
      /inactive/,
      'ssh load-balancer systemctl start haproxy',
    ],
  ]);
});

describe('the control plane', () => {
  const edit = (line: string): string =>
    `ssh control-plane 'cd /etc/kubernetes/manifests; ${line}'`;
  const restore = edit('rm -f *.bak; cp /root/*.yaml .');
  check('nodes-1', edit('cp * /root'), [
    [
      'componentManifestMissing',
      { component: 'kube-scheduler', elsewhere: '/etc/kubernetes/kube-scheduler.yaml' },
      `${edit('mv kube-scheduler.yaml ..')}; sleep 3; kubectl run web --image=nginx`,
      /manager\.yaml\s*$/,
      restore,
    ],
    [
      'componentManifestInvalid',
      { component: 'kube-scheduler' },
      edit('echo "a: b: c" >>kube-scheduler.yaml'),
      /couldn't parse/,
      restore,
    ],
    [
      'componentManifestDuplicated',
      { used: 'kube-scheduler.bak' },
      edit(
        'cp kube-scheduler.yaml kube-scheduler.bak; sed -i s,elect=true,elect=false, kube-scheduler.yaml',
      ),
      /\.bak/,
      restore,
    ],
    [
      'componentCrashes',
      { line: 'Error: unknown flag: --alow-privileged' },
      edit('sed -i s,--allow-priv,--alow-priv, kube-apiserver.yaml'),
      /unknown flag/,
      restore,
    ],
    [
      'componentCrashes',
      { component: 'etcd', line: expect.stringContaining('srv.crt') },
      edit('sed -i s,server.crt,srv.crt, etcd.yaml'),
      /srv\.crt/,
      restore,
    ],
    [
      'componentManifestMissing',
      { component: 'etcd' },
      edit('rm etcd.yaml; sleep 120'),
      /^kube-apiserver/,
      restore,
    ],
    [
      'etcdDataNotMounted',
      { directory: '/var/lib/etcd2' },
      edit('sed -i s,dir=/var/lib/etcd,\\&2, etcd.yaml'),
      /etcd2/,
      restore,
    ],
    [
      'etcdStartedEmpty',
      { directory: '/var/lib/etcd3', found: '/var/lib/etcd' },
      edit('sed -i "s,path: /var/lib/etcd,&3," etcd.yaml'),
      /etcd3/,
      restore,
    ],
  ]);
  const save = edit(
    'cd ../pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /root/a.db',
  );
  check(
    'nodes-1',
    `kubectl run web --image=nginx; sleep 20; ${save}; kubectl delete pod web; sleep 90`,
    [
      [
        'kubeletMissesPod',
        { machine: 'worker-1' },
        edit(
          'etcdutl snapshot restore /root/a.db --data-dir=/var/lib/etcd2; mv kube-apiserver.yaml /root; sleep 5; sed -i "s,path: /var/lib/etcd,&2," etcd.yaml; sleep 5; mv /root/kube-apiserver.yaml .; sleep 60',
        ),
        /^(?!.*web).*kube-proxy/s,
        'ssh worker-1 systemctl restart kubelet',
      ],
    ],
  );
});

describe('access and deletion', () => {
  const apply = '--dry-run=client -o yaml | kubectl replace --force -f -';
  const role = (verb = 'list', group = 'apps', resource = 'deployments'): string =>
    `echo '{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: reader}, rules: [{verbs: [${verb}], apiGroups: ["${group}"], resources: [${resource}]}]}' | kubectl apply -f -`;
  const bind = (
    subject = '--serviceaccount=default:default',
    to = '--clusterrole=reader',
  ): string => `kubectl create rolebinding reader ${to} ${subject} ${apply}`;
  const finalizers = (list: string): string =>
    `kubectl patch configmap old -n other -p '{"metadata":{"finalizers":${list}}}'`;
  const restore = 'cp config .kube/config';
  const setup = `cp .kube/config .; kubectl create namespace other; ${role()}; kubectl run client --image=alpine/kubectl:1.33.1 --command -- sh -c 'while true; do kubectl get deployments; sleep 10; done'`;
  const claim = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
  const volume = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}}`;
  const useCertificate =
    'kubectl config set-credentials kubernetes-admin --client-key=a.key --client-certificate=a.crt';
  check('nodes-1', setup, [
    ['accessNotGranted', { verb: 'list', resource: 'deployments' }, 'true', /selfsubject/, bind()],
    ['accessRuleMismatch', { wanted: 'list', found: 'get' }, role('get'), /\[get\]/, role()],
    [
      'accessRuleMismatch',
      { wanted: 'apps', found: '""' },
      role('list', ''),
      /deployments /,
      role(),
    ],
    [
      'accessRuleMismatch',
      { found: 'deployment' },
      role('list', 'apps', 'deployment'),
      /deployment\.apps/,
      role(),
    ],
    [
      'accessSubjectMismatch',
      { found: 'User default' },
      bind('--user=default'),
      /User +default/,
      bind(),
    ],
    [
      'accessSubjectMismatch',
      { found: 'ServiceAccount other:default' },
      bind('--serviceaccount=other:default'),
      /other/,
      bind(),
    ],
    [
      'boundRoleMissing',
      { otherKind: 'ClusterRole' },
      bind(undefined, '--role=reader'),
      /Kind: +Role/,
      bind(),
    ],
    [
      'accessBoundElsewhere',
      { found: 'other' },
      `kubectl delete rolebinding reader; ${bind()} -n other`,
      /other +reader/,
      bind(),
    ],
    [
      'boundAccountMissing',
      { name: 'app' },
      `kubectl delete pod client --now; ${bind('--serviceaccount=default:app')}`,
      /default/,
      'kubectl create serviceaccount app',
    ],
    [
      'finalizerRemains',
      { finalizer: 'a.io/b' },
      `kubectl create configmap old -n other; ${finalizers('["a.io/b"]')}; kubectl delete namespace other --wait=false`,
      /a\.io\/b/,
      finalizers('null'),
    ],
    [
      'deletedWhileInUse',
      { name: 'data' },
      `echo '{apiVersion: v1, kind: List, items: [${volume}, ${claim}]}' | kubectl apply -f -; sleep 20; kubectl delete pv disk --wait=false`,
      /default\/data/,
      'kubectl delete pvc data',
    ],
    [
      'contextNamespaceMissing',
      { namespace: 'dev' },
      'kubectl config set-context --current --namespace=dev',
      /namespace: dev/,
      restore,
    ],
    [
      'contextServerWrong',
      { found: expect.stringMatching(/:6443$/) },
      'sed -i s/:6443/:6444/ .kube/config',
      /:6444/,
      restore,
    ],
    [
      'clientCertificateUntrusted',
      {},
      `openssl genrsa -out a.key 2048; openssl req -x509 -new -key a.key -out a.crt -subj /CN=jane; ${useCertificate}`,
      /issuer=.*jane/,
      restore,
    ],
    [
      'contextAuthorityWrong',
      {},
      'kubectl config set-cluster kubernetes --certificate-authority=a.crt',
      /unknown authority/,
      restore,
    ],
    [
      'clientCertificateExpired',
      {},
      `ssh control-plane kubeadm kubeconfig user --client-name=jane --validity-period=10s >.kube/config`,
      /notAfter/,
      restore,
    ],
  ]);
});

test('a dead node is not introduced by its system Pods', async () => {
  const { player, world } = observedPlayer();
  player.fault('power-off worker-1');
  player.advance(60_000);
  expect(await diagnose(world)).toMatchObject([{ chain: [{ name: 'worker-1' }] }]);
});

test('the administrator of an empty cluster lacks the binding that kubeadm creates', () => {
  const user = { name: 'kubernetes-admin', groups: ['kubeadm:cluster-admins'] };
  const request = {
    verb: 'list',
    group: '',
    resource: 'pods',
    subresource: '',
    path: undefined,
    namespace: '',
    name: '',
  };
  expect(explainForbidden(new ClusterState(), user, request)?.cause.is).toBe('adminBindingMissing');
});

test.each(['bare', 'prepared', 'bare-ha', 'minikube', 'fleet-10', 'federation'])(
  'a new world "%s" has no finding',
  async (name) => {
    expect(await diagnose(observedPlayer(name).world)).toEqual([]);
  },
);
