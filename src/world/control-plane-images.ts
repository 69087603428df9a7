/** The images of Kubernetes' own components, whose programs are in k8s/. */
import type { Program } from '../host/index.ts';
import type { Image } from '../host/runtime/index.ts';
import { defineImage, type ImageDefinition } from '../images/define-image.ts';
import { coredns } from '../k8s/coredns/index.ts';
import { kubeControllerManager } from '../k8s/controllers/kube-controller-manager.ts';
import { cniPluginFiles, flanneld, installCniPlugin, installConf } from '../k8s/flannel/index.ts';
import { kubeProxy } from '../k8s/kube-proxy/index.ts';
import { kubeScheduler } from '../k8s/scheduler/kube-scheduler.ts';
import { versions } from '../k8s/flannel/versions.ts';
import { type Component, componentImage } from '../images/component-image.ts';
import { componentsOf } from '../lib/kubernetes/releases.ts';

const MB = 1_000_000;

/** Returns an image's tags and programs. The programs of a tag have its release of Kubernetes. */
function versioned(
  releases: readonly string[],
  programs: Component['programs'],
  tagOf = (release: string): string => release,
): Pick<Component, 'tags' | 'programs'> {
  const programsAt = (release: string): Component['programs'] =>
    Object.fromEntries(
      Object.entries(programs).map(([path, program]) => [path, { ...program, release }]),
    );
  const tags = releases.map(
    (release) => [tagOf(release), { programs: programsAt(release) }] as const,
  );
  return { tags: Object.fromEntries(tags), programs };
}

/** Returns the images of some releases. Each world passes its own etcd and API server. */
export function controlPlaneImages(
  releases: readonly string[],
  servers: { etcd: Program; apiserver: Program },
  etcdTools: readonly Program[],
): ImageDefinition[] {
  const released = (name: string, program: Program) => ({
    repository: `registry.k8s.io/${name}`,
    ...versioned(releases, { [`/usr/local/bin/${name}`]: program }),
  });
  const etcdPrograms = Object.fromEntries(
    [servers.etcd, ...etcdTools].map((tool) => [`/usr/local/bin/${tool.name}`, tool]),
  );
  const flannel = 'ghcr.io/flannel-io';
  return [
    componentImage({
      repository: 'registry.k8s.io/etcd',
      ...versioned(releases, etcdPrograms, (release) => componentsOf(release).etcd),
      sizeMegabytes: 58,
      cpuMillis: 22,
      memoryMegabytes: 62,
    }),
    componentImage({
      ...released('kube-apiserver', servers.apiserver),
      sizeMegabytes: 30,
      cpuMillis: 48,
      memoryMegabytes: 260,
    }),
    componentImage({
      ...released('kube-controller-manager', kubeControllerManager),
      sizeMegabytes: 27,
      cpuMillis: 16,
      memoryMegabytes: 58,
    }),
    componentImage({
      ...released('kube-scheduler', kubeScheduler),
      sizeMegabytes: 22,
      cpuMillis: 4,
      memoryMegabytes: 30,
    }),
    componentImage({
      ...released('kube-proxy', kubeProxy),
      sizeMegabytes: 32,
      cpuMillis: 1,
      memoryMegabytes: 20,
    }),
    componentImage({
      repository: 'registry.k8s.io/coredns/coredns',
      ...versioned(releases, { '/coredns': coredns }, (release) => componentsOf(release).coredns),
      entrypoint: ['/coredns'],
      sizeMegabytes: 21,
      cpuMillis: 2,
      memoryMegabytes: 16,
    }),
    defineImage({
      repository: `${flannel}/flannel`,
      tags: { [versions.flannel]: {} },
      // Earlier manifests copy the CNI configuration with cp.
      otherRelease: () => ({ userLand: 'alpine' }),
      sizeBytes: 35 * MB,
      layers: 6,
      programs: { '/opt/bin/flanneld': flanneld, '/opt/bin/install-conf': installConf },
      startMs: 100,
    }),
    defineImage({
      repository: `${flannel}/flannel-cni-plugin`,
      tags: { [versions.flannelCni]: {} },
      sizeBytes: 5 * MB,
      layers: 2,
      files: cniPluginFiles,
      programs: { '/bin/cp': installCniPlugin },
      startMs: 50,
    }),
  ];
}

/**
 * Whether a node of a finished cluster already has an image, so that booting pulls nothing.
 *
 * Simplified (Container images): Every node starts with the image of CoreDNS, also if no CoreDNS Pod
 * has run there.
 *
 * @param release the cluster's release.
 */
export function isPreloaded({ repository, tag }: Image, role: string, release: string): boolean {
  if (repository.startsWith('ghcr.io/flannel-io/')) return true;
  switch (repository) {
    case 'registry.k8s.io/pause':
      return tag === componentsOf(release).pause;
    case 'registry.k8s.io/coredns/coredns':
      return tag === componentsOf(release).coredns;
    case 'registry.k8s.io/kube-proxy':
      return tag === release;
    case 'registry.k8s.io/etcd':
      return role === 'control-plane' && tag === componentsOf(release).etcd;
    default:
      return (
        role === 'control-plane' &&
        tag === release &&
        repository.startsWith('registry.k8s.io/kube-')
      );
  }
}
