/**
 * `minikube addons`: copies an add-on's manifest to the node and applies it there. Follows pkg/addons.
 *
 * Simplified (minikube): The add-ons are dashboard, default-storageclass, ingress, metrics-server and
 * storage-provisioner. The others are listed, but cannot be enabled.
 */
import { dashboardManifest } from '../../addons/dashboard/manifest.ts';
import { minikubeIngressManifest } from '../../addons/ingress-nginx/manifest.ts';
import { metricsServerManifest } from '../../addons/metrics-server/manifest.ts';
import {
  defaultClassManifest,
  storageProvisionerManifest,
} from '../../addons/storage-provisioner/manifest.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { MinikubeCall } from './call.ts';
import { profileName } from './constants.ts';
import { describeFailure, power, runOnNode } from './driver.ts';
import {
  type AddonStates,
  readProfile,
  readWorkers,
  requireProfile,
  writeProfile,
} from './profile.ts';
import { formatTable } from './table.ts';
import { minikubeStorage } from '../../addons/storage-provisioner/variants.ts';

interface SimulatedAddon {
  readonly manifest: (hasWorkers: boolean) => string;
  /** A command on the node that waits until the add-on works. */
  readonly verify?: string;
  /** Printed after the add-on is installed. */
  readonly tip?: string;
}

const simulated: Readonly<Record<string, SimulatedAddon>> = {
  'storage-provisioner': { manifest: () => storageProvisionerManifest(minikubeStorage) },
  'default-storageclass': { manifest: () => defaultClassManifest(minikubeStorage) },
  'metrics-server': { manifest: () => metricsServerManifest },
  dashboard: {
    manifest: () => dashboardManifest('minikube'),
    tip: 'Some dashboard features require the metrics-server addon. To enable all features please run:\n\n\tminikube addons enable metrics-server\n',
  },
  ingress: {
    manifest: minikubeIngressManifest,
    verify:
      'kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller --timeout=6m',
  },
};

export const defaultAddons: AddonStates = {
  'storage-provisioner': true,
  'default-storageclass': true,
};

