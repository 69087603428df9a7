/** Which container runtime is meant. Simplified: only containerd answers. Follows cmd/kubeadm/app/util/runtime. */
import { runtimeOf } from '../../../host/runtime/index.ts';
import { containerdSocket } from '../phases/kubelet-start.ts';
import { type Call, Refusal } from './call.ts';

const dockerSocket = 'unix:///var/run/cri-dockerd.sock';

const namedSocket = (call: Call): string | undefined =>
  call.text('cri-socket') ?? call.settings.nodeRegistration?.criSocket;

/** The one that is named, or the only one that there is. */
export function criSocketOf(call: Call): string {
  const said = namedSocket(call);
  const hasDocker = call.read('/run/cri-dockerd.sock') !== undefined;
  if (!said && hasDocker && runtimeOf(call.process.machine)?.isUp) {
    throw new Refusal(
      'found multiple CRI endpoints on the host. Please define which one do you wish to use by setting ' +
        `the 'criSocket' field in the kubeadm configuration file: ${containerdSocket}, ${dockerSocket}`,
    );
  }
  if (hasDocker && said?.includes('cri-dockerd')) {
    throw new Refusal(`kubarium: Pods in Docker are not simulated; use ${containerdSocket}`);
  }
  return (said || containerdSocket).replace(/^\//, 'unix:///');
}

/** Looks at it once, before a command begins. */
export function checkCriSocket(call: Call): void {
  const said = namedSocket(call);
  criSocketOf(call);
  if (!said?.startsWith('/')) return;
  call.warn(
    'initconfiguration.go:126',
    'Usage of CRI endpoints without URL scheme is deprecated and can cause kubelet errors in the future. ' +
      `Automatically prepending scheme "unix" to the "criSocket" with value "${said}". Please update your configuration!`,
  );
}
