/** What `init` has left in the cluster for all later commands. Follows cmd/kubeadm/app/util/config/cluster.go. */
import { type ClientConfig, isOk } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ClusterConfiguration } from '../configuration.ts';
import { ask, type Call, messageOf, Refusal } from './call.ts';
import { clusterFrom, parsed } from './configuration-file.ts';
import { decoded } from './configuration-shapes.ts';

/** What every command says before it asks. */
export function sayReading(call: Call, tag: string): void {
  call.say(
    `[${tag}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`,
  );
  call.say(
    `[${tag}] Use 'kubeadm init phase upload-config --config your-config-file' to re-upload it.`,
  );
}

function* dataOf(
  call: Call,
  config: ClientConfig,
  name: string,
): Coroutine<Readonly<Record<string, string>>> {
  const path = `/api/v1/namespaces/kube-system/configmaps/${name}`;
  const response = yield* ask(call, config, { method: 'GET', path });
  if (isOk(response)) return (response.body as { data?: Record<string, string> }).data ?? {};
  const asked = response.status === 0 ? `Get "${config.url}${path}?timeout=10s": ` : '';
  throw new Refusal(`failed to get config map: ${asked}${messageOf(response)}`);
}

export function* clusterInApi(call: Call, config: ClientConfig): Coroutine<ClusterConfiguration> {
  const { ClusterConfiguration: text = '' } = yield* dataOf(call, config, 'kubeadm-config');
  return clusterFrom(decoded(parsed(text), 'ClusterConfiguration', () => undefined));
}

/** The text of every kubelet's config.yaml. */
export function* kubeletInApi(call: Call, config: ClientConfig): Coroutine<string> {
  return (yield* dataOf(call, config, 'kubelet-config'))['kubelet'] ?? '';
}
