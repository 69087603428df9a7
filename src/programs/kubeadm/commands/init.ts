/**
 * `kubeadm init`: sets up the first control plane of a cluster. Follows
 * cmd/kubeadm/app/cmd/init.go.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import { type ClusterConfiguration } from '../configuration.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';
import {
  withClusterDefaults,
  type ConfigurationFile,
  mergeDocuments,
  readConfigurationFile,
} from './configuration-file.ts';
import { certificateKeyOf, uploadCertsPhase } from './certificates-secret.ts';
import { checkCriSocket } from './cri-socket.ts';
import { finalizePhase } from './finalize.ts';
import { globalFlagsOf } from './flags.ts';
import type { InitContext } from './init-context.ts';
import {
  certsPhase,
  controlPlanePhase,
  etcdPhase,
  kubeconfigPhase,
  kubeletStartPhase,
} from './init-files.ts';
import { addonPhase, markPhase, tokenPhase, uploadConfigPhase, waitPhase } from './init-objects.ts';
import { joinCommand } from './join-command.ts';
import { nodeNameOf } from './node-name.ts';
import { controlPlaneChecks, runChecks, pullControlPlane } from './preflight.ts';
import { reportFeatureGates } from './settings.ts';
import { randomToken, tokenOf } from './token.ts';
import { validateInitContext, parseFeatureGates } from './validation.ts';
import { resolveVersion } from './version.ts';
import { type Phase, runCommand, skippedPhases } from './workflow.ts';

const preflight: Phase<InitContext> = {
  name: 'preflight',
  *run({ call, cluster, machine }) {
    call.println('[preflight] Running pre-flight checks');
    runChecks(call, controlPlaneChecks(cluster, machine, true));
    yield* pullControlPlane(call, cluster);
  },
};

const closing: Phase<InitContext> = {
  name: 'show-join-command',
  run: (context) => context.call.process.print(closingText(context)),
};

/** The phases, in order. */
const phases: readonly Phase<InitContext>[] = [
  preflight,
  certsPhase,
  kubeconfigPhase,
  etcdPhase,
  controlPlanePhase,
  kubeletStartPhase,
  waitPhase,
  uploadConfigPhase,
  uploadCertsPhase,
  markPhase,
  tokenPhase,
  finalizePhase,
  addonPhase,
  closing,
];

/** The flags that may be combined with `--config`. */
const allowedWithConfig = new Set([
  'certificate-key',
  'config',
  'cri-socket',
  'dry-run',
  'ignore-preflight-errors',
  'kubeconfig',
  'kubeconfig-dir',
  'print-manifest',
  'node-name',
  'patches',
  'skip-certificate-key-print',
  'skip-phases',
  'skip-token-print',
  'upload-certs',
]);

/** Returns the cluster configuration. Flags override the file, which overrides the defaults. */
export function clusterOf(
  call: KubeadmCall,
  file: ConfigurationFile | undefined,
): ClusterConfiguration {
  // An add-on whose phase is skipped is stored as disabled, so that no upgrade installs it.
  const isSkipped = (addon: string): boolean =>
    skippedPhases(call).some((path) => path === 'addon' || path === `addon/${addon}`);
  const flagged = {
    ...(isSkipped('coredns') && { dns: { disabled: true } }),
    ...(isSkipped('kube-proxy') && { proxy: { disabled: true } }),
    apiServer: {
      certSANs: call.hasFlag('apiserver-cert-extra-sans')
        ? call.listFlag('apiserver-cert-extra-sans')
        : undefined,
    },
    certificatesDir: call.stringFlag('cert-dir'),
    controlPlaneEndpoint: call.stringFlag('control-plane-endpoint'),
    featureGates: parseFeatureGates(call),
    imageRepository: call.stringFlag('image-repository'),
    kubernetesVersion: resolveVersion(
      call,
      call.stringFlag('kubernetes-version') ?? file?.cluster?.kubernetesVersion,
    ),
    networking: {
      dnsDomain: call.stringFlag('service-dns-domain'),
      podSubnet: call.stringFlag('pod-network-cidr'),
      serviceSubnet: call.stringFlag('service-cidr'),
    },
  };
  const cluster = withClusterDefaults(
    call,
    mergeDocuments(withClusterDefaults(call, file?.cluster), flagged),
  );
  reportFeatureGates(call, cluster.featureGates);
  return cluster;
}

