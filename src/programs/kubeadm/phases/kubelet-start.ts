/**
 * The phase `kubelet-start`: the kubelet's configuration files. Follows
 * cmd/kubeadm/app/phases/kubelet.
 */
import type { FileTable } from '../../../host/index.ts';
import { type Argument, type ClusterConfiguration, imagesOf } from '../configuration.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { kubeletYaml } from './upload-config.ts';

/** containerd's CRI socket. */
export const containerdSocket = 'unix:///var/run/containerd/containerd.sock';

export const kubeletPaths = {
  flags: '/var/lib/kubelet/kubeadm-flags.env',
  instance: '/var/lib/kubelet/instance-config.yaml',
  config: '/var/lib/kubelet/config.yaml',
} as const;

/**
 * Returns the text of kubeadm-flags.env.
 * @param own flags that override the defaults.
 */
export function kubeletFlagsText(
  cluster: ClusterConfiguration,
  socket: string,
  own: readonly Argument[] = [],
): string {
  const { kubeadmRelease: release } = cluster;
  const flags = new Map<string, string>();
  if (!releaseHas(release, 'kubeletInstanceConfig'))
    flags.set('container-runtime-endpoint', socket);
  if (!releaseHas(release, 'kubeletDropsPauseFlag'))
    flags.set('pod-infra-container-image', imagesOf(cluster).pause);
  for (const { name, value } of own) flags.set(name, value);
  const args = [...flags].map(([name, value]) => `--${name}=${value}`);
  if (!releaseHas(release, 'extraArgsKeepOrder')) args.sort();
  return `KUBELET_KUBEADM_ARGS="${args.join(' ')}"\n`;
}

/** Returns the text of instance-config.yaml, which kubeadm merges into config.yaml. */
export const instanceConfigText = (socket: string): string =>
  `containerRuntimeEndpoint: "${socket}"\n`;

/** Returns the kubelet's flags and configuration on a node of a finished cluster. */
export function kubeletFiles(cluster: ClusterConfiguration): FileTable {
  const flags = { [kubeletPaths.flags]: kubeletFlagsText(cluster, containerdSocket) };
  const config = kubeletYaml(cluster);
  if (!releaseHas(cluster.kubeadmRelease, 'kubeletInstanceConfig'))
    return { ...flags, [kubeletPaths.config]: config };
  return {
    ...flags,
    [kubeletPaths.instance]: instanceConfigText(containerdSocket),
    [kubeletPaths.config]: config.replace(
      /(containerRuntimeEndpoint: )""/,
      `$1${containerdSocket}`,
    ),
  };
}

/** Returns a merge patch that records a Node's CRI socket. `null` removes the record. */
export const criSocketMark = (socket: string | null = containerdSocket) => ({
  metadata: { annotations: { 'kubeadm.alpha.kubernetes.io/cri-socket': socket } },
});
