/** What kubeadm, the kubelet, etcd and the worlds do at each release of Kubernetes. */
import { describe, expect, test } from 'vitest';
import { type Difference, differences } from '../../src/lib/kubernetes/differences.ts';
import { componentsOf, minors, newestOf } from '../../src/lib/kubernetes/releases.ts';
import { Player } from '../../src/session/player.ts';

const open = (world: string): Player => new Player({ world, seed: 1, epoch: 1_767_600_000_000 });

const helpers = String.raw`cd /etc/kubernetes; pki=$PWD/pki/etcd;
  export ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/server.crt ETCDCTL_KEY=$pki/server.key;
  config() { printf 'apiVersion: kubeadm.k8s.io/%s\nkind: ClusterConfiguration\n%s\n' "$1" "$2" > c.yaml; };
  gate() { kubeadm config images list --feature-gates $1=true; };
  inside() { name=$1; shift; kubectl exec -n kube-system $name-control-plane -- $name "$@"; }`;

const clusters = new Map<string, Player>();

/** Runs a line on the control plane of a cluster that the tests share. */
function runAt(minor: string, line: string): string {
  const player = clusters.get(minor) ?? open(`one-node@${minor}`);
  if (!clusters.has(minor)) player.command('control-plane/1', helpers.replaceAll('\n', ''));
  clusters.set(minor, player);
  return player.command('control-plane/1', line);
}

const dryInit = 'kubeadm init phase preflight --dry-run';
const onCgroupV1 = (line: string): string =>
  `(cd /sys/fs/cgroup; mv cgroup.controllers /tmp; mkdir -p cpu; ${line}; mv /tmp/cgroup.controllers .)`;
const kubelet = (flag: string): string => `kubelet ${flag} --config /none`;

/** recorded.test.ts has the other differences of kubeadm 1.34. */
const cases: readonly (readonly [Difference, line: string, before: RegExp, after: RegExp])[] = [
  [
    'kubeadmErrorPrefix',
    dryInit,
    /^error execution phase preflight: .preflight/m,
    /^error: .*: preflight checks failed/m,
  ],
  [
    'kubeadmLogFlags',
    'kubeadm version --vmodule a=1',
    /unknown flag[^]*needs Kubernetes 1.34/,
    /GitVersion/,
  ],
  [
    'kubeletInstanceConfig',
    'grep -l containerd.sock /var/lib/kubelet/*.*; kubectl describe node | grep -c cri-socket',
    /flags.env\n1/,
    /instance-config.yaml\n0/,
  ],
  ['kubeletDropsCloudConfig', kubelet('--cloud-config a'), /\/none/, /unknown flag/],
  [
    'etcdutlOnlyRestores',
    'etcdctl snapshot restore a --data-dir b',
    /Deprecated/,
    /unknown flag: --data-dir\nkubarium: .*etcdutl/,
  ],
  ['etcdutlOnlyRestores', 'ETCDCTL_API=3 etcdctl get a', /^$/, /unrecognized environment variable/],
  [
    'etcdStorageVersion',
    'etcdctl endpoint status',
    /3\.5\.21, \S+ .B, true/,
    /3\.6\.5, 3\.6\.0, .*%, 2\.1 GB, true/,
  ],
  [
    'etcdFeatureGates',
    'inside etcd --max-learners 2 --version',
    /not defined[^]*needs Kubernetes 1.34/,
    /etcd Version: 3\.6/,
  ],
  [
    'kubeletDropsPauseFlag',
    kubelet('--pod-infra-container-image a'),
    /\/none/,
    /unknown flag.*\nkubarium: .*removed in Kubernetes 1.35/,
  ],
  [
    'refusesCgroupV1',
    onCgroupV1(dryInit),
    /WARNING SystemVerification.: cgroups v1/,
    /ERROR SystemVerification.: cgroups v1/,
  ],
  [
    'refusesCgroupV1',
    onCgroupV1('kubelet; kubelet --fail-cgroupv1=false'),
    /not mounted[^]*not mounted/,
    /using cgroup v1[^]*not mounted/,
  ],
  [
    'kubeadmDropsWaitGate',
    'gate WaitForAllControlPlaneComponents',
    /pause/,
    /unrecognized[^]*removed in/,
  ],
  ['kubeadmJoinPhases', 'kubeadm join phase etcd-join', /unknown command/, /Reading configuration/],
  [
    'kubeadmDropsFlexVolumes',
    'grep -c flexvolume manifests/kube-controller-manager.yaml',
    /2/,
    /0/,
  ],
  [
    'extraArgsKeepOrder',
    `config v1beta4 'scheduler: {extraArgs: [{name: a, value: b}]}'; kubeadm init phase control-plane scheduler --config c.yaml --dry-run`,
    /--a=b\s+- --auth/,
    /--a=b\s+image/,
  ],
  [
    'validateWarnsOfDeprecatedApi',
    'config v1beta3; kubeadm config validate --config c.yaml 2>&1 | grep -c deprecated',
    /0/,
    /1/,
  ],
  ['kubeadmDropsLocalModeGate', 'gate ControlPlaneKubeletLocalMode', /pause/, /unrecognized/],
  [
    'kubeadmDropsV1beta3',
    'config v1beta3; kubeadm config migrate --old-config c.yaml',
    /v1beta4/,
    /old API spec.*kubeadm v1\.36/,
  ],
  [
    'kubeadmSetsProxyMode',
    'kubectl describe -n kube-system configmap kube-proxy',
    /^mode: ""/m,
    /^mode: iptables/m,
  ],
  [
    'proxyPatchTarget',
    "mkdir p; echo 'spec: {minReadySeconds: 7}' > p/kubeproxydaemonset.yaml; kubeadm upgrade node phase addon all --patches p --dry-run 2>&1 | grep -c minReady",
    /0/,
    /1/,
  ],
  [
    'kubeletClientBinding',
    'openssl x509 -noout -subject -in pki/apiserver-kubelet-client.crt; kubectl auth can-i get nodes --subresource proxy -A --as kube-apiserver-kubelet-client',
    /cluster-admins.*\nno/,
    /subject=CN.*\nyes/,
  ],
  ['kubeletDropsCadvisorFlags', kubelet('--storage-driver-db a'), /\/none/, /unknown flag/],
  [
    'etcdDropsExperimentalFlags',
    'inside etcd --experimental-initial-corrupt-check --version',
    /etcd Version/,
    /not defined/,
  ],
  ['etcdBoxTables', 'etcdctl member list -w table', /^\+-/, /^┌─/],
];

