/**
 * `kubeadm upgrade apply` on the first control plane, `upgrade node` on all other machines. Simplified:
 * the releases are 1.33.0 and 1.33.1; `diff` always shows three lines around a change.
 * Follows cmd/kubeadm/app/cmd/upgrade.
 */
import {
  type ClientConfig,
  type Reason,
  credentialPaths,
  isOk,
  releaseOf,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { unifiedDiff } from '../../../lib/unified-diff.ts';
import { type ClusterConfiguration, imagesOf } from '../configuration.ts';
import { tokenRights } from '../phases/bootstrap-token.ts';
import { uploadedConfig } from '../phases/upload-config.ts';
import { adminOf, ask, type Call, configOf, messageOf, Refusal } from './call.ts';
import { readOptionsFile } from './configuration-file.ts';
import { createAll } from './create.ts';
import { isOfKubelet, tokenLines } from './init-objects.ts';
import { patched } from './patches.ts';
import { lookAt, pullControlPlane } from './preflight.ts';
import { clusterInApi, kubeletInApi, sayReading } from './stored-configuration.ts';
import { checkHealth, enforcePolicy, instancesOf, printUsed } from './upgrade-plan.ts';
import { manifestPath, newManifests, upgradeStaticPods } from './upgrade-static-pods.ts';
import { resolveVersion } from './version.ts';
import { type Phase, runCommand } from './workflow.ts';

interface UpgradeContext {
  readonly call: Call;
  /** As whom it asks: a worker has only its kubelet's file. */
  readonly config: ClientConfig;
  /** With the release that it shall have. */
  readonly cluster: ClusterConfiguration;
  /** The release that it has. */
  readonly from: string;
  readonly isControlPlane: boolean;
}

const because: Reason = ['kubeadm upgrade'];
const notHere = 'Not a control plane node.';

function* applyPreflight({ call, cluster, from }: UpgradeContext): Coroutine {
  call.say('[upgrade/preflight] Running preflight checks');
  yield* checkHealth(call);
  call.say(
    `[upgrade/preflight] You have chosen to upgrade the cluster version to "${cluster.kubernetesVersion}"`,
  );
  call.say(`[upgrade/versions] Cluster version: ${from}`);
  call.say(`[upgrade/versions] kubeadm version: ${releaseOf(call.process)}`);
  enforcePolicy(call, from, cluster.kubernetesVersion);
  if (!call.isSure && !(yield* call.confirm('upgrade'))) {
    throw new Refusal("won't proceed; the user didn't answer (Y|y) in order to continue");
  }
  yield* pullControlPlane(call, cluster, 'upgrade/preflight');
}

function* nodePreflight({ call, cluster, isControlPlane }: UpgradeContext): Coroutine {
  call.say('[upgrade/preflight] Running pre-flight checks');
  lookAt(call, []);
  if (isControlPlane) yield* pullControlPlane(call, cluster, 'upgrade/preflight');
  else call.say(`[upgrade/preflight] Skipping prepull. ${notHere}`);
}

function* controlPlane(context: UpgradeContext): Coroutine {
  const { call, cluster, isControlPlane } = context;
  const say = (line: string) => call.say(`[upgrade/control-plane] ${line}`);
  if (!isControlPlane) return say(`Skipping phase. ${notHere}`);
  const to = `to version "${cluster.kubernetesVersion}"`;
  const what = call.words.args[1] === 'apply' ? `${to} (timeout: 5m0s)` : `instance ${to}`;
  say(`Upgrading your static Pod-hosted control plane ${what}...`);
  yield* upgradeStaticPods(context);
  say('The control plane instance for this node was successfully upgraded!');
}

/** The kubelets' configuration has the same form in both releases, and stays as people have edited it. */
function* uploadConfig({ call, config, cluster }: UpgradeContext): Coroutine {
  call.say(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace',
  );
  yield* createAll(
    call,
    config,
    uploadedConfig(cluster).filter((one) => !isOfKubelet(one)),
    because,
  );
  call.say(
    '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
  );
}

/** `upgrad` is what the real one prints. */
const kubeconfig = ({ call, isControlPlane }: UpgradeContext): void =>
  call.say(
    isControlPlane
      ? '[upgrad/kubeconfig] The kubeconfig files for this node were successfully upgraded!'
      : `[upgrade/kubeconfig] Skipping phase. ${notHere}`,
  );

function* kubeletConfig({ call, config }: UpgradeContext): Coroutine {
  const path = '/var/lib/kubelet/config.yaml';
  const folder = call.temporaryFolder('kubelet-config');
  const advice = 'To override it set the environment variable KUBEADM_UPGRADE_DRYRUN_DIR';
  call.warn(
    'postupgrade.go:117',
    `Using temporary directory ${folder} for kubelet config. ${advice}`,
  );
  call.say(`[upgrade] Backing up kubelet config file to ${folder}/config.yaml`);
  call.write(`${folder}/config.yaml`, call.read(path) ?? '');
  call.write(path, patched(call, 'kubeletconfiguration', yield* kubeletInApi(call, config)), 0o644);
  call.say(`[kubelet-start] Writing kubelet configuration to file "${path}"`);
  call.say(
    '[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!',
  );
}

function* bootstrapToken({ call, config }: UpgradeContext): Coroutine {
  call.say('[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules');
  yield* createAll(call, config, tokenRights, because);
  for (const line of tokenLines.slice(1, -1)) call.say(`[bootstrap-token] ${line}`);
}

/** Add-ons follow when the last control plane has its new release. */
const addon = (
  name: 'coredns' | 'kube-proxy',
  resource: string,
  title: string,
): Phase<UpgradeContext> => ({
  name,
  *run({ call, config, cluster, isControlPlane }) {
    const skip = (what: string) => call.say(`[upgrade/addon] Skipping ${what}`);
    if (!isControlPlane) return skip(`the addon/${name} phase. ${notHere}`);
    const behind = (yield* instancesOf(call, 'component=kube-apiserver'))
      .filter(({ tag }) => tag !== cluster.kubernetesVersion)
      .map(({ node }) => node);
    if (behind.length > 0 && !call.isDryRun) {
      return skip(
        `upgrade of addons because control plane instances [${behind.join(' ')}] have not been upgraded`,
      );
    }
    const response = yield* ask(call, config, {
      method: 'PATCH',
      path: `/apis/apps/v1/namespaces/kube-system/${resource}/${name}`,
      headers: { 'content-type': 'application/strategic-merge-patch+json' },
      body: {
        spec: { template: { spec: { containers: [{ name, image: imagesOf(cluster)[name] }] } } },
      },
      because,
    });
    if (response.status === 404) return skip(`the addon/${name} phase. The addon is disabled.`);
    if (!isOk(response)) throw new Refusal(messageOf(response));
    call.say(`[addons] Applied essential addon: ${title}`);
  },
});

const phasesOf = (isFirst: boolean): readonly Phase<UpgradeContext>[] => [
  { name: 'preflight', run: isFirst ? applyPreflight : nodePreflight },
  { name: 'control-plane', run: controlPlane },
  ...(isFirst ? [{ name: 'upload-config', run: uploadConfig }] : []),
  { name: 'kubeconfig', run: kubeconfig },
  { name: 'kubelet-config', run: kubeletConfig },
  ...(isFirst ? [{ name: 'bootstrap-token', run: bootstrapToken }] : []),
  {
    name: 'addon',
    phases: [
      addon('coredns', 'deployments', 'CoreDNS'),
      addon('kube-proxy', 'daemonsets', 'kube-proxy'),
    ],
  },
];

function* contextOf(
  call: Call,
  tag: string,
  version: string | undefined,
): Coroutine<UpgradeContext> {
  const isControlPlane =
    call.words.args[1] !== 'node' || call.read(manifestPath('kube-apiserver')) !== undefined;
  const config = isControlPlane ? adminOf(call) : configOf(call, credentialPaths.kubeconfig);
  sayReading(call, tag);
  const stored = yield* clusterInApi(call, config);
  const from = stored.kubernetesVersion;
  const cluster = { ...stored, kubernetesVersion: resolveVersion(call, version ?? from) };
  printUsed(call, cluster);
  return { call, config, cluster, from, isControlPlane };
}

export function* upgradeApply(call: Call): Coroutine {
  readOptionsFile(call);
  const [, , version = call.text('kubernetes-version')] = call.words.args;
  if (version === undefined)
    throw new Refusal('missing one or more required arguments. Required arguments: [version]');
  const context = yield* contextOf(
    call,
    'upgrade',
    version === 'phase' ? call.text('kubernetes-version') : version,
  );
  if (!(yield* runCommand(phasesOf(true), context))) return;
  if (call.isDryRun) return call.say('[upgrade/successful] Finished dryrunning successfully!');
  call.say(`
[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${context.cluster.kubernetesVersion}".

[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.`);
}

export function* upgradeNode(call: Call): Coroutine {
  readOptionsFile(call);
  yield* runCommand(phasesOf(false), yield* contextOf(call, 'upgrade', undefined));
}

export function* upgradeDiff(call: Call): Coroutine {
  readOptionsFile(call);
  for (const [name, text] of newManifests(
    yield* contextOf(call, 'upgrade/diff', call.words.args[2] ?? call.text('kubernetes-version')),
  )) {
    const path = manifestPath(name);
    const old = call.read(path) ?? '';
    if (old !== text)
      call.process.print(`--- ${path}\n+++ new manifest\n${unifiedDiff(old, text)}`);
  }
}
