/**
 * `kubeadm upgrade apply` on the first control plane, and `upgrade node` on all other machines.
 * Follows cmd/kubeadm/app/cmd/upgrade.
 */
import {
  type ClientConfig,
  type Reason,
  credentialPaths,
  releaseOf,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { formatGoDuration } from '../../../lib/go/duration.ts';
import { unifiedDiff } from '../../../lib/diff/unified-diff.ts';
import { type ClusterConfiguration, serverUrlOf } from '../configuration.ts';
import { tokenRbacObjects } from '../phases/bootstrap-token.ts';
import { uploadedConfig } from '../phases/upload-config.ts';
import { containerdSocket, criSocketMark, kubeletPaths } from '../phases/kubelet-start.ts';
import { dnsObjects } from '../phases/dns.ts';
import { proxyObjects } from '../phases/proxy.ts';
import { loadAdminKubeconfig, type KubeadmCall, loadKubeconfig, KubeadmError } from './call.ts';
import { readOptionsFile } from './configuration-file.ts';
import { createAll, patchNode } from './create.ts';
import { isKubeletConfigObject, tokenLines } from './init-objects.ts';
import { applyPatches, patchedAddonObject } from './patches.ts';
import { runChecks, pullControlPlane, upgradeChecks } from './preflight.ts';
import {
  fetchClusterConfiguration,
  fetchKubeletConfiguration,
  printReadingConfig,
} from './stored-configuration.ts';
import { enforcePolicy, instancesOf, printConfigIfAsked, checkUpgradable } from './upgrade-plan.ts';
import {
  controlPlaneMachineOf,
  manifestPath,
  newManifests,
  upgradeStaticPods,
  nodeOf,
} from './upgrade-static-pods.ts';
import { resolveVersion } from './version.ts';
import { type Phase, runCommand } from './workflow.ts';
import {
  printWriting,
  removeKubeletFlag,
  withInstanceConfig,
  writeInstanceConfig,
} from './kubelet-files.ts';
import { hasCorrection } from '../../../lib/corrections.ts';
import { checkHealth } from './upgrade-health.ts';
import { printUnknownGates } from './validation.ts';
import { patchAddon } from './earlier-addon-upgrade.ts';
import { withKeptSettings } from './kept-addon-settings.ts';

interface UpgradeContext {
  readonly call: KubeadmCall;
  /** The client configuration. A worker has only the kubelet's. */
  readonly config: ClientConfig;
  /** The configuration, with the target release. */
  readonly cluster: ClusterConfiguration;
  /** The current release. */
  readonly from: string;
  readonly isControlPlane: boolean;
}

const because: Reason = ['kubeadm upgrade'];
const notHere = 'Not a control plane node.';

function* applyPreflight({ call, cluster, from }: UpgradeContext): Coroutine {
  call.println('[upgrade/preflight] Running preflight checks');
  if (upgradeChecks(call).length > 0) runChecks(call, upgradeChecks(call));
  yield* checkHealth(call, cluster);
  printUnknownGates(call, 'upgrade/preflight', cluster);
  call.println(
    `[upgrade/preflight] You have chosen to upgrade the cluster version to "${cluster.kubernetesVersion}"`,
  );
  call.println(`[upgrade/versions] Cluster version: ${from}`);
  call.println(`[upgrade/versions] kubeadm version: ${releaseOf(call.process)}`);
  yield* enforcePolicy(call, from, cluster.kubernetesVersion);
  if (!call.skipsConfirmation && !(yield* call.confirm('upgrade'))) {
    throw new KubeadmError("won't proceed; the user didn't answer (Y|y) in order to continue");
  }
  yield* pullControlPlane(call, cluster, 'upgrade/preflight');
}

function* nodePreflight({ call, cluster, isControlPlane }: UpgradeContext): Coroutine {
  call.println('[upgrade/preflight] Running pre-flight checks');
  runChecks(call, upgradeChecks(call));
  if (isControlPlane) yield* pullControlPlane(call, cluster, 'upgrade/preflight');
  else call.println(`[upgrade/preflight] Skipping prepull. ${notHere}`);
}

function* controlPlane(context: UpgradeContext): Coroutine {
  const { call, cluster, isControlPlane } = context;
  const print = (line: string) => call.println(`[upgrade/control-plane] ${line}`);
  if (!isControlPlane) return print(`Skipping phase. ${notHere}`);
  const to = `to version "${cluster.kubernetesVersion}"`;
  const timeout = formatGoDuration(call.timeoutMs('upgradeManifests'));
  const what = call.words.args[1] === 'apply' ? `${to} (timeout: ${timeout})` : `instance ${to}`;
  print(`Upgrading your static Pod-hosted control plane ${what}...`);
  yield* upgradeStaticPods(context);
  print('The control plane instance for this node was successfully upgraded!');
}

/**
 * Uploads only kubeadm's configuration. The kubelets' has the same format, and keeps users' edits.
 */
function* uploadConfig({ call, config, cluster }: UpgradeContext): Coroutine {
  call.println(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace',
  );
  yield* createAll(
    call,
    config,
    uploadedConfig(cluster).filter((one) => !isKubeletConfigObject(one)),
    because,
  );
  call.println(
    '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
  );
}

/** The real kubeadm had the typo `upgrad` too. */
const kubeconfig = ({ call, isControlPlane }: UpgradeContext): void =>
  call.println(
    isControlPlane
      ? `[${call.has('kubeadmRewordedMessages') ? 'upgrade' : 'upgrad'}/kubeconfig] The kubeconfig files for this node were successfully upgraded!`
      : `[upgrade/kubeconfig] Skipping phase. ${notHere}`,
  );

/** Moves the CRI socket from the kubelet's flag and the Node's annotation to instance-config.yaml. */
function* moveCriSocket({ call, config }: UpgradeContext): Coroutine {
  if (!call.has('kubeletInstanceConfig') || call.read(kubeletPaths.instance) !== undefined) return;
  writeInstanceConfig(
    call,
    removeKubeletFlag(call, 'container-runtime-endpoint') ?? containerdSocket,
  );
  yield* patchNode(call, config, { node: nodeOf(call), patch: () => criSocketMark(null), because });
}

function removePauseFlag({ call }: UpgradeContext): void {
  const backup = `${call.temporaryFolder('kubelet-env')}/kubeadm-flags.env`;
  call.println(`[upgrade] Backing up kubelet env file to ${backup}`);
  call.write(backup, call.read(kubeletPaths.flags) ?? '');
  removeKubeletFlag(call, 'pod-infra-container-image');
}

function* kubeletConfig(context: UpgradeContext): Coroutine {
  const { call, config } = context;
  const path = kubeletPaths.config;
  const folder = call.temporaryFolder('kubelet-config');
  const advice = 'To override it set the environment variable KUBEADM_UPGRADE_DRYRUN_DIR';
  call.warn(
    'postupgrade.go:117',
    `Using temporary directory ${folder} for kubelet config. ${advice}`,
  );
  call.println(`[upgrade] Backing up kubelet config file to ${folder}/config.yaml`);
  call.write(`${folder}/config.yaml`, call.read(path) ?? '');
  yield* moveCriSocket(context);
  const merged = withInstanceConfig(call, yield* fetchKubeletConfiguration(call, config));
  call.write(path, applyPatches(call, 'kubeletconfiguration', merged), 0o644);
  printWriting(call, 'config');
  call.println(
    '[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!',
  );
}

function* bootstrapToken({ call, config }: UpgradeContext): Coroutine {
  call.println('[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules');
  yield* createAll(call, config, tokenRbacObjects(call.release), because);
  for (const line of tokenLines(call).slice(1, -1)) call.println(`[bootstrap-token] ${line}`);
}

/** Writes all objects of an add-on anew, also deleted ones. Returns false if it is disabled. */
function* replaceAddon(
  { call, config, cluster }: UpgradeContext,
  name: string,
): Coroutine<boolean> {
  if (!hasCorrection(call.process.machine, 'upgradeReplacesAddons'))
    return yield* patchAddon(call, config, cluster, name);
  if ((name === 'coredns' ? cluster.dns : cluster.proxy).disabled) return false;
  const fresh =
    name === 'coredns'
      ? dnsObjects(cluster)
      : proxyObjects(cluster, serverUrlOf(cluster, controlPlaneMachineOf(call)));
  const kept = yield* withKeptSettings(call, config, fresh);
  const patched = kept.map((object) => patchedAddonObject(call, object) ?? object);
  yield* createAll(call, config, patched, because);
  return true;
}

/** Returns the phase for an add-on, which is upgraded after the last control plane. */
const addon = (name: 'coredns' | 'kube-proxy', title: string): Phase<UpgradeContext> => ({
  name,
  *run(context) {
    const { call, cluster, isControlPlane } = context;
    const skip = (what: string) => call.println(`[upgrade/addon] Skipping ${what}`);
    if (!isControlPlane) return skip(`the addon/${name} phase. ${notHere}`);
    const behind = (yield* instancesOf(call, 'component=kube-apiserver'))
      .filter(({ tag }) => tag !== cluster.kubernetesVersion)
      .map(({ node }) => node);
    if (behind.length > 0 && !call.isDryRun) {
      return skip(
        `upgrade of addons because control plane instances [${behind.join(' ')}] have not been upgraded`,
      );
    }
    if (!(yield* replaceAddon(context, name)))
      return skip(`the addon/${name} phase. The addon is disabled.`);
    call.println(`[addons] Applied essential addon: ${title}`);
  },
});

const phasesOf = (call: KubeadmCall, isFirst: boolean): readonly Phase<UpgradeContext>[] => [
  { name: 'preflight', run: isFirst ? applyPreflight : nodePreflight },
  { name: 'control-plane', run: controlPlane },
  ...(isFirst ? [{ name: 'upload-config', run: uploadConfig }] : []),
  { name: 'kubeconfig', run: kubeconfig },
  { name: 'kubelet-config', run: kubeletConfig },
  ...(isFirst ? [{ name: 'bootstrap-token', run: bootstrapToken }] : []),
  {
    name: 'addon',
    phases: [addon('coredns', 'CoreDNS'), addon('kube-proxy', 'kube-proxy')],
  },
  ...(call.has('kubeletDropsPauseFlag') && !call.has('kubeadmKeepsPauseFlag')
    ? [{ name: 'post-upgrade', run: removePauseFlag }]
    : []),
];

function* contextOf(
  call: KubeadmCall,
  tag: string,
  version: string | undefined,
): Coroutine<UpgradeContext> {
  const isControlPlane =
    call.words.args[1] !== 'node' || call.read(manifestPath('kube-apiserver')) !== undefined;
  const config = isControlPlane
    ? loadAdminKubeconfig(call)
    : loadKubeconfig(call, credentialPaths.kubeconfig);
  printReadingConfig(call, tag);
  const stored = yield* fetchClusterConfiguration(call, config);
  const from = stored.kubernetesVersion;
  checkUpgradable(
    call,
    from,
    call.words.args[1] === 'node'
      ? 'unable to fetch the kubeadm-config ConfigMap'
      : '[upgrade] FATAL',
  );
  const cluster = { ...stored, kubernetesVersion: resolveVersion(call, version ?? from) };
  printConfigIfAsked(call, cluster);
  return { call, config, cluster, from, isControlPlane };
}

export function* upgradeApply(call: KubeadmCall): Coroutine {
  readOptionsFile(call);
  const [, , version = call.stringFlag('kubernetes-version')] = call.words.args;
  if (version === undefined)
    throw new KubeadmError('missing one or more required arguments. Required arguments: [version]');
  const context = yield* contextOf(
    call,
    'upgrade',
    version === 'phase' ? call.stringFlag('kubernetes-version') : version,
  );
  if (!(yield* runCommand(phasesOf(call, true), context))) return;
  if (call.isDryRun) return call.println('[upgrade/successful] Finished dryrunning successfully!');
  call.println(`
[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${context.cluster.kubernetesVersion}".

[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.`);
}

export function* upgradeNode(call: KubeadmCall): Coroutine {
  readOptionsFile(call);
  yield* runCommand(phasesOf(call, false), yield* contextOf(call, 'upgrade', undefined));
}

export function* upgradeDiff(call: KubeadmCall): Coroutine {
  readOptionsFile(call);
  const around = Math.max(0, Number(call.stringFlag('context-lines') ?? 3));
  for (const [name, text] of newManifests(
    yield* contextOf(
      call,
      'upgrade/diff',
      call.words.args[2] ?? call.stringFlag('kubernetes-version'),
    ),
  )) {
    const path = manifestPath(name);
    const old = call.read(path) ?? '';
    if (old !== text)
      call.process.print(`--- ${path}\n+++ new manifest\n${unifiedDiff(old, text, around)}`);
  }
}
