/** The phases of `kubeadm init` that use the new API server. */
import type { JsonObject } from '../../../lib/json.ts';
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import type { ClientConfig, Reason } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { serverUrlOf } from '../configuration.ts';
import { clusterInfo, tokenRbacObjects, tokenSecret } from '../phases/bootstrap-token.ts';
import { dnsObjects } from '../phases/dns.ts';
import { adminBinding } from '../phases/finished.ts';
import { kubeconfigPath } from '../phases/kubeconfigs.ts';
import {
  controlPlaneLabels,
  controlPlaneMarks,
  controlPlaneTaint,
} from '../phases/mark-control-plane.ts';
import { proxyObjects } from '../phases/proxy.ts';
import { uploadedConfig } from '../phases/upload-config.ts';
import { loadKubeconfig, type KubeadmCall } from './call.ts';
import { createAll, annotateCriSocket, patchNode } from './create.ts';
import type { InitContext } from './init-context.ts';
import { patchedAddonObject } from './patches.ts';
import { waitForControlPlane, waitForKubelet } from './waiting.ts';
import type { Phase } from './workflow.ts';
import { hasCorrection } from '../../../lib/corrections.ts';
import { withKeptSettings } from './kept-addon-settings.ts';

type InitPhase = Phase<InitContext>;

/** Returns the client configuration of `admin.conf`, and grants it its permissions on first use. */
function* ensureAdminClient(context: InitContext): Coroutine<ClientConfig> {
  const { call } = context;
  // Only super-admin.conf can create the binding. A control plane that joined does not have it.
  const path = kubeconfigPath('super-admin');
  if (context.isAdminBound !== true && call.read(path) !== undefined) {
    const because: Reason = ['kubeadm init: admin.conf may do all'];
    yield* createAll(call, loadKubeconfig(call, path), [adminBinding], because);
    context.isAdminBound = true;
  }
  return loadKubeconfig(call, call.stringFlag('kubeconfig') ?? kubeconfigPath('admin'));
}

function* create(context: InitContext, objects: readonly JsonObject[], phase: string): Coroutine {
  yield* createAll(context.call, yield* ensureAdminClient(context), objects, [
    'kubeadm init: {}',
    phase,
  ]);
}

export const waitPhase: InitPhase = {
  name: 'wait-control-plane',
  *run(context) {
    const { call, machine } = context;
    call.println(
      '[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods ' +
        'from directory "/etc/kubernetes/manifests"',
    );
    yield* waitForKubelet(call);
    yield* waitForControlPlane(call, machine);
    yield* ensureAdminClient(context);
  },
};

/** Whether an object of `uploadedConfig` belongs to the kubelet's configuration. */
export const isKubeletConfigObject = (object: JsonObject): boolean =>
  /kubelet-config/.test((object['metadata'] as { name: string }).name);

export const uploadConfigPhase: InitPhase = {
  name: 'upload-config',
  phases: [
    {
      name: 'kubeadm',
      *run(context) {
        const { call, cluster } = context;
        call.println(
          '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the ' +
            '"kube-system" Namespace',
        );
        const objects = uploadedConfig(cluster).filter((object) => !isKubeletConfigObject(object));
        yield* create(context, objects, 'upload-config');
      },
    },
    {
      name: 'kubelet',
      *run(context) {
        const { call, cluster } = context;
        call.println(
          '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the ' +
            'configuration for the kubelets in the cluster',
        );
        yield* create(
          context,
          uploadedConfig(cluster).filter(isKubeletConfigObject),
          'upload-config',
        );
        yield* annotateCriSocket(call, yield* ensureAdminClient(context), context.machine.node);
      },
    },
  ],
};

export const markPhase: InitPhase = {
  name: 'mark-control-plane',
  *run(context) {
    const { call, machine, taints = [controlPlaneTaint] } = context;
    const { node } = machine;
    const labels = Object.keys(controlPlaneLabels);
    const head = `[mark-control-plane] Marking the node ${node} as control-plane by adding the`;
    call.println(`${head} labels: [${labels.join(' ')}]`);
    if (taints.length > 0) {
      const list = taints.map(({ key, effect }) => `${key}:${effect}`).join(' ');
      call.println(`${head} taints [${list}]`);
    }
    yield* patchNode(call, yield* ensureAdminClient(context), {
      node,
      patch: (found) => controlPlaneMarks(found, taints),
      because: ['kubeadm init: mark-control-plane'],
    });
  },
};

/** Returns the output of the phase `bootstrap-token`. */
export const tokenLines = (call: KubeadmCall): readonly string[] => [
  'Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles',
  'Configured RBAC rules to allow Node Bootstrap tokens to get nodes',
  'Configured RBAC rules to allow Node Bootstrap tokens to post CSRs in order for nodes to get ' +
    'long term certificate credentials',
  'Configured RBAC rules to allow the csrapprover controller automatically approve CSRs from a ' +
    'Node Bootstrap Token',
  'Configured RBAC rules to allow certificate rotation for all node client certificates in the ' +
    'cluster',
  ...(call.has('kubeletClientBinding')
    ? [
        'Configured RBAC rules to allow the API server kubelet client certificate to access the kubelet API',
      ]
    : []),
  'Creating the "cluster-info" ConfigMap in the "kube-public" namespace',
];

export const tokenPhase: InitPhase = {
  name: 'bootstrap-token',
  *run(context) {
    const { call, cluster, machine, tokens } = context;
    if (!call.boolFlag('skip-token-print')) {
      for (const { id, secret } of tokens)
        call.println(`[bootstrap-token] Using token: ${id}.${secret}`);
    }
    for (const line of tokenLines(call)) call.println(`[bootstrap-token] ${line}`);
    const ca = call.read(`${cluster.certificatesDir}/ca.crt`) ?? '';
    const secrets = tokens.map((token) => tokenSecret(token, call.process.site.clock));
    yield* create(
      context,
      [
        ...secrets,
        ...tokenRbacObjects(call.release),
        ...clusterInfo(serverUrlOf(cluster, machine), ca, call.release),
      ],
      'bootstrap-token',
    );
  },
};

function* applyAddon(context: InitContext, title: string, plain: readonly JsonObject[]): Coroutine {
  const { call } = context;
  const objects = plain.map((object) => patchedAddonObject(call, object) ?? object);
  if (call.boolFlag('print-manifest'))
    return call.process.print(objects.map((object) => `---\n${writeSortedYaml(object)}`).join(''));
  yield* create(context, objects, `addon ${title.toLowerCase()}`);
  call.println(`[addons] Applied essential addon: ${title}`);
}

export const addonPhase: InitPhase = {
  name: 'addon',
  phases: [
    {
      name: 'coredns',
      *run(context) {
        const { call, cluster } = context;
        if (cluster.dns.disabled) return;
        const mayBeInstalled =
          call.words.args.includes('phase') &&
          !call.isDryRun &&
          !call.boolFlag('print-manifest') &&
          hasCorrection(call.process.machine, 'phaseKeepsCorefile');
        const objects = mayBeInstalled
          ? yield* withKeptSettings(call, yield* ensureAdminClient(context), dnsObjects(cluster))
          : dnsObjects(cluster);
        yield* applyAddon(context, 'CoreDNS', objects);
      },
    },
    {
      name: 'kube-proxy',
      *run(context) {
        const { cluster, machine } = context;
        if (cluster.proxy.disabled) return;
        yield* applyAddon(
          context,
          'kube-proxy',
          proxyObjects(cluster, serverUrlOf(cluster, machine)),
        );
      },
    },
  ],
};
