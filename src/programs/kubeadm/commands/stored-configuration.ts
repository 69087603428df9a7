/**
 * Reads the configuration that `init` stored in the cluster. Follows
 * cmd/kubeadm/app/util/config/cluster.go.
 */
import { type ClientConfig, isOk } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ClusterConfiguration } from '../configuration.ts';
import { sendRequest, type KubeadmCall, errorMessageOf, KubeadmError } from './call.ts';
import { withClusterDefaults, parseYamlDocument } from './configuration-file.ts';
import { decodeDocument } from './configuration-shapes.ts';

/** Prints the message that precedes reading the configuration. */
export function printReadingConfig(call: KubeadmCall, tag: string): void {
  const phase = call.has('kubeadmRewordedMessages') ? 'upload-config kubeadm' : 'upload-config';
  call.println(
    `[${tag}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`,
  );
  call.println(
    `[${tag}] Use 'kubeadm init phase ${phase} --config your-config-file' to re-upload it.`,
  );
}

function* dataOf(
  call: KubeadmCall,
  config: ClientConfig,
  name: string,
): Coroutine<Readonly<Record<string, string>>> {
  const path = `/api/v1/namespaces/kube-system/configmaps/${name}`;
  const response = yield* sendRequest(call, config, { method: 'GET', path });
  if (isOk(response)) return (response.body as { data?: Record<string, string> }).data ?? {};
  const asked = response.status === 0 ? `Get "${config.url}${path}?timeout=10s": ` : '';
  throw new KubeadmError(`failed to get config map: ${asked}${errorMessageOf(response)}`);
}

export function* fetchClusterConfiguration(
  call: KubeadmCall,
  config: ClientConfig,
): Coroutine<ClusterConfiguration> {
  const { ClusterConfiguration: text = '' } = yield* dataOf(call, config, 'kubeadm-config');
  return withClusterDefaults(
    call,
    decodeDocument(parseYamlDocument(text), 'ClusterConfiguration', () => undefined),
  );
}

/** Returns the text of the kubelets' config.yaml. */
export function* fetchKubeletConfiguration(
  call: KubeadmCall,
  config: ClientConfig,
): Coroutine<string> {
  return (yield* dataOf(call, config, 'kubelet-config'))['kubelet'] ?? '';
}
