/** The settings of containerd. For most keys of config.toml, only the default is simulated. */
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';
import type { SettingsDeclaration } from '../../../lib/settings.ts';
import { criPlugin, defaultConfig, imagesPlugin, runtimePlugin } from './defaults.ts';
import { containerdRelease, earlierContainerd } from './releases.ts';

/** Returns the declared name of a key. `NAME` stands for the name of a runtime or a registry. */
export const settingNameOf = (keys: readonly string[]): string =>
  keys.map((key, i) => (/^(runtimes|mirrors)$/.test(keys[i - 1] ?? '') ? 'NAME' : key)).join('.');

function typeOf(value: Json | undefined): string {
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float';
  if (typeof value === 'object') return isList(value) ? 'list' : 'map';
  return typeof value === 'boolean' ? 'bool' : 'text';
}

/** Returns a line `type name=default` for each key of a default configuration. */
function defaultLines(table: JsonObject, parents: readonly string[] = []): string[] {
  return Object.entries(table).flatMap(([key, value]) => {
    const keys = [...parents, key];
    if (isObject(value) && Object.keys(value).length > 0) return defaultLines(value, keys);
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    return `${typeOf(value)} ${settingNameOf(keys)}=${text}`;
  });
}

function declareConfig(release: string): SettingsDeclaration {
  const isEarlier = release === earlierContainerd;
  const images = `plugins.${isEarlier ? criPlugin : imagesPlugin}`;
  const runtime = `plugins.${isEarlier ? criPlugin : runtimePlugin}`;
  const oci = `${runtime}.containerd.runtimes.NAME`;
  // Guides replace every `config_path`. The other two have no effect on a real node either.
  const implemented = `int version
    list imports disabled_plugins=${criPlugin}|${imagesPlugin}|${runtimePlugin}
    text ${images}.${isEarlier ? 'sandbox_image' : 'pinned_images.sandbox'} debug.level=|info
    text ${images}.registry.config_path ${runtime}.cni.bin_dir=|/opt/cni/bin
    list ${images}.registry.mirrors.NAME.endpoint
    map ${images}.registry.auths={} ${images}.registry.configs={} ${images}.registry.headers={}
    map proxy_plugins={}
    text plugins.io.containerd.transfer.v1.local.config_path
    text plugins.io.containerd.nri.v1.nri.plugin_config_path
    text ${runtime}.containerd.default_runtime_name ${oci}.runtime_type ${oci}.options.BinaryName
    bool ${oci}.options.SystemdCgroup`;
  let simulated: string | undefined;
  return {
    program: isEarlier ? 'containerd 1.7' : 'containerd',
    kind: 'setting',
    source: 'config.toml',
    get simulated() {
      // A later line replaces an earlier one with the same name.
      return (simulated ??= [...defaultLines(defaultConfig(release)), implemented].join('\n'));
    },
    notSimulated: isEarlier
      ? `text ${oci}.options.ConfigPath ${oci}.options.TypeUrl`
      : `text ${oci}.options.ConfigPath ${oci}.options.TypeUrl ${images}.pinned_images.*
          map ${images}.runtime_platforms
          list plugins.io.containerd.transfer.v1.local.unpack_config`,
  };
}

export const containerdSettings: SettingsDeclaration = declareConfig(containerdRelease);
export const earlierContainerdSettings: SettingsDeclaration = declareConfig(earlierContainerd);

export const containerdFlags: SettingsDeclaration = {
  program: 'containerd',
  kind: 'flag',
  simulated: `text config log-level=info address=/run/containerd/containerd.sock
    text root=/var/lib/containerd state=/run/containerd`,
  notSimulated: '',
};

/** The keys at the top of a hosts.toml, and in each of its `host` tables. */
export const registryHostSettings: SettingsDeclaration = {
  program: 'containerd',
  kind: 'setting',
  source: 'hosts.toml',
  // Every simulated registry has a valid certificate, so `skip_verify` rightly changes nothing.
  simulated: `text server
    map host
    list capabilities
    bool override_path skip_verify
    duration dial_timeout`,
  notSimulated: `text ca client
    map header`,
};

export const containerdEnvironment: SettingsDeclaration = {
  program: 'containerd',
  kind: 'environment variable',
  simulated: 'text PATH HTTP_PROXY HTTPS_PROXY NO_PROXY http_proxy https_proxy no_proxy',
  notSimulated: 'text SSL_CERT_FILE SSL_CERT_DIR CONTAINERD_* OTEL_*',
};
