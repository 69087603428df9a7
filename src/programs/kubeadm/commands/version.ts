/**
 * kubeadm's own version, and resolving a cluster's version. Follows
 * cmd/kubeadm/app/util/version.go.
 */
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import { klog, releaseOf } from '../../../k8s/client/index.ts';
import {
  minorNumberOf,
  minorOf,
  newestOf,
  findRelease,
  missingReleaseNote,
  stableReleaseIn,
} from '../../../lib/kubernetes/releases.ts';
import { buildInfo } from '../../../lib/kubernetes/builds.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';

/** Returns the release that dl.k8s.io has for a label, but none of a later minor than kubeadm's. */
function publishedVersion({ process, release }: KubeadmCall, label: string): string {
  const [minor] = /1\.\d+$/.exec(label) ?? [];
  if (minor !== undefined) return findRelease(minor) ?? `v${minor}.0`;
  const stable = stableReleaseIn(process.machine.kubernetesRelease);
  if (minorNumberOf(stable) > minorNumberOf(release)) {
    const fallback = `falling back to: stable-${minorOf(release)}`;
    klog(process, 'I', 'version.go:260', `remote version is much newer: ${stable}; ${fallback}`);
  }
  return newestOf(minorOf(release));
}

/** Returns the release of a label such as `stable-1`, or kubeadm's own without the internet. */
function fetchVersion(call: KubeadmCall, label: string): string {
  const { process } = call;
  if (process.machine.reach('dl.k8s.io').problem === undefined)
    return publishedVersion(call, label);
  const url = `"https://dl.k8s.io/release/${label}.txt"`;
  const why = `unable to get URL ${url}: Get ${url}: context deadline exceeded (Client.Timeout exceeded while awaiting headers)`;
  klog(
    process,
    'W',
    'version.go:109',
    `could not fetch a Kubernetes version from the internet: ${why}`,
  );
  klog(
    process,
    'W',
    'version.go:110',
    `falling back to the local client version: ${releaseOf(process)}`,
  );
  return releaseOf(process);
}

/** Converts a version or a label to a version that starts with `v`. Throws if it is too old. */
export function resolveVersion(call: KubeadmCall, requested = 'stable-1'): string {
  const version = /^(stable|latest)(-1(\.\d+)?)?$/.test(requested)
    ? fetchVersion(call, requested)
    : requested.replace(/^v?/, 'v');
  if (!/^v\d+\.\d+\.\d+$/.test(version)) {
    throw new KubeadmError(
      `version "${requested}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    );
  }
  checkSupported(call, version);
  call.failureNote = missingReleaseNote(version);
  return version;
}

/** Throws if a control plane is more than one minor release older than kubeadm. */
export function checkSupported({ release }: KubeadmCall, version: string): void {
  const oldest = minorNumberOf(release) - 1;
  if (minorNumberOf(version) >= oldest) return;
  throw new KubeadmError(
    `this version of kubeadm only supports deploying clusters with the control plane version >= 1.${oldest}.0. Current version: ${version}`,
  );
}

/** `kubeadm version`. */
export function printVersion(call: KubeadmCall): void {
  const all = { clientVersion: buildInfo('kubeadm', call.release) };
  const { major, minor, ...build } = all.clientVersion;
  const output = call.stringFlag('output');
  if (output === 'short') return call.println(build.gitVersion);
  if (output === 'json') return call.println(JSON.stringify(all, null, 2));
  if (output === 'yaml') return call.println(writeSortedYaml(all));
  if (output !== undefined) throw new KubeadmError(`invalid output format: ${output}`);
  const fields = Object.entries(build).map(
    ([name, value]) => `${name.charAt(0).toUpperCase()}${name.slice(1)}:"${value}"`,
  );
  call.println(
    `kubeadm version: &version.Info{Major:"${major}", Minor:"${minor}", EmulationMajor:"", EmulationMinor:"", ` +
      `MinCompatibilityMajor:"", MinCompatibilityMinor:"", ${fields.join(', ')}}`,
  );
}
