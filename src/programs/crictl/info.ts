/** `crictl info`: the runtime's conditions and its configuration. */
import { tableAt } from '../../host/runtime/containerd/config-files.ts';
import { criPlugin, runtimePlugin } from '../../host/runtime/containerd/defaults.ts';
import { earlierContainerd, goVersionOf } from '../../host/runtime/containerd/releases.ts';
import type { ContainerRuntime } from '../../host/runtime/index.ts';
import { type Json, type JsonObject, isObject } from '../../lib/json.ts';
import type { UrfaveArgs } from '../../lib/flags/urfave-flags.ts';
import { formatOutput } from './output.ts';

/** Returns the JSON name that containerd gives a key of config.toml. */
function jsonNameOf(key: string): string {
  if (/^(privileged_|device_ownership|io_type)/.test(key)) return key;
  const words = key.split('_').map((word, i) => {
    if (i === 0) return /^(pod|container)_annotations$/.test(key) ? capitalize(word) : word;
    if (word === 'blockio') return 'BlockIO';
    return /^(cdi|icmp|oom|tcp|tls|io)$/.test(word) ? word.toUpperCase() : capitalize(word);
  });
  return words.join('');
}

const capitalize = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Renames the keys of a table. The names of runtimes, options and registries stay as they are. */
function withJsonNames(table: JsonObject, parent = ''): JsonObject {
  const hasOwnNames = /^(runtimes|options|mirrors|configs|auths|headers)$/.test(parent);
  return Object.fromEntries(
    Object.entries(table).map(([key, value]) => [
      hasOwnNames ? key : jsonNameOf(key),
      isObject(value) ? withJsonNames(value, key) : value,
    ]),
  );
}

const condition = (type: string, reason = '', message = ''): Json => ({
  type,
  status: reason === '',
  reason,
  message,
});

/** As in the real containerd 2.1, `config` lacks the settings for images, such as the mirrors. */
export function showInfo(runtime: ContainerRuntime, words: UrfaveArgs): string {
  const { config, release, networks } = runtime;
  const { problem } = networks;
  const isEarlier = release === earlierContainerd;
  const conditions = [
    condition('RuntimeReady'),
    problem === undefined
      ? condition('NetworkReady')
      : condition(
          'NetworkReady',
          'NetworkPluginNotReady',
          `Network plugin returns error: ${problem}`,
        ),
  ];
  const features = { recursive_read_only_mounts: true, user_namespaces: true };
  const names = [...(config?.runtimes.keys() ?? [])];
  const status = {
    status: { conditions },
    ...(!isEarlier && {
      features: { supplemental_groups_policy: true },
      runtimeHandlers: [{ features }, ...names.map((name) => ({ name, features }))],
    }),
  };
  if (words.has('quiet')) return formatOutput(status, words);
  const table = tableAt(config?.dump() ?? {}, 'plugins', isEarlier ? criPlugin : runtimePlugin);
  const loadStatus =
    problem === undefined
      ? 'OK'
      : `cni config load failed: no network config found in /etc/cni/net.d: ${problem}: failed to load cni config`;
  const info = {
    config: {
      ...withJsonNames(table),
      containerdEndpoint: '/run/containerd/containerd.sock',
      containerdRootDir: '/var/lib/containerd',
      rootDir: `/var/lib/containerd/${criPlugin}`,
      stateDir: `/run/containerd/${criPlugin}`,
    },
    golang: goVersionOf(release),
    lastCNILoadStatus: loadStatus,
    'lastCNILoadStatus.default': loadStatus,
  };
  return formatOutput({ ...info, ...status }, words);
}
