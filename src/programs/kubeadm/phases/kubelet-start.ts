/** The phase `kubelet-start`: what a machine's kubelet reads. Follows cmd/kubeadm/app/phases/kubelet. */
import type { FileTable } from '../../../host/index.ts';
import { type Argument, type ClusterConfiguration, imagesOf } from '../configuration.ts';
import { kubeletYaml } from './upload-config.ts';

/** Where containerd answers. */
export const containerdSocket = 'unix:///var/run/containerd/containerd.sock';

/** Its flags and its configuration. @param own flags of this machine, which count before the usual ones. */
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

/** A merge patch for a Node: by it, later runs of kubeadm know which runtime the machine has. */
export const criSocketMark = (socket = containerdSocket) => ({
  metadata: { annotations: { 'kubeadm.alpha.kubernetes.io/cri-socket': socket } },
});