describe('the releases of Kubernetes', { timeout: 180_000 }, () => {
  test.each(minors)('a cluster at %s opens with its own components and packages', (minor) => {
    const { etcd, coredns, pause } = componentsOf(minor);
    const release = newestOf(minor);
    const tags = runAt(minor, "crictl images | awk '/registry.k8s.io/ {print $2}' | uniq | xargs");
    expect(tags).toBe(`${coredns} ${etcd} ${release} ${pause}\n`);
    expect(runAt(minor, 'kubectl get pods -A --no-headers | grep -vc "1/1 *Running *0"')).toBe(
      '0\n',
    );
    expect(runAt(minor, 'apt-get update; apt-cache policy kubelet')).toContain(
      `Installed: ${release.slice(1)}-1.1\n  Candidate: ${release.slice(1)}-1.1`,
    );
  });

  test.each(cases)('%s changes `%s`', (difference, line, before, after) => {
    const minor = differences[difference];
    expect(runAt(minors[minors.indexOf(minor) - 1] ?? '', line)).toMatch(before);
    expect(runAt(minor, line)).toMatch(after);
  });

  test.each(['--feature-gates GenericWorkload=true', '--min-compatibility-version 1.34'])(
    'the scheduler accepts %s from 1.35',
    (flag) => {
      const line = `inside kube-scheduler ${flag} --version`;
      expect(runAt('1.34', line)).toContain('needs Kubernetes 1.35');
      expect(runAt('1.35', line)).toMatch(/^Kubernetes v/);
    },
  );

  test.each([
    'curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.38/deb/Release.key',
    'wget -qO- https://mirrors.aliyun.com/kubernetes-new/core/stable/v1.20/rpm/repodata/repomd.xml.key',
    'curl -sLO https://dl.k8s.io/release/v1.37.9/bin/linux/amd64/kubectl',
    'curl -sL https://dl.k8s.io/release/stable-1.32.txt',
    "apt-get install kubeadm='1.37.9-*'",
    'kubeadm config images pull --kubernetes-version 1.38.0',
    'kubeadm upgrade plan v1.37.9',
    'kubeadm upgrade apply v1.38.0',
  ])('`%s` says that the version is not simulated', (line) => {
    expect(runAt('1.37', line)).toMatch(/kubarium: Kubernetes v1\.\S+ is not simulated/);
  });

  test('three control planes upgrade one by one, and the add-ons after the last', () => {
    const player = open('ha@1.36');
    const upgrade = (node: number, command: string) =>
      player.command(
        `control-plane-${node}/1`,
        `curl -sLo /usr/bin/kubeadm https://dl.k8s.io/release/v1.37.4/bin/linux/amd64/kubeadm; kubeadm upgrade ${command}`,
      );
    expect(upgrade(1, 'apply -y v1.37.4')).toMatch(
      /\[control-plane-2 control-plane-3\] have not been upgraded[^]*SUCCESS/,
    );
    expect(upgrade(2, 'node')).toMatch(/"etcd" upgraded[^]*\[control-plane-3\] have not/);
    expect(upgrade(3, 'node')).toMatch(/"etcd" upgraded[^]*Applied essential addon: kube-proxy/);
  });

  test('minikube starts the release of --kubernetes-version, upgrades it, and refuses others', () => {
    const player = open('minikube@1.37');
    const start = (version: string) =>
      player.command(
        'console',
        `minikube start --kubernetes-version=${version} && sleep 5 && kubectl get nodes && minikube kubectl -- version`,
      );
    expect(start('v1.38.0')).toContain('kubarium: Kubernetes v1.38.0 is not simulated');
    expect(start('1.35.2')).toMatch(/ Ready .*v1\.35\.2\nClient Version: v1\.35\.2/);
    expect(start('1.34')).toContain('K8S_DOWNGRADE_UNSUPPORTED');
    expect(start('stable')).toMatch(/ Ready .*v1\.37\.4[^]*Server Version: v1\.37\.4/);
  });
});