/** Returns the maintainer of each of minikube's add-ons, sorted by name. `|` is a line break in the table. */
function maintainers(): ReadonlyMap<string, string> {
  const list = `ambassador (Ambassador);amd-gpu-device-plugin (AMD);auto-pause minikube;cloud-spanner Google
csi-hostpath-driver Kubernetes;dashboard Kubernetes;default-storageclass Kubernetes;efk (Elastic)
freshpod Google;gcp-auth Google;gvisor minikube;headlamp (kinvolk.io);inaccel (InAccel|[info@inaccel.com])
ingress Kubernetes;ingress-dns minikube;inspektor-gadget 3rd party|(inspektor-gadget.io);istio (Istio)
istio-provisioner (Istio);kong (Kong HQ);kubeflow 3rd party;kubevirt (KubeVirt);logviewer (unknown)
metallb (MetalLB);metrics-server Kubernetes;nvidia-device-plugin (NVIDIA);nvidia-driver-installer (NVIDIA)
nvidia-gpu-device-plugin (NVIDIA);olm (Operator Framework);pod-security-policy (unknown)
portainer (Portainer.io);registry minikube;registry-aliases (unknown);registry-creds (UPMC Enterprises)
storage-provisioner minikube;storage-provisioner-gluster (Gluster);storage-provisioner-rancher (Rancher)
volcano third-party (volcano);volumesnapshots Kubernetes;yakd (marcnuri.com)`;
  return new Map(
    list.split(/[;\n]/).map((entry) => {
      const [name = '', maintainer = ''] = entry.split(/ (.*)/);
      return [name, maintainer.replace(/^\(/, '3rd party (').replace('|', '\n')];
    }),
  );
}

/** Ends the command unless an add-on exists and is simulated. */
export function checkAddon(call: MinikubeCall, name: string): void {
  if (!maintainers().has(name))
    throw call.exit(
      'MK_ADDON_ENABLE',
      `enable failed: run callbacks: ${name} is not a valid addon`,
    );
  if (!Object.hasOwn(simulated, name))
    throw call.notSimulated(
      `the addon ${name}`,
      `These are: ${Object.keys(simulated).toSorted().join(', ')}.`,
    );
}

/** Applies an add-on's manifest on the node. Returns an error message if that fails. */
function* install(call: MinikubeCall, name: string): Coroutine<string | undefined> {
  const { manifest, verify, tip } = simulated[name] as SimulatedAddon;
  const input = manifest(readWorkers(call).length > 0);
  for (const image of new Set(input.match(/(?<= image: )\S+/g)))
    call.say('subStep', `Using image ${image}`);
  const path = `/etc/kubernetes/addons/${name}.yaml`;
  const apply = `kubectl apply -f ${path}`;
  const script = `mkdir -p /etc/kubernetes/addons; cat > ${path}; ${apply}`;
  const applied = yield* runOnNode(call, script, { input });
  if (applied.code !== 0) return describeFailure(apply, applied);
  if (tip !== undefined) call.say('tip', tip);
  if (verify === undefined) return undefined;
  call.say('healthCheck', `Verifying ${name} addon...`);
  const verified = yield* runOnNode(call, verify);
  return verified.code === 0 ? undefined : describeFailure(verify, verified);
}

/** Deletes the objects of the add-ons that are installed on the node. */
function* uninstall(call: MinikubeCall, names: readonly string[]): Coroutine<string | undefined> {
  const remove = 'kubectl delete --ignore-not-found -f $name.yaml';
  const result = yield* runOnNode(
    call,
    `mkdir -p /etc/kubernetes/addons; cd /etc/kubernetes/addons; for name in ${names.join(' ')}; do ` +
      `if [ -e $name.yaml ]; then ${remove}; rm $name.yaml; fi; done`,
  );
  return result.code === 0 ? undefined : describeFailure(remove, result);
}

/** Makes the cluster's add-ons match the profile. `minikube start` calls it. */
export function* applyAddons(call: MinikubeCall, states: AddonStates): Coroutine {
  const names = Object.keys(simulated);
  const disabled = names.filter((name) => states[name] === false);
  if (disabled.length > 0) yield* uninstall(call, disabled);
  const enabled: string[] = [];
  for (const name of names.filter((one) => states[one] === true)) {
    const error = yield* install(call, name);
    if (error === undefined) enabled.push(name);
    else call.warn(`Enabling '${name}' returned an error: ${error}`);
  }
  call.say('addonEnable', `Enabled addons: ${enabled.join(', ')}`);
}

function addonName(call: MinikubeCall, verb: string): string {
  const [name, ...rest] = call.operands;
  if (name !== undefined && rest.length === 0) return name;
  throw call.exit('MK_USAGE', `usage: minikube addons ${verb} ADDON_NAME`);
}

/** If the machine is stopped, only the profile changes, and the next start installs the add-on. */
export function* enableAddon(call: MinikubeCall): Coroutine<number> {
  const name = addonName(call, 'enable');
  checkAddon(call, name);
  requireProfile(call);
  call.say(
    'tip',
    `${name} is an addon maintained by ${maintainers().get(name)}. For any concerns contact minikube on GitHub.\n` +
      'You can view the list of minikube maintainers at: https://github.com/kubernetes/minikube/blob/master/OWNERS',
  );
  yield* ensureAddon(call, name);
  call.say('addonEnable', `The '${name}' addon is enabled`);
  return 0;
}

/** Installs an add-on if the machine is running, and enables it in the profile. */
export function* ensureAddon(call: MinikubeCall, name: string): Coroutine {
  const states = requireProfile(call);
  const error = (yield* power(call, 'status')) ? yield* install(call, name) : undefined;
  if (error !== undefined)
    throw call.exit('MK_ADDON_ENABLE', `enable failed: run callbacks: ${error}`);
  writeProfile(call, { ...(readProfile(call) ?? states), [name]: true });
}

export function* disableAddon(call: MinikubeCall): Coroutine<number> {
  const name = addonName(call, 'disable');
  const states = requireProfile(call);
  if (!maintainers().has(name))
    throw call.exit('SVC_ADDON_UNSUPPORTED', `"'${name}' is not a valid minikube addon`);
  const error = (yield* power(call, 'status')) ? yield* uninstall(call, [name]) : undefined;
  if (error !== undefined) throw call.exit('MK_ADDON_DISABLE', `disable failed: ${error}`);
  writeProfile(call, { ...(readProfile(call) ?? states), [name]: false });
  // The unmatched quote is minikube's.
  call.say('addonDisable', `"The '${name}' addon is disabled`);
  return 0;
}

export function* listAddons(call: MinikubeCall): Coroutine<number> {
  const states = readProfile(call);
  const all = [...maintainers()];
  const statusOf = (name: string) => (states?.[name] === true ? 'enabled' : 'disabled');
  if (call.value('output') === 'json') {
    const entries = all.map(([name]) => [
      name,
      states === undefined ? {} : { Profile: profileName, Status: statusOf(name) },
    ]);
    call.process.print(JSON.stringify(Object.fromEntries(entries)));
  } else if (states === undefined) {
    call.process.print(formatTable(['ADDON NAME', 'MAINTAINER'], all));
  } else {
    const rows = all.map(([name, maintainer]) => [
      name,
      profileName,
      statusOf(name).replace(/^enabled/, 'enabled ✅  '),
      maintainer,
    ]);
    call.process.print(formatTable(['ADDON NAME', 'PROFILE', 'STATUS', 'MAINTAINER'], rows));
  }
  return 0;
}
