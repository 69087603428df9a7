/** `kubeadm join`: makes a machine a node of a cluster. Follows cmd/kubeadm/app/cmd/join.go. */
import { sleep } from '../../../host/index.ts';
import { credentialPaths, writeKubeconfig } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { defaultCluster } from '../configuration.ts';
import { minorOf } from '../../../lib/kubernetes/releases.ts';
import { sendRequest, type KubeadmCall, loadKubeconfig, KubeadmError, wrapError } from './call.ts';
import { type ConfigurationFile, readConfigurationFile } from './configuration-file.ts';
import { annotateCriSocket } from './create.ts';
import { checkCriSocket } from './cri-socket.ts';
import { discover, type DiscoveredCluster, type Discovery, discoveryOf } from './discovery.ts';
import { checkEtcd, joinEtcd } from './etcd-members.ts';
import type { InitContext } from './init-context.ts';
import { startKubelet, stopKubelet } from './init-files.ts';
import { markPhase } from './init-objects.ts';
import { checkControlPlane, joinedAsControlPlane, preparePhase } from './join-control-plane.ts';
import { nodeNameOf } from './node-name.ts';
import { joinChecks, runChecks } from './preflight.ts';
import {
  fetchClusterConfiguration,
  fetchKubeletConfiguration,
  printReadingConfig,
} from './stored-configuration.ts';
import { waitForControlPlane, waitForKubelet } from './waiting.ts';
import { type Phase, runCommand } from './workflow.ts';
import { writeKubeletFiles } from './kubelet-files.ts';
import { checkSupported } from './version.ts';

/** A control plane that joins runs phases of `init`, too. */
interface JoinContext extends InitContext {
  /** The defaults, until preflight has read the cluster's configuration. */
  cluster: InitContext['cluster'];
  readonly isControlPlane: boolean;
  readonly discovery: Discovery;
  readonly node: string;
  found: DiscoveredCluster;
}

/** Discovers the cluster and reads its configuration, unless an earlier phase has done so. */
function* ensureDiscovered(context: JoinContext): Coroutine {
  const { call, discovery } = context;
  if (context.found.server !== '') return;
  context.found = yield* discover(call, discovery);
  writeBootstrapFile(context);
  printReadingConfig(call, 'preflight');
  context.cluster = yield* fetchClusterConfiguration(
    call,
    loadKubeconfig(call, credentialPaths.bootstrap),
  );
  const { kubernetesVersion } = context.cluster;
  wrapError('unable to fetch the kubeadm-config ConfigMap', () =>
    checkSupported(call, kubernetesVersion),
  );
  if (minorOf(kubernetesVersion) === minorOf(call.release)) return;
  call.process.printError(
    `kubarium: kubeadm is ${call.release} and the cluster is ${kubernetesVersion}; kubeadm does not ` +
      'refuse this, but the version skew policy supports joining only with the same minor release\n',
  );
}

const preflight: Phase<JoinContext> = {
  name: 'preflight',
  *run(context) {
    const { call, discovery, isControlPlane } = context;
    call.println('[preflight] Running pre-flight checks');
    runChecks(call, joinChecks(discovery.endpoint, isControlPlane));
    yield* ensureDiscovered(context);
    if (isControlPlane) yield* checkControlPlane(context);
  },
};

function writeBootstrapFile({ call, found }: JoinContext, server = found.server): void {
  const { credential } = found;
  const text = writeKubeconfig({
    release: call.release,
    clusterName: 'kubernetes',
    server,
    authority: found.authority,
    userName: 'tls-bootstrap-token-user',
    ...(credential?.type === 'token'
      ? { token: credential.token }
      : credential && { subject: credential }),
  });
  call.write(credentialPaths.bootstrap, text);
}

/** Throws if a Ready Node has this name. Cloned machines share a name, and would share a Node. */
function* rejectDuplicateNode(call: KubeadmCall, node: string): Coroutine {
  const config = loadKubeconfig(call, credentialPaths.bootstrap);
  const { status, body } = yield* sendRequest(call, config, {
    method: 'GET',
    path: `/api/v1/nodes/${node}`,
  });
  if (status !== 200) return;
  const { conditions = [] } =
    (body as { status?: { conditions?: readonly { type: string; status: string }[] } }).status ??
    {};
  if (!conditions.some((one) => one.type === 'Ready' && one.status === 'True')) return;
  throw new KubeadmError(
    `a Node with name "${node}" and status "Ready" already exists in the cluster. ` +
      'You must delete the existing Node or change the name of this new joining Node',
  );
}

