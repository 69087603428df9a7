/**
 * Lists the hosts that containerd asks for the images of a registry: from a hosts.toml, or from the
 * deprecated `mirrors` table. Upstream: core/remotes/docker/config/hosts.go.
 */
import { goDurationProblem, parseGoDuration } from '../../../lib/go/duration.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { type GivenSetting, hasWrongType, settingType } from '../../../lib/settings.ts';
import { TomlError, parseToml } from '../../../lib/toml/parse.ts';
import type { Files } from '../../files/files.ts';
import type { RegistryConfig } from './config.ts';
import { typeProblem } from './config-fields.ts';
import { stringsOf, tableAt } from './config-files.ts';
import { registryHostSettings } from './settings.ts';

export interface RegistryHost {
  readonly scheme: string;
  /** The name or address, with the port if there is one. */
  readonly host: string;
  /** The root of the registry's API, normally `/v2`. */
  readonly path: string;
  readonly capabilities: readonly string[];
  readonly dialTimeoutMs: number;
}

export interface RegistryHosts {
  /** In the order in which they are tried. */
  readonly hosts: readonly RegistryHost[];
  /** The hosts.toml that was read, with its settings, or with the error that made it be ignored. */
  readonly file?: {
    readonly path: string;
    readonly given: readonly GivenSetting[];
    readonly error?: string;
  };
}

const allCapabilities = ['pull', 'resolve', 'push'];

export const isLocalhost = (host: string): boolean => /^(localhost|127\.[\d.]+)(:\d+)?$/.test(host);

function hostAt(url: string, hasOwnPath = false): RegistryHost {
  const [, scheme = 'https', host = '', given = ''] =
    /^(?:(\w+):\/\/)?([^/]*)(.*)$/s.exec(url) ?? [];
  const path = given.replace(/\/$/, '');
  return {
    scheme,
    host,
    path: hasOwnPath || path.endsWith('/v2') ? path : `${path}/v2`,
    capabilities: allCapabilities,
    dialTimeoutMs: 30_000,
  };
}

const defaultUrl = (domain: string): string =>
  domain === 'docker.io'
    ? 'registry-1.docker.io'
    : `${isLocalhost(domain) && /:(?!443$)/.test(domain) ? 'http://' : ''}${domain}`;

/** Returns the host of one table of a hosts.toml, or its error. */
function parseHost(url: string, table: JsonObject): RegistryHost | string {
  for (const [path, value] of Object.entries(table)) {
    const field = { keys: [path], path, value, type: settingType(registryHostSettings, path) };
    // These two may also be lists.
    if (path !== 'ca' && path !== 'client' && hasWrongType(field))
      return typeProblem(field, false)?.replace('.Config.', '.hostFileConfig.') ?? '';
  }
  const capabilities = stringsOf(table['capabilities']).map((name) => name.toLowerCase());
  const unknown = capabilities.find((name) => !allCapabilities.includes(name));
  if (unknown !== undefined) return `unknown capability ${unknown}`;
  const timeout = typeof table['dial_timeout'] === 'string' ? table['dial_timeout'] : '';
  const dialTimeoutMs = timeout === '' ? 0 : parseGoDuration(timeout);
  if (dialTimeoutMs === undefined) return goDurationProblem(timeout);
  return {
    ...hostAt(url, table['override_path'] === true),
    ...(capabilities.length > 0 && { capabilities }),
    ...(dialTimeoutMs > 0 && { dialTimeoutMs }),
  };
}

function readHostsFile(files: Files, path: string, domain: string): RegistryHosts {
  const ignore = (error: string): RegistryHosts => ({
    hosts: [hostAt(defaultUrl(domain))],
    file: { path, given: [], error },
  });
  const parsed = parseToml(files.read(path) ?? '');
  if (parsed instanceof TomlError) return ignore(parsed.message);
  const { table } = parsed;
  const server = typeof table['server'] === 'string' ? table['server'] : '';
  const tables = [
    ...Object.keys(tableAt(table, 'host')).map(
      (url) => [url, tableAt(table, 'host', url)] as const,
    ),
    [server || defaultUrl(domain), table] as const,
  ];
  const hosts: RegistryHost[] = [];
  for (const [url, settings] of tables) {
    const host = parseHost(url, settings);
    if (typeof host === 'string') return ignore(host);
    hosts.push(host);
  }
  const names = tables.flatMap(([, settings]) => Object.keys(settings));
  return { hosts, file: { path, given: names.map((name) => [name, '']) } };
}

/** Returns the hosts for a registry such as `docker.io`. The files are read for every pull. */
export function registryHostsOf(
  files: Files,
  { configPath, mirrors }: RegistryConfig,
  domain: string,
): RegistryHosts {
  const names = [domain.replace(/:(\d+)$/, '_$1_'), domain, '_default'];
  const directory = configPath
    .split(':')
    .filter(Boolean)
    .flatMap((root) => names.map((name) => `${root}/${name}`))
    .find((path) => files.stat(path) !== undefined);
  if (directory !== undefined) return readHostsFile(files, `${directory}/hosts.toml`, domain);
  const endpoints = (mirrors.get(domain) ?? mirrors.get('*') ?? []).map((url) =>
    // An endpoint's path replaces `/v2`.
    hostAt(url.includes('://') ? url : defaultUrl(url), /[^:/]\/./.test(url)),
  );
  const hasOrigin = endpoints.some(({ host }) => host === domain);
  return { hosts: hasOrigin ? endpoints : [...endpoints, hostAt(defaultUrl(domain))] };
}
