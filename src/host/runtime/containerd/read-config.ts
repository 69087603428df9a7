/** Reads containerd's configuration from a machine's disk. */
import type { Files } from '../../files.ts';
import type { ContainerdConfig } from './config.ts';
import { loadConfig } from './load-config.ts';
import { defaultSandboxImage } from './releases.ts';

export const containerdConfigPath = '/etc/containerd/config.toml';

/** The config.toml of a prepared node, as kubeadm's installation guide has it. */
export const preparedConfig = `version = 2

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"

  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
    SystemdCgroup = true
`;

/** Reads the configuration as containerd does at its start. Returns the error if it would exit. */
export function readContainerdConfig(
  files: Pick<Files, 'read' | 'list'>,
  release: string,
  path = containerdConfigPath,
): ContainerdConfig | string {
  const text = files.read(path);
  if (text !== undefined && text !== preparedConfig) return loadConfig(files, release, path);
  // Every world boots with one of these two, so booting skips the parser.
  return {
    hasCri: true,
    pluginErrors: new Map(),
    runtimes: new Map([['runc', { type: 'io.containerd.runc.v2', binary: 'runc' }]]),
    defaultRuntime: 'runc',
    sandboxImage: defaultSandboxImage(release),
    hasSystemdCgroup: text !== undefined,
    registry: { configPath: '', mirrors: new Map() },
    warnings: [],
    given: [],
    dump: () => {
      const config = loadConfig({ read: () => text ?? '', list: () => [] }, release, path);
      return typeof config === 'string' ? {} : config.dump();
    },
  };
}