const kubeletStart: Phase<JoinContext> = {
  name: 'kubelet-start',
  *run(context) {
    const { call, cluster, found, machine } = context;
    const config = loadKubeconfig(call, credentialPaths.bootstrap);
    yield* rejectDuplicateNode(call, context.node);
    const yaml = yield* fetchKubeletConfiguration(call, config);
    call.write(`${cluster.certificatesDir}/ca.crt`, found.authority, 0o644);
    if (context.isControlPlane) {
      // Its kubelet uses the local API server (ControlPlaneKubeletLocalMode).
      const local = `https://${machine.advertiseAddress}:${machine.bindPort}`;
      writeBootstrapFile(context, local);
    }
    yield* stopKubelet(call);
    writeKubeletFiles(call, cluster, {
      yaml,
      taints: context.isControlPlane ? [] : context.taints,
    });
    call.println('[kubelet-start] Starting the kubelet');
    startKubelet(call);
  },
};

const waitBootstrap: Phase<JoinContext> = {
  name: 'kubelet-wait-bootstrap',
  *run({ call, node }) {
    if (call.isDryRun) return;
    yield* waitForKubelet(call);
    call.println('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap');
    const giveUpAt = call.process.site.now + call.timeoutMs('tlsBootstrap');
    call.trace({ event: 'wait', for: 'certificate', dueAt: giveUpAt });
    while (call.read(credentialPaths.kubeconfig) === undefined) {
      if (call.process.site.now > giveUpAt) throw new KubeadmError('context deadline exceeded');
      yield* sleep(1_000);
    }
    yield* annotateCriSocket(call, loadKubeconfig(call, credentialPaths.kubeconfig), node);
    call.process.files.remove(credentialPaths.bootstrap);
  },
};

/**
 * The phases, in order: a control plane's kubelet needs its API server, which needs
 * etcd.
 */
const phasesOf = (isControlPlane: boolean): readonly Phase<JoinContext>[] =>
  isControlPlane
    ? [
        preflight,
        preparePhase(),
        { name: 'check-etcd', run: checkEtcd },
        kubeletStart,
        { name: 'etcd-join', run: joinEtcd },
        waitBootstrap,
        { name: 'control-plane-join', phases: [markPhase] },
        {
          name: 'wait-control-plane',
          run: ({ call, machine }) => waitForControlPlane(call, machine),
        },
      ]
    : [preflight, kubeletStart, waitBootstrap];

/** Returns the control plane settings for this machine, from the flags and the file. */
function controlPlaneOf(
  call: KubeadmCall,
  file: ConfigurationFile['join'],
  node: string,
): InitContext {
  const { localAPIEndpoint: local, certificateKey } = file?.controlPlane ?? {};
  const address = call.stringFlag('apiserver-advertise-address') ?? local?.advertiseAddress;
  return {
    call,
    cluster: defaultCluster(call.release),
    machine: {
      node,
      advertiseAddress: address ?? call.process.net.ip ?? '127.0.0.1',
      bindPort: Number(call.stringFlag('apiserver-bind-port') ?? local?.bindPort ?? 6443),
    },
    tokens: [],
    taints: file?.nodeRegistration?.taints ?? undefined,
    uploadsCertificates: false,
    certificateKey: call.stringFlag('certificate-key') ?? certificateKey,
  };
}

function contextOf(call: KubeadmCall): JoinContext {
  const file = readConfigurationFile(call)?.join;
  call.settings = file ?? {};
  const discovery = discoveryOf(call, file);
  const node = nodeNameOf(call);
  checkCriSocket(call);
  const isControlPlane = call.boolFlag('control-plane') || file?.controlPlane !== undefined;
  if (isControlPlane && call.isDryRun)
    throw new KubeadmError('kubarium: a dry run of joining a control plane is not simulated');
  return {
    ...controlPlaneOf(call, file, node),
    isControlPlane,
    discovery,
    node,
    found: { server: '', authority: '' },
  };
}

export function* join(call: KubeadmCall): Coroutine {
  const context = contextOf(call);
  const [, word, phase] = call.words.args;
  // The kubelet still needs the bootstrap kubeconfig if its phase is run alone.
  const isFileNeeded = word === 'phase' && phase === 'kubelet-start';
  const skipped = [...call.listFlag('skip-phases'), ...(call.settings.skipPhases ?? [])];
  try {
    if (word === 'phase' ? phase !== 'preflight' : skipped.includes('preflight'))
      yield* ensureDiscovered(context);
    if (!(yield* runCommand(phasesOf(context.isControlPlane), context, phasesOf(true)))) return;
  } finally {
    // If left behind, the file would fail the next attempt's preflight checks.
    if (context.found.server !== '' && !isFileNeeded)
      call.process.files.remove(credentialPaths.bootstrap);
  }
  call.process.print(context.isControlPlane ? joinedAsControlPlane : joined);
}

const joined = `
This node has joined the cluster:
* The kubelet requested a client certificate, and received it.
* The kubelet now connects to the API server with that certificate.

On a control plane node, 'kubectl get nodes' now lists this node.

`;
