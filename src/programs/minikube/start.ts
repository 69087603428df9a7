/**
 * `minikube start`: powers the machine on, runs kubeadm on it unless it has a cluster, and configures
 * kubectl. Follows pkg/minikube/node/start.go and pkg/minikube/bootstrapper/kubeadm.
 */
import { calicoManifest } from '../../addons/calico/manifest.ts';
import { newestCalico } from '../../addons/calico/releases.ts';
import { calicoNote } from '../../host/network-plugins.ts';
import type { Node } from '../../api/types.gen.ts';
import { sleep } from '../../host/index.ts';
import { containerdRelease } from '../../host/runtime/containerd/releases.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { releaseOf } from '../../k8s/client/release.ts';
import { applyAddons, checkAddon, defaultAddons } from './addons.ts';
import type { MinikubeCall } from './call.ts';
import { Cluster } from './cluster.ts';
import {
  apiPort,
  hostRecord,
  nodeIp,
  nodeKubeconfig,
  podCidr,
  profileName,
  serviceCidr,
} from './constants.ts';
import { type ChildOptions, describeFailure, earlierRuns, power, runOnNode } from './driver.ts';
import {
  addContext,
  minikubeHome,
  nodeSize,
  profileFolder,
  readKubeconfig,
  readProfile,
  writeProfile,
  clusterRelease,
} from './profile.ts';
import { wantedSize } from './size.ts';
import { installScript, upgradeSteps, wantedRelease } from './version.ts';

const kubeadmConfigPath = '/var/tmp/minikube/kubeadm.yaml';

/** Unlike kubeadm's default, it leaves the control plane node without a taint. */
const kubeadmConfig = (release: string): string => `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: ${nodeIp}
  bindPort: ${apiPort}
nodeRegistration:
  criSocket: unix:///run/containerd/containerd.sock
  name: ${profileName}
  taints: []
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  certSANs: [127.0.0.1, localhost, control-plane.minikube.internal]
certificatesDir: /var/lib/minikube/certs
clusterName: mk
etcd:
  local:
    dataDir: /var/lib/minikube/etcd
kubernetesVersion: ${release}
networking:
  podSubnet: ${podCidr}
  serviceSubnet: ${serviceCidr}
`;

const bridgeConfig = (): string =>
  JSON.stringify(
    {
      cniVersion: '0.4.0',
      name: 'bridge',
      plugins: [
        { type: 'bridge', isDefaultGateway: true, ipam: { type: 'host-local', subnet: podCidr } },
        { type: 'portmap', capabilities: { portMappings: true } },
      ],
    },
    undefined,
    2,
  );

export function* start(call: MinikubeCall): Coroutine<number> {
  const wanted = (call.flags.get('addons') ?? []).flatMap((list) => list.split(','));
  for (const name of wanted) checkAddon(call, name);
  call.say('happy', `minikube ${call.build.version} on Ubuntu 24.04`);
  // minikube locks the machine while it starts it.
  while (earlierRuns(call, 'start').length > 0) yield* sleep(500);
  const known = readProfile(call);
  const installed = clusterRelease(call);
  const release = wantedRelease(call);
  announceDriver(call, known !== undefined);
  readKubeconfig(call);
  const addons = { ...defaultAddons, ...known };
  for (const name of wanted) addons[name] = true;
  writeProfile(call, addons, known ? installed : release, wantedSize(call, known !== undefined));
  yield* startMachine(call, known !== undefined);
  call.say('containerd', `Preparing Kubernetes ${release} on containerd ${containerdRelease} ...`);
  const check = yield* runOnNode(call, `ls ${nodeKubeconfig} /etc/kubernetes/admin.conf`);
  if (check.code !== 0) {
    if (release !== installed) writeProfile(call, addons, release);
    if (release !== installed || release !== releaseOf(call.process))
      yield* run(call, installScript(release));
    yield* createCluster(call, release);
  } else if (call.value('cni') === 'calico') {
    call.process.printError(
      'kubarium: --cni applies only to a new cluster. To change it, run "minikube delete" first.\n',
    );
  }
  yield* run(call, 'systemctl start containerd kubelet');
  yield* copyCredentials(call);
  const keepsContext = call.isSet('keep-context');
  addContext(call, !keepsContext);
  call.say('healthCheck', 'Verifying Kubernetes components...');
  const cluster = new Cluster(call);
  yield* waitFor(call, 'wait for healthy API server', () => cluster.isHealthy());
  yield* applyAddons(call, addons);
  yield* waitFor(call, 'waiting for node to be ready', () => isNodeReady(cluster));
  for (const step of upgradeSteps(clusterRelease(call), release)) {
    yield* upgradeCluster(call, step);
    writeProfile(call, addons, step);
  }
  const namespace = call.value('namespace') ?? 'default';
  if (keepsContext)
    call.say('kubectl', `To connect to this cluster, use:  --context=${profileName}`);
  else
    call.say(
      'ready',
      `Done! kubectl is now configured to use "${profileName}" cluster and "${namespace}" namespace by default`,
    );
  return 0;
}

