/** Writes the kubelet's files on this node. Follows cmd/kubeadm/app/phases/kubelet. */
import type { JsonObject } from '../../../lib/json.ts';
import type { ClusterConfiguration } from '../configuration.ts';
import { withOverrides } from '../phases/component-config.ts';
import { instanceConfigText, kubeletFlagsText, kubeletPaths } from '../phases/kubelet-start.ts';
import type { Taint } from '../phases/mark-control-plane.ts';
import { type KubeadmCall, wrapError } from './call.ts';
import { parseYamlDocument } from './configuration-file.ts';
import { criSocketOf } from './cri-socket.ts';
import { hostNameOf, nodeNameOf } from './node-name.ts';
import { applyPatches, printPatched } from './patches.ts';

export function printWriting(call: KubeadmCall, file: keyof typeof kubeletPaths): void {
  const what = file === 'flags' ? 'environment file with flags' : 'configuration';
  call.println(`[kubelet-start] Writing kubelet ${what} to file "${kubeletPaths[file]}"`);
}

export function writeInstanceConfig(call: KubeadmCall, socket: string): void {
  printWriting(call, 'instance');
  call.write(kubeletPaths.instance, instanceConfigText(socket), 0o644);
}

/** Merges this node's instance-config.yaml into the cluster's kubelet configuration. */
export function withInstanceConfig(call: KubeadmCall, yaml: string): string {
  if (!call.has('kubeletInstanceConfig')) return yaml;
  const instance = wrapError(
    `could not apply kubelet instance configuration as a patch from "${kubeletPaths.instance}"`,
    () => parseYamlDocument(call.open(kubeletPaths.instance)),
  );
  printPatched(call, 'strategic-merge', 'kubeletconfiguration');
  return withOverrides(yaml, instance as JsonObject);
}

/** Writes the files of a new node. `init` announces the flags first, and `join` last. */
export function writeKubeletFiles(
  call: KubeadmCall,
  cluster: ClusterConfiguration,
  { yaml, taints = [] }: { readonly yaml: string; readonly taints?: readonly Taint[] | undefined },
): void {
  const isInit = call.words.args[0] === 'init';
  if (isInit) printWriting(call, 'flags');
  if (call.has('kubeletInstanceConfig')) writeInstanceConfig(call, criSocketOf(call));
  const merged = withInstanceConfig(call, yaml);
  printWriting(call, 'config');
  if (!isInit) printWriting(call, 'flags');
  const node = nodeNameOf(call);
  const taintArgs = taints.map(
    ({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`,
  );
  const flags = kubeletFlagsText(cluster, criSocketOf(call), [
    ...(node === hostNameOf(call) ? [] : [{ name: 'hostname-override', value: node }]),
    ...(taintArgs.length === 0 ? [] : [{ name: 'register-with-taints', value: taintArgs.join() }]),
    ...(call.settings.nodeRegistration?.kubeletExtraArgs ?? []),
  ]);
  const config = applyPatches(call, 'kubeletconfiguration', merged);
  call.write(kubeletPaths.flags, flags, 0o644);
  call.write(kubeletPaths.config, config, 0o644);
}

/** Removes a flag from kubeadm-flags.env. Returns its value, if it was there. */
export function removeKubeletFlag(call: KubeadmCall, name: string): string | undefined {
  const text = call.read(kubeletPaths.flags) ?? '';
  const [flag, value] = new RegExp(`--${name}=([^\\s"]*) ?`).exec(text) ?? [];
  if (flag === undefined) return undefined;
  printWriting(call, 'flags');
  call.write(kubeletPaths.flags, text.replace(flag, '').replace(/ "$/m, '"'), 0o644);
  return value;
}
