/**
 * The phase `kubelet-start`: the kubelet's configuration files. Follows
 * cmd/kubeadm/app/phases/kubelet.
 */
import type { FileTable } from '../../../host/index.ts';
import { type Argument, type ClusterConfiguration, imagesOf } from '../configuration.ts';
import { kubeletYaml } from './upload-config.ts';

/** containerd's CRI socket. */
export const containerdSocket = 'unix:///var/run/containerd/containerd.sock';

/**
 * Returns the kubelet's flags and configuration.
 * @param own flags that override the defaults.
 */
export function kubeletFiles(
  cluster: ClusterConfiguration,
  own: readonly Argument[] = [],
): FileTable {
  const flags = new Map([
    ['container-runtime-endpoint', containerdSocket],
    ['pod-infra-container-image', imagesOf(cluster).pause],
    ...own.map(({ name, value }) => [name, value] as const),
  ]);
  const args = [...flags].map(([name, value]) => `--${name}=${value}`).sort();
  return {
    '/var/lib/kubelet/kubeadm-flags.env': `KUBELET_KUBEADM_ARGS="${args.join(' ')}"\n`,
    '/var/lib/kubelet/config.yaml': kubeletYaml(cluster),
  };
}

/** Returns a merge patch that records a Node's CRI socket, for later runs of kubeadm. */
export const criSocketMark = (socket = containerdSocket) => ({
  metadata: { annotations: { 'kubeadm.alpha.kubernetes.io/cri-socket': socket } },
});
