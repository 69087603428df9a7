/** `kubeadm init`: makes a machine the first of a cluster. Follows cmd/kubeadm/app/cmd/init.go. */
import { parseGoDuration } from '../../../lib/go/duration.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type ClusterConfiguration } from '../configuration.ts';
import { bootstrappers, type BootstrapToken, defaultToken } from '../phases/bootstrap-token.ts';
import { type Call, Refusal } from './call.ts';
import {
  clusterFrom,
  type ConfigurationFile,
  merge,
  readConfigurationFile,
  type TokenEntry,
} from './configuration-file.ts';
import { certificateKeyOf, uploadCertsPhase } from './certificates-secret.ts';
import { checkCriSocket } from './cri-socket.ts';
import { finalizePhase } from './finalize.ts';
import { globalFlags } from './flags.ts';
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
import { controlPlaneChecks, lookAt, pullControlPlane } from './preflight.ts';
import { randomToken } from './token.ts';
import { partsOfToken, validate, validateFeatureGates } from './validation.ts';
import { resolveVersion } from './version.ts';
import { type Phase, runCommand } from './workflow.ts';

const preflight: Phase<InitContext> = {
  name: 'preflight',
  *run({ call, cluster, machine }) {
    call.say('[preflight] Running pre-flight checks');
    lookAt(call, controlPlaneChecks(cluster, machine, true));
    yield* pullControlPlane(call, cluster);
  },
};

const closing: Phase<InitContext> = {
  name: 'show-join-command',
  run: (context) => context.call.process.print(closingText(context)),
};

/** In the order of 1.33. */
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

/** Flags that a file of `--config` stands in for. */
const withConfig = new Set([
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
  ...globalFlags,
]);

/** What the flags say, over the file, over the defaults. */
export function clusterOf(call: Call, file: ConfigurationFile | undefined): ClusterConfiguration {
  const flagged = {
    apiServer: {
      certSANs: call.has('apiserver-cert-extra-sans')
        ? call.list('apiserver-cert-extra-sans')
        : undefined,
    },
    certificatesDir: call.text('cert-dir'),
    controlPlaneEndpoint: call.text('control-plane-endpoint'),
    imageRepository: call.text('image-repository'),
    kubernetesVersion: resolveVersion(
      call,
      call.text('kubernetes-version') ?? file?.cluster?.kubernetesVersion,
    ),
    networking: {
      dnsDomain: call.text('service-dns-domain'),
      podSubnet: call.text('pod-network-cidr'),
      serviceSubnet: call.text('service-cidr'),
    },
  };
  return clusterFrom(merge(clusterFrom(file?.cluster), flagged));
}

function tokenOf(
  call: Call,
  { token = randomToken(call.process), ttl = '24h0m0s', ...rest }: TokenEntry,
): BootstrapToken {
  const ttlMs = parseGoDuration(ttl);
  return {
    ...defaultToken(partsOfToken(token)),
    ttlMs: ttlMs === 0 ? undefined : ttlMs,
    usages: rest.usages ?? ['signing', 'authentication'],
    groups: rest.groups ?? [bootstrappers],
    ...(rest.description === undefined ? {} : { description: rest.description }),
  };
}

/** All that flags and file say, once it has been found good. */
export function initContextOf(call: Call, file = readConfigurationFile(call)): InitContext {
  call.settings = file?.init ?? {};
  const { process } = call;
  const endpoint = file?.init?.localAPIEndpoint;
  const registration = file?.init?.nodeRegistration;
  const entries = file?.init?.bootstrapTokens ?? [
    {
      token: (call.words.args[0] === 'init' && call.text('token')) || randomToken(process),
      ttl: call.text('token-ttl') ?? '24h',
    },
  ];
  const address = call.text('apiserver-advertise-address') ?? endpoint?.advertiseAddress;
  const bindPort = call.text('apiserver-bind-port');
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
    uploadsCertificates: call.is('upload-certs'),
    certificateKey: call.text('certificate-key') ?? file?.init?.certificateKey,
  };
  checkCriSocket(call);
  validate(context);
  return context;
}

/** `kubeadm init`, and `kubeadm init phase …`. */
export function* init(call: Call): Coroutine {
  const [, word] = call.words.args;
  const mixed = [...call.words.flags.changed].filter((name) => !withConfig.has(name));
  if (call.has('config') && mixed.length > 0)
    throw new Refusal(`can not mix '--config' with arguments [${mixed.toSorted().join(' ')}]`);
  validateFeatureGates(call);
  const context = initContextOf(call);
  if (word === undefined)
    call.say(`[init] Using Kubernetes version: ${context.cluster.kubernetesVersion}`);
  yield* runCommand(phases, context);
}

function closingText(context: InitContext): string {
  const { call, cluster, machine, tokens } = context;
  const [token] = tokens;
  const said = token === undefined ? '' : `${token.id}.${token.secret}`;
  const command = joinCommand(
    call,
    cluster,
    machine,
    call.is('skip-token-print') ? '<value withheld>' : said,
  );
  return `
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=/etc/kubernetes/admin.conf

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

${moreControlPlanes(context, command)}Then you can join any number of worker nodes by running the following on each as root:

${command.lines} 
`;
}

/** How other control planes join; only where they have an endpoint in common. */
function moreControlPlanes(context: InitContext, { lines }: { readonly lines: string }): string {
  if (context.cluster.controlPlaneEndpoint === undefined) return '';
  const key = certificateKeyOf(context);
  if (key === undefined) {
    return `You can now join any number of control-plane nodes by copying certificate authorities
and service account keys on each node and then running the following as root:

  ${lines} \\
	--control-plane 

`;
  }
  return `You can now join any number of control-plane nodes running the following command on each as root:

  ${lines} \\
	--control-plane --certificate-key ${context.call.is('skip-certificate-key-print') ? '<value withheld>' : key}

Please note that the certificate-key gives access to cluster sensitive data, keep it secret!
As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use
"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.

`;
}
