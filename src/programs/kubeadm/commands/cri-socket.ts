/**
 * Selects the container runtime's socket. Follows cmd/kubeadm/app/util/runtime.
 *
 * Simplified (kubeadm): containerd is the only container runtime.
 */
import { runtimeOf } from '../../../host/runtime/index.ts';
import { containerdSocket } from '../phases/kubelet-start.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';

const dockerSocket = 'unix:///var/run/cri-dockerd.sock';

const namedSocket = (call: KubeadmCall): string | undefined =>
  call.stringFlag('cri-socket') ?? call.settings.nodeRegistration?.criSocket;

/**
 * Returns the configured socket, or containerd's. Throws if there are several and none is chosen.
 */
export function criSocketOf(call: KubeadmCall): string {
  const configured = namedSocket(call);
  const hasDocker = call.read('/run/cri-dockerd.sock') !== undefined;
  if (!configured && hasDocker && runtimeOf(call.process.machine)?.isUp) {
    throw new KubeadmError(
      'found multiple CRI endpoints on the host. Please define which one do you wish to use by setting ' +
        `the 'criSocket' field in the kubeadm configuration file: ${containerdSocket}, ${dockerSocket}`,
    );
  }
  if (hasDocker && configured?.includes('cri-dockerd')) {
    throw new KubeadmError(`kubarium: Pods in Docker are not simulated; use ${containerdSocket}`);
  }
  return (configured || containerdSocket).replace(/^\//, 'unix:///');
}

/** Validates the socket once, before a command starts. */
export function checkCriSocket(call: KubeadmCall): void {
  const configured = namedSocket(call);
  criSocketOf(call);
  if (!configured?.startsWith('/')) return;
  call.warn(
    'initconfiguration.go:126',
    'Usage of CRI endpoints without URL scheme is deprecated and can cause kubelet errors in the future. ' +
      `Automatically prepending scheme "unix" to the "criSocket" with value "${configured}". Please update your configuration!`,
  );
}
