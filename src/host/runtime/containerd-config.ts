/**
 * Parses the relevant parts of /etc/containerd/config.toml: whether CRI is enabled, and which OCI
 * runtimes exist. Follows containerd-config.toml(5) of containerd 2.1.
 */
export const containerdConfigPath = '/etc/containerd/config.toml';

export interface ContainerdConfig {
  /** Whether the CRI plugin, which kubelets use, is enabled. Docker's package disables it. */
  readonly hasCri: boolean;
  /** The runtime names that a RuntimeClass may use. */
  readonly runtimes: readonly string[];
  /** The image of each Pod's pause container. */
  readonly sandboxImage: string | undefined;
  readonly hasSystemdCgroup: boolean;
}

const criPlugins = /^(cri|io\.containerd\.(grpc\.v1\.cri|cri\.v1\.(runtime|images)))$/;

/** Parses the file. Returns an error message if containerd cannot read it. */
export function readContainerdConfig(text = ''): ContainerdConfig | string {
  const runtimes = ['runc'];
  const values = new Map<string, string>();
  let table = '';
  const lines = text
    .replace(/\[[^\]\n]*\n[^\]]*\]/g, (list) => list.replaceAll('\n', ' '))
    .split('\n');
  for (const [i, raw] of lines.entries()) {
    const line = raw.replace(/^((?:"[^"]*"|'[^']*'|[^"'#])*)#.*$/, '$1').trim();
    if (line === '') continue;
    if (/^\[.*\]$/.test(line)) {
      table = line.slice(1, -1).trim();
      const runtime = /\.runtimes\.["']?([\w-]+)["']?$/.exec(table)?.[1];
      if (runtime !== undefined && !runtimes.includes(runtime)) runtimes.push(runtime);
      continue;
    }
    const [, key, value] = /^(["']?[\w.-]+["']?)\s*=\s*(\S.*)$/.exec(line) ?? [];
    if (key === undefined || value === undefined) {
      return `failed to unmarshal TOML: toml: line ${i + 1}: expected a key and a value`;
    }
    values.set(key, value);
  }
  const disabled = (values.get('disabled_plugins') ?? '').match(/[\w.]+/g) ?? [];
  const image = values.get('sandbox_image') ?? values.get('sandbox');
  return {
    hasCri: !disabled.some((plugin) => criPlugins.test(plugin)),
    runtimes,
    sandboxImage: image?.replace(/^["']|["']$/g, ''),
    hasSystemdCgroup: values.get('SystemdCgroup') === 'true',
  };
}
