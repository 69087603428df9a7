/**
 * `minikube start`: powers the machine on, runs kubeadm on it unless it has a cluster, and configures
 * kubectl. Follows pkg/minikube/node/start.go and pkg/minikube/bootstrapper/kubeadm.
 */
import { sleep } from '../../host/index.ts';
import { containerdRelease } from '../../host/runtime/containerd/releases.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { releaseOf } from '../../k8s/client/release.ts';
import { applyAddons, checkAddon, defaultAddons } from './addons.ts';
import { NodeBoot } from './boot.ts';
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
import { earlierRuns } from './driver.ts';
import { bridgeConfigPath, firstBridgeConfig, installNetwork } from './network.ts';
import {
  addContext,
  minikubeHome,
  profileFolder,
  readKubeconfig,
  readProfile,
  readWorkers,
  writeProfile,
  clusterRelease,
} from './profile.ts';
import { wantedSize } from './size.ts';
import { installScript, upgradeSteps, wantedRelease } from './version.ts';
import { startWorker, wantedWorkers } from './workers.ts';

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
  const workers = wantedWorkers(call, known !== undefined);
  const size = wantedSize(call, known !== undefined);
  writeProfile(call, addons, { release: known ? installed : release, size, workers });
  const primary = new NodeBoot(call);
  yield* primary.startMachine(known === undefined);
  call.say('containerd', `Preparing Kubernetes ${release} on containerd ${containerdRelease} ...`);
  if (!(yield* primary.test(`ls ${nodeKubeconfig} /etc/kubernetes/admin.conf`))) {
    if (release !== installed) writeProfile(call, addons, { release });
    if (release !== installed || release !== releaseOf(call.process))
      yield* primary.run(installScript(release));
    yield* createCluster(primary, release);
  } else if (/^(calico|kindnet)$/.test(call.value('cni') ?? '')) {
    call.process.printError(
      'kubarium: --cni applies only to a new cluster. To change it, run "minikube delete" first.\n',
    );
  }
  yield* primary.run('systemctl start containerd kubelet');
  yield* copyCredentials(primary);
  const keepsContext = call.isSet('keep-context');
  addContext(call, !keepsContext);
  call.say('healthCheck', 'Verifying Kubernetes components...');
  const cluster = new Cluster(call);
  yield* primary.waitFor('wait for healthy API server', () => cluster.isHealthy());
  yield* applyAddons(call, addons);
  yield* primary.waitUntilReady();
  for (const worker of workers) {
    call.process.print('\n');
    yield* startWorker(call, worker, known === undefined);
  }
  for (const step of upgradeSteps(clusterRelease(call), release)) {
    yield* upgradeCluster(primary, step);
    writeProfile(call, addons, { release: step });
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

function* createCluster(primary: NodeBoot, release: string): Coroutine {
  const { call } = primary;
  // An interrupted start may have left a part of a cluster.
  const reset =
    'pkill kubeadm || true; kubeadm reset --force; rm -rf /var/lib/minikube/certs /var/lib/minikube/etcd';
  yield* primary.run(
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
  yield* primary.run(`kubeadm init --config ${kubeadmConfigPath}`, { onOutput });
  const hasBridge = yield* installNetwork(primary, readWorkers(call).length > 0);
  const commands = [
    ...(hasBridge ? [`cat > ${bridgeConfigPath}`] : []),
    'export KUBECONFIG=/etc/kubernetes/admin.conf',
    `{ ${addHostRecord} & }`,
    'kubectl create clusterrolebinding minikube-rbac --clusterrole=cluster-admin --serviceaccount=kube-system:default',
    primary.labelCommand,
    'kubectl -n kube-system scale deployment coredns --replicas=1',
    'wait',
    `cp /etc/kubernetes/admin.conf ${nodeKubeconfig}`,
  ];
  yield* primary.run(commands.join('; '), { input: firstBridgeConfig() });
}

function* upgradeCluster(primary: NodeBoot, release: string): Coroutine {
  const { call } = primary;
  call.say('subStep', `Upgrading the control plane to ${release} ...`);
  const commands = [
    `cat > ${kubeadmConfigPath}`,
    installScript(release),
    `kubeadm upgrade apply --yes ${release}`,
    'systemctl restart kubelet',
  ];
  yield* primary.run(commands.join('; '), { input: kubeadmConfig(release) });
  for (const worker of readWorkers(call)) {
    call.say('subStep', `Upgrading ${worker.name} to ${release} ...`);
    const script = `${installScript(release)}; kubeadm upgrade node; systemctl restart kubelet`;
    yield* new NodeBoot(call, worker).run(script);
  }
}

/** Has the cluster's CA sign a certificate for the user, and saves it with its key and the CA's. */
function* copyCredentials(primary: NodeBoot): Coroutine {
  const { call } = primary;
  const kubeconfig = yield* primary.run(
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
