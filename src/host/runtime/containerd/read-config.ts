/** Reads containerd's configuration from a machine's disk. */
import type { Files } from '../../files/files.ts';
import type { ContainerdConfig } from './config.ts';
import { loadConfig } from './load-config.ts';
import { defaultSandboxImage, containerdRelease } from './releases.ts';

export const containerdConfigPath = '/etc/containerd/config.toml';

/** The config.toml of a prepared node, as kubeadm's installation guide has it. */
export const preparedConfig = `version = 2

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"

  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
    SystemdCgroup = true
`;

const sandboxSection = '\n[plugins."io.containerd.grpc.v1.cri"]\n  sandbox_image = ';

/** Returns the config.toml of a prepared node whose kubeadm expects a certain sandbox image. */
export const preparedConfigWith = (sandboxImage: string): string =>
  sandboxImage === defaultSandboxImage(containerdRelease)
    ? preparedConfig
    : preparedConfig.replace('\n', `\n${sandboxSection}"${sandboxImage}"\n`);

/** Reads the configuration as containerd does at its start. Returns the error if it would exit. */
export function readContainerdConfig(
  files: Pick<Files, 'read' | 'list'>,
  release: string,
  path = containerdConfigPath,
): ContainerdConfig | string {
  const text = files.read(path);
  const [, sandboxImage] = /sandbox_image = "([\w./:]+)"/.exec(text ?? '') ?? [];
  const prepared = sandboxImage === undefined ? preparedConfig : preparedConfigWith(sandboxImage);
  if (text !== undefined && text !== prepared) return loadConfig(files, release, path);
  // Every world boots with a prepared file or none, so booting skips the parser.
  return {
    hasCri: true,
    pluginErrors: new Map(),
    runtimes: new Map([['runc', { type: 'io.containerd.runc.v2', binary: 'runc' }]]),
    defaultRuntime: 'runc',
    sandboxImage: sandboxImage ?? defaultSandboxImage(release),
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
