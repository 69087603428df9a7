/**
 * kubeadm's own version, and resolving a cluster's version. Follows
 * cmd/kubeadm/app/util/version.go.
 */
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import { buildInfoOf, klog, releaseOf } from '../../../k8s/client/index.ts';
import { versions } from '../../../k8s/client/component-versions.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';

/** `v1.33.1` → 33. */
export const minorOf = (version: string): number => Number(version.split('.')[1]);

/** Returns the newest release from dl.k8s.io, or kubeadm's own if that is unreachable. */
function fetchLatestVersion({ process }: KubeadmCall, label: string): string {
  if (process.machine.reach('dl.k8s.io').problem === undefined) return versions.kubernetes;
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

/** `1.33.0` or `stable-1` → `v1.33.x`. */
export function resolveVersion(call: KubeadmCall, requested = 'stable-1'): string {
  if (/^(stable|latest)(-1(\.33)?)?$/.test(requested)) return fetchLatestVersion(call, requested);
  const version = `v${requested.replace(/^v/, '').replace(/^stable-(1\.\d+)$/, '$1.0')}`;
  if (!/^v\d+\.\d+\.\d+$/.test(version)) {
    throw new KubeadmError(
      `version "${requested}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    );
  }
  const oldest = minorOf(versions.kubernetes) - 1;
  if (minorOf(version) >= oldest) return version;
  throw new KubeadmError(
    `this version of kubeadm only supports deploying clusters with the control plane version >= 1.${oldest}.0. Current version: ${version}`,
  );
}

/** `kubeadm version`. */
export function printVersion(call: KubeadmCall): void {
  const build = buildInfoOf(call.process, {
    gitVersion: versions.kubernetes,
    gitCommit: '8adc0f041b8e7ad1d30e29cc59c6ae7a15e19828',
    gitTreeState: 'clean',
    buildDate: '2025-05-15T08:25:36Z',
    goVersion: 'go1.24.2',
    compiler: 'gc',
    platform: 'linux/amd64',
  });
  const all = { clientVersion: { major: '1', minor: '33', ...build } };
  const output = call.stringFlag('output');
  if (output === 'short') return call.println(build.gitVersion);
  if (output === 'json') return call.println(JSON.stringify(all, null, 2));
  if (output === 'yaml') return call.println(writeSortedYaml(all));
  if (output !== undefined) throw new KubeadmError(`invalid output format: ${output}`);
  const fields = Object.entries(build).map(
    ([name, value]) => `${name.charAt(0).toUpperCase()}${name.slice(1)}:"${value}"`,
  );
  call.println(
    'kubeadm version: &version.Info{Major:"1", Minor:"33", EmulationMajor:"", EmulationMinor:"", ' +
      `MinCompatibilityMajor:"", MinCompatibilityMinor:"", ${fields.join(', ')}}`,
  );
}