/** Builds and validates the context from the flags and the file. */
export function initContextOf(call: KubeadmCall, file = readConfigurationFile(call)): InitContext {
  call.settings = file?.init ?? {};
  const { process } = call;
  const endpoint = file?.init?.localAPIEndpoint;
  const registration = file?.init?.nodeRegistration;
  const entries = file?.init?.bootstrapTokens ?? [
    {
      token: (call.words.args[0] === 'init' && call.stringFlag('token')) || randomToken(process),
      ttl: call.stringFlag('token-ttl') ?? '24h',
    },
  ];
  const address = call.stringFlag('apiserver-advertise-address') ?? endpoint?.advertiseAddress;
  const bindPort = call.stringFlag('apiserver-bind-port');
  const context = {
    call,
    cluster: clusterOf(call, file),
    machine: {
      node: nodeNameOf(call),
      advertiseAddress:
        !address || address === '0.0.0.0' ? process.machine.description.ip : address,
      bindPort: Number(bindPort ?? endpoint?.bindPort ?? 6443),
    },
    tokens: entries.map((entry) => tokenOf(call, entry)),
    taints: registration?.taints,
    uploadsCertificates: call.boolFlag('upload-certs'),
    certificateKey: call.stringFlag('certificate-key') ?? file?.init?.certificateKey,
  };
  checkCriSocket(call);
  validateInitContext(context);
  return context;
}

/** `kubeadm init`, and `kubeadm init phase …`. */
export function* init(call: KubeadmCall): Coroutine {
  const [, word] = call.words.args;
  const mixed = [...call.words.flags.changed].filter(
    (name) => !allowedWithConfig.has(name) && !globalFlagsOf(call.release).includes(name),
  );
  if (call.hasFlag('config') && mixed.length > 0)
    throw new KubeadmError(`can not mix '--config' with arguments [${mixed.toSorted().join(' ')}]`);
  const context = initContextOf(call);
  if (word === undefined)
    call.println(`[init] Using Kubernetes version: ${context.cluster.kubernetesVersion}`);
  yield* runCommand(phases, context);
}

function closingText(context: InitContext): string {
  const { call, cluster, machine, tokens } = context;
  const [token] = tokens;
  const tokenText = token === undefined ? '' : `${token.id}.${token.secret}`;
  const command = joinCommand(
    call,
    cluster,
    machine,
    call.boolFlag('skip-token-print') ? '<value withheld>' : tokenText,
  );
  return `
Your Kubernetes control-plane has initialized successfully!

kubectl needs a kubeconfig. As a regular user, copy the administrator's:

  mkdir -p $HOME/.kube
  sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

As root, this is enough:

  export KUBECONFIG=/etc/kubernetes/admin.conf

The nodes stay NotReady until the cluster has a Pod network.
Choose one from this page, and install it with "kubectl apply -f":
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

${moreControlPlanes(context, command)}Then you can join any number of worker nodes. Run this on each one as root:

${command.lines} 
`;
}

/** Returns the instructions for joining more control planes, if there is a controlPlaneEndpoint. */
function moreControlPlanes(context: InitContext, { lines }: { readonly lines: string }): string {
  if (context.cluster.controlPlaneEndpoint === undefined) return '';
  const key = certificateKeyOf(context);
  if (key === undefined) {
    return `You can now join any number of control-plane nodes. Copy the certificate authorities
and the ServiceAccount keys to each one, and run this there as root:

  ${lines} \\
	--control-plane 

`;
  }
  return `You can now join any number of control-plane nodes. Run this on each one as root:

  ${lines} \\
	--control-plane --certificate-key ${context.call.boolFlag('skip-certificate-key-print') ? '<value withheld>' : key}

Do not share the certificate key: it decrypts the private keys of the cluster.
The uploaded certificates expire after two hours. To upload them again, run
"kubeadm init phase upload-certs --upload-certs".

`;
}
