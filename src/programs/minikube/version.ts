/**
 * `--kubernetes-version`: the release of minikube's cluster.
 *
 * Simplified (minikube): minikube upgrades an existing cluster with `kubeadm upgrade`, one minor
 * release after the other.
 */
import { executable, parentOf } from '../../host/index.ts';
import {
  minors,
  releases,
  minorOf,
  newestOf,
  findRelease,
  missingReleaseNote,
} from '../../lib/kubernetes/releases.ts';
import { releaseOf } from '../../k8s/client/release.ts';
import { type MinikubeCall, MinikubeExitError } from './call.ts';
import { clusterRelease, minikubeHome, readProfile } from './profile.ts';

/** Returns the release that `start` must run. Ends the command if it is unknown or a downgrade. */
export function wantedRelease(call: MinikubeCall): string {
  const current = clusterRelease(call);
  const asked = call.value('kubernetes-version') || current;
  const version = /^(stable|latest|newest)$/i.test(asked) ? releaseOf(call.process) : asked;
  if (!/^v?\d+\.\d+/.test(version))
    throw call.exit('MK_USAGE', `Unable to parse "${asked}": No Major.Minor.Patch elements found`);
  const release = findRelease(version);
  if (release === undefined) {
    call.process.printError(missingReleaseNote(version));
    throw new MinikubeExitError(1);
  }
  if (readProfile(call) === undefined || releases.indexOf(release) >= releases.indexOf(current))
    return release;
  throw call.exit(
    'K8S_DOWNGRADE_UNSUPPORTED',
    `Unable to safely downgrade existing Kubernetes ${current} cluster to ${release}`,
    `Run "minikube delete" first, or keep the cluster with --kubernetes-version=${current}.`,
  );
}

/** Returns the releases that an upgrade passes through, ending with its target. */
export function upgradeSteps(from: string, to: string): readonly string[] {
  const between = minors.slice(minors.indexOf(minorOf(from)) + 1, minors.indexOf(minorOf(to)));
  return from === to ? [] : [...between.map(newestOf), to];
}

/** Returns a script that installs a release's programs on the node. */
export const installScript = (release: string): string =>
  `for name in kubeadm kubectl kubelet; do curl -fsSLo /usr/bin/$name https://dl.k8s.io/release/${release}/bin/linux/amd64/$name; done`;

/** Returns the path of a kubectl with the cluster's release, and downloads it if necessary. */
export function matchingKubectl(call: MinikubeCall): string {
  const release = clusterRelease(call);
  if (release === releaseOf(call.process)) return '/usr/bin/kubectl';
  const path = `${minikubeHome(call)}/cache/linux/amd64/${release}/kubectl`;
  call.process.files.makeDirectory(parentOf(path));
  call.process.files.write(path, executable('kubectl', release), 0o755);
  return path;
}
