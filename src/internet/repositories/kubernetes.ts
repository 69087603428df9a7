/**
 * Kubernetes' packages at pkgs.k8s.io and its mirrors, and the frozen legacy repositories.
 *
 * Simplified (Packages): Installing kubeadm and the kubelet also installs cri-tools and conntrack,
 * which today's real packages leave out. The deb package of the oldest release starts the kubelet;
 * the real ones only enable it. After an upgrade to a later release you restart the kubelet yourself,
 * although a real Ubuntu's needrestart may do so.
 */
import { cniPackage } from '../../host/net/cni.ts';
import { executable } from '../../host/index.ts';
import type { SigningKey } from '../../shell/commands/packages/machine/keys.ts';
import { releases, componentsOf, minorOf, newestOf } from '../../lib/kubernetes/releases.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { kubeadmPackage, kubeletPackage } from './node-packages.ts';
import type { Package, Repository } from './package.ts';

/** Returns the packages of one release, given without its `v`. */
function releasePackages(release: string, ending: string, isRpm: boolean): readonly Package[] {
  const version = release + ending;
  const own = `v${release}`;
  const settings = isRpm ? '/etc/sysconfig/kubelet' : '/etc/default/kubelet';
  return [
    {
      name: 'kubeadm',
      version,
      size: isRpm ? [12_300, 72_800] : [12_700, 74_600],
      depends: ['cri-tools'],
      files: kubeadmPackage(own, settings),
    },
    {
      name: 'kubectl',
      version,
      size: isRpm ? [11_300, 58_700] : [11_700, 60_100],
      files: { '/usr/bin/kubectl': executable('kubectl', own) },
    },
    {
      name: 'kubelet',
      version,
      size: isRpm ? [15_400, 79_800] : [15_900, 81_700],
      depends: ['conntrack', 'kubernetes-cni'],
      files: { ...kubeletPackage(own, settings), '/etc/kubernetes/manifests/': '' },
      settings: [settings],
      units: ['kubelet'],
      ...(releaseHas(own, 'packageLeavesKubeletStopped') && { isOnlyEnabled: true }),
    },
  ];
}

/** Returns their dependencies, which have their own versions. */
function dependencyPackages(criTools: string, cni: string, isRpm: boolean): readonly Package[] {
  return [
    {
      name: 'cri-tools',
      version: criTools,
      size: isRpm ? [7_680, 39_500] : [17_300, 52_000],
      files: { '/usr/bin/crictl': executable('crictl', newestOf(minorOf(criTools))) },
    },
    {
      name: 'kubernetes-cni',
      version: cni,
      size: isRpm ? [8_190, 56_500] : [37_800, 81_500],
      files: cniPackage(),
    },
  ];
}

const absent = (one: Package): Package => ({ ...one, isAbsent: true });

/** Returns a minor release's repository. If it is not simulated, its packages have only names. */
export function kubernetesPackages(minor: string, isRpm: boolean): Repository {
  const ours = releases.filter((release) => release.startsWith(`v${minor}.`));
  const ending = isRpm ? '-150500.1.1' : '-1.1';
  const packages = [
    ...dependencyPackages(
      `${minor}.0${ending}`,
      `${componentsOf(minor).cniPlugins}${ending}`,
      isRpm,
    ),
    ...(ours.length === 0
      ? releasePackages(`${minor}.0`, ending, isRpm).map(absent)
      : ours.flatMap((release) => releasePackages(release.slice(1), ending, isRpm))),
  ];
  const key = {
    id: '234654DA9A296436',
    fingerprint: 'DE15B14486CD377B9E876E1A234654DA9A296436',
    user: 'isv:kubernetes OBS Project <isv:kubernetes@build.opensuse.org>',
    kind: 'rsa2048 2022-08-25 [SC]',
  };
  return { key, sizes: [1.2, 9.8], packages };
}

/**
 * Google's signing keys. Its Kubernetes repositories are gone, but other packages still use them.
 */
export const googleKey = (isRpm: boolean): SigningKey =>
  isRpm
    ? {
        id: 'F09C394C3E1BA8D5',
        fingerprint: '3749E1BA95A86CE054546ED2F09C394C3E1BA8D5',
        user: 'Google Cloud Packages RPM Signing Key <gc-team@google.com>',
        kind: 'rsa2048 2015-06-24 [SC]',
      }
    : {
        id: 'C0BA5CE6DC6315A3',
        fingerprint: '35BAA0B33E9EB396F59CA838C0BA5CE6DC6315A3',
        user: 'Artifact Registry Repository Signer <artifact-registry-repository-signer@google.com>',
        kind: 'rsa2048 2021-05-04 [SC]',
      };

/** A mirror of Google's repositories, which were frozen in September 2023. */
export function frozenPackages(isRpm: boolean): Repository {
  const ending = isRpm ? '-0' : '-00';
  const packages = [
    ...dependencyPackages(`1.26.0${ending}`, `1.2.0${ending}`, isRpm),
    ...releasePackages('1.28.2', ending, isRpm).map(absent),
  ];
  return { key: googleKey(isRpm), sizes: [9, 182], packages };
}
