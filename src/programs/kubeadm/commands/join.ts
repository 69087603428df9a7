/** `kubeadm join`: makes a machine a node of a cluster. Follows cmd/kubeadm/app/cmd/join.go. */
import { sleep } from '../../../host/index.ts';
import { credentialPaths, writeKubeconfig } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { defaultCluster } from '../configuration.ts';
import { ask, type Call, configOf, Refusal } from './call.ts';
import { type ConfigurationFile, readConfigurationFile } from './configuration-file.ts';
import { noteCriSocket } from './create.ts';
import { checkCriSocket } from './cri-socket.ts';
import { discover, type DiscoveredCluster, type Discovery, discoveryOf } from './discovery.ts';
import { checkEtcd, joinEtcd } from './etcd-members.ts';
import type { InitContext } from './init-context.ts';
import { startKubelet, stopKubelet, writeKubeletFiles } from './init-files.ts';
import { markPhase } from './init-objects.ts';
import { checkControlPlane, joinedAsControlPlane, preparePhase } from './join-control-plane.ts';
import { nodeNameOf } from './node-name.ts';
import { joinChecks, lookAt } from './preflight.ts';
import { clusterInApi, kubeletInApi, sayReading } from './stored-configuration.ts';
import { waitForControlPlane, waitForKubelet } from './waiting.ts';
import { type Phase, runCommand } from './workflow.ts';

/** A control plane that joins runs phases of `init`, too. */
interface JoinContext extends InitContext {
  /** The defaults, until preflight has asked the cluster. */
  cluster: InitContext['cluster'];
  readonly isControlPlane: boolean;
  readonly discovery: Discovery;
  readonly node: string;
  found: DiscoveredCluster;
}

/** Finds the cluster and asks it how it is made: the first phase that needs it does. */
function* meetCluster(context: JoinContext): Coroutine {
  const { call, discovery } = context;
  if (context.found.server !== '') return;
  context.found = yield* discover(call, discovery);
  writeBootstrapFile(context);
  sayReading(call, 'preflight');
  context.cluster = yield* clusterInApi(call, configOf(call, credentialPaths.bootstrap));
}

const preflight: Phase<JoinContext> = {
  name: 'preflight',
  *run(context) {
    const { call, discovery, isControlPlane } = context;
    call.say('[preflight] Running pre-flight checks');
    lookAt(call, joinChecks(discovery.endpoint, isControlPlane));
    yield* meetCluster(context);
    if (isControlPlane) yield* checkControlPlane(context);
  },
};

function writeBootstrapFile({ call, found }: JoinContext, server = found.server): void {
  const { credential } = found;
  const text = writeKubeconfig({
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

/** Cloned machines have one name: the second would take over the first one's Node. */
function* refuseDouble(call: Call, node: string): Coroutine {
  const config = configOf(call, credentialPaths.bootstrap);
  const { status, body } = yield* ask(call, config, {
    method: 'GET',
    path: `/api/v1/nodes/${node}`,
  });
  if (status !== 200) return;
  const { conditions = [] } =
    (body as { status?: { conditions?: readonly { type: string; status: string }[] } }).status ??
    {};
  if (!conditions.some((one) => one.type === 'Ready' && one.status === 'True')) return;
  throw new Refusal(
    `a Node with name "${node}" and status "Ready" already exists in the cluster. ` +
      'You must delete the existing Node or change the name of this new joining Node',
  );
}

const kubeletStart: Phase<JoinContext> = {
  name: 'kubelet-start',
  *run(context) {
    const { call, cluster, found, machine } = context;
    const config = configOf(call, credentialPaths.bootstrap);
    yield* refuseDouble(call, context.node);
    const yaml = yield* kubeletInApi(call, config);
    call.write(`${cluster.certificatesDir}/ca.crt`, found.authority, 0o644);
    if (context.isControlPlane) {
      // Its kubelet asks the API server of its own machine (ControlPlaneKubeletLocalMode).
      const local = `https://${machine.advertiseAddress}:${machine.bindPort}`;
      writeBootstrapFile(context, local);
    }
    yield* stopKubelet(call);
    call.say(
      '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"',
    );
    call.say(
      '[kubelet-start] Writing kubelet environment file with flags to file ' +
        '"/var/lib/kubelet/kubeadm-flags.env"',
    );
    writeKubeletFiles(call, cluster, {
      yaml,
      taints: context.isControlPlane ? [] : context.taints,
    });
    call.say('[kubelet-start] Starting the kubelet');
    startKubelet(call);
  },
};

const waitBootstrap: Phase<JoinContext> = {
  name: 'kubelet-wait-bootstrap',
  *run({ call, node }) {
    if (call.isDryRun) return;
    yield* waitForKubelet(call);
    call.say('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap');
    const giveUpAt = call.process.site.now + call.timeoutMs('tlsBootstrap');
    call.trace({ event: 'wait', for: 'certificate', dueAt: giveUpAt });
    while (call.read(credentialPaths.kubeconfig) === undefined) {
      if (call.process.site.now > giveUpAt) throw new Refusal('context deadline exceeded');
      yield* sleep(1_000);
    }
    yield* noteCriSocket(call, configOf(call, credentialPaths.kubeconfig), node);
    call.process.files.remove(credentialPaths.bootstrap);
  },
};

/** In the order of 1.33: a control plane's kubelet needs its API server, and that its etcd. */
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

/** What flags and file say of the control plane that this machine may become. */
function controlPlaneOf(call: Call, file: ConfigurationFile['join'], node: string): InitContext {
  const { localAPIEndpoint: local, certificateKey } = file?.controlPlane ?? {};
  const address = call.text('apiserver-advertise-address') ?? local?.advertiseAddress;
  return {
    call,
    cluster: defaultCluster,
    machine: {
      node,
      advertiseAddress: address ?? call.process.net.ip ?? '127.0.0.1',
      bindPort: Number(call.text('apiserver-bind-port') ?? local?.bindPort ?? 6443),
    },
    tokens: [],
    taints: file?.nodeRegistration?.taints ?? undefined,
    uploadsCertificates: false,
    certificateKey: call.text('certificate-key') ?? certificateKey,
  };
}

function contextOf(call: Call): JoinContext {
  const file = readConfigurationFile(call)?.join;
  call.settings = file ?? {};
  const discovery = discoveryOf(call, file);
  const node = nodeNameOf(call);
  checkCriSocket(call);
  const isControlPlane = call.is('control-plane') || file?.controlPlane !== undefined;
  if (isControlPlane && call.isDryRun)
    throw new Refusal('kubarium: a dry run of joining a control plane is not simulated');
  return {
    ...controlPlaneOf(call, file, node),
    isControlPlane,
    discovery,
    node,
    found: { server: '', authority: '' },
  };
}

export function* join(call: Call): Coroutine {
  const context = contextOf(call);
  const [, word, phase] = call.words.args;
  // The kubelet still needs the token's file when its phase is run alone.
  const isFileNeeded = word === 'phase' && phase === 'kubelet-start';
  const skipped = [...call.list('skip-phases'), ...(call.settings.skipPhases ?? [])];
  try {
    if (word === 'phase' ? phase !== 'preflight' : skipped.includes('preflight'))
      yield* meetCluster(context);
    if (!(yield* runCommand(phasesOf(context.isControlPlane), context, phasesOf(true)))) return;
  } finally {
    // Left behind, it would stand in the way of the next try.
    if (context.found.server !== '' && !isFileNeeded)
      call.process.files.remove(credentialPaths.bootstrap);
  }
  call.process.print(context.isControlPlane ? joinedAsControlPlane() : joined);
}

const joined = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`;