function announceDriver(call: MinikubeCall, hasProfile: boolean): void {
  const isChosen = call.flags.has('driver') || call.flags.has('vm-driver');
  const reason = hasProfile ? 'existing profile' : isChosen ? 'user configuration' : undefined;
  call.say(
    'sparkle',
    reason
      ? `Using the docker driver based on ${reason}`
      : 'Automatically selected the docker driver',
  );
  if (call.process.user === 'root')
    throw call.exit('DRV_AS_ROOT', 'The "docker" driver should not be used with root privileges.');
  if (!hasProfile) call.say('notice', 'Using Docker driver with root privileges');
}

function* startMachine(call: MinikubeCall, hasProfile: boolean): Coroutine {
  const name = `"${profileName}"`;
  call.say('thumbsUp', `Starting ${name} primary control-plane node in ${name} cluster`);
  call.say('pulling', `Pulling base image ${call.build.baseImage} ...`);
  const { cpus, megabytes } = nodeSize(call);
  if (!hasProfile)
    call.say('fire', `Creating docker container (CPUs=${cpus}, Memory=${megabytes}MB) ...`);
  else if (yield* power(call, 'status'))
    call.say('running', `Updating the running docker ${name} container ...`);
  else call.say('restarting', `Restarting existing docker container for ${name} ...`);
  // Repeating the command covers a machine that was still shutting down.
  yield* waitFor(call, 'waiting for SSH', function* () {
    yield* power(call, 'on', { cpus, memoryBytes: megabytes * 2 ** 20 });
    return (yield* runOnNode(call, 'true')).code === 0;
  });
}

/** Runs a script on the node and returns its output. Ends the command if it fails. */
function* run(call: MinikubeCall, script: string, options?: ChildOptions): Coroutine<string> {
  const result = yield* runOnNode(call, script, options);
  if (result.code === 0) return result.stdout;
  throw call.exit(
    'GUEST_START',
    `failed to start node: ${describeFailure(script, result)}`,
    advice,
  );
}

const advice = 'Run "minikube start" again, or "minikube delete" to start from scratch.';

/** Polls for six minutes, which is minikube's `--wait-timeout`. */
function* waitFor(call: MinikubeCall, what: string, isDone: () => Coroutine<boolean>): Coroutine {
  const { site } = call.process;
  const deadline = site.now + 360_000;
  while (!(yield* isDone())) {
    if (!(yield* power(call, 'status')))
      throw call.exit('GUEST_START', `failed to start node: ${what}: the host has stopped`, advice);
    if (site.now > deadline)
      throw call.exit(
        'GUEST_START',
        `failed to start node: wait 6m0s for node: ${what}: context deadline exceeded`,
        advice,
      );
    yield* sleep(1_000);
  }
}

/** The steps that minikube prints when a line of kubeadm starts with their phase. */
const steps = {
  '[certs]': 'Generating certificates and keys ...',
  '[control-plane]': 'Booting up control plane ...',
  '[bootstrap-token]': 'Configuring RBAC rules ...',
};

const hostsPlugin = ['hosts {', `   ${hostRecord}`, '   fallthrough', '}'];

/** Lets Pods resolve the laptop's name. Upstream: addCoreDNSEntry. */
const addHostRecord = [
  'kubectl -n kube-system get configmap coredns -o yaml',
  `sed -E 's/^( +)forward /${hostsPlugin.map((line) => `\\1${line}\\n`).join('')}&/'`,
  'kubectl replace -f -',
].join(' | ');

function* createCluster(call: MinikubeCall, release: string): Coroutine {
  // An interrupted start may have left a part of a cluster.
  const reset =
    'pkill kubeadm || true; kubeadm reset --force; rm -rf /var/lib/minikube/certs /var/lib/minikube/etcd';
  yield* run(
    call,
    `systemctl start containerd; if [ -e ${kubeadmConfigPath} ]; then ${reset}; fi; ` +
      `mkdir -p /var/tmp/minikube /var/lib/minikube; systemctl enable kubelet; cat > ${kubeadmConfigPath}`,
    { input: kubeadmConfig(release) },
  );
  const pending = new Map(Object.entries(steps));
  const onOutput = (text: string) => {
    for (const [phase, step] of pending) {
      if (text.includes(phase) && pending.delete(phase)) call.say('subStep', step);
    }
  };
  yield* run(call, `kubeadm init --config ${kubeadmConfigPath}`, { onOutput });
  const hasCalico = call.value('cni') === 'calico';
  call.say(
    'cni',
    `Configuring ${hasCalico ? 'Calico' : 'bridge CNI'} (Container Networking Interface) ...`,
  );
  if (hasCalico) yield* installCalico(call);
  const labels = Object.entries({
    commit: call.build.commit,
    name: profileName,
    primary: 'true',
    version: call.build.version,
  }).map(([key, value]) => `minikube.k8s.io/${key}=${value}`);
  const commands = [
    ...(hasCalico ? [] : ['cat > /etc/cni/net.d/1-k8s.conflist']),
    'export KUBECONFIG=/etc/kubernetes/admin.conf',
    `{ ${addHostRecord} & }`,
    'kubectl create clusterrolebinding minikube-rbac --clusterrole=cluster-admin --serviceaccount=kube-system:default',
    `kubectl label --overwrite node ${profileName} ${labels.join(' ')}`,
    'kubectl -n kube-system scale deployment coredns --replicas=1',
    'wait',
    `cp /etc/kubernetes/admin.conf ${nodeKubeconfig}`,
  ];
  yield* run(call, commands.join('; '), { input: `${bridgeConfig()}\n` });
}

function* installCalico(call: MinikubeCall): Coroutine {
  const apply = 'kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f -';
  yield* run(call, apply, { input: calicoManifest(newestCalico) });
  call.process.printError(`${calicoNote}\n`);
}

function* upgradeCluster(call: MinikubeCall, release: string): Coroutine {
  call.say('subStep', `Upgrading the control plane to ${release} ...`);
  const commands = [
    `cat > ${kubeadmConfigPath}`,
    installScript(release),
    `kubeadm upgrade apply --yes ${release}`,
    'systemctl restart kubelet',
  ];
  yield* run(call, commands.join('; '), { input: kubeadmConfig(release) });
}

/** Has the cluster's CA sign a certificate for the user, and saves it with its key and the CA's. */
function* copyCredentials(call: MinikubeCall): Coroutine {
  const kubeconfig = yield* run(
    call,
    `kubeadm kubeconfig user --config ${kubeadmConfigPath} --client-name minikube-user --org system:masters`,
  );
  const paths = {
    'certificate-authority': `${minikubeHome(call)}/ca.crt`,
    'client-certificate': `${profileFolder(call)}/client.crt`,
    'client-key': `${profileFolder(call)}/client.key`,
  };
  for (const [field, path] of Object.entries(paths)) {
    const data = kubeconfig.split(`${field}-data: `)[1]?.split('\n')[0] ?? '';
    call.process.files.write(
      path,
      decodeBase64(data) ?? '',
      field === 'client-key' ? 0o600 : 0o644,
    );
  }
}

function* isNodeReady(cluster: Cluster): Coroutine<boolean> {
  const [node] = (yield* cluster.list<Node>('/api/v1/nodes')) ?? [];
  const conditions = node?.status?.conditions ?? [];
  return conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
}
