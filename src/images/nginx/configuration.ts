/** Validates a configuration as nginx does, and groups its servers by address. */
import type { Files } from '../../host/index.ts';
import { settingType } from '../../lib/settings.ts';
import { directiveTable } from './directives-data.ts';
import { nginxVariables, variablesOfDirectives } from './settings.ts';
import { sslKeyPairError } from './ssl-key-pair.ts';
import {
  type Directive,
  absolutePath,
  cachedByDirectives,
  readConfiguration,
  NginxConfigError,
} from './syntax.ts';
import { parseListenAddress, validateConfiguration } from './validation.ts';
import { parameterOf } from './values.ts';

/** A block's directives and its enclosing scope. The innermost scope that sets a directive wins. */
export interface ConfigScope {
  readonly directives: readonly Directive[];
  readonly outer?: ConfigScope | undefined;
}

export interface VirtualServer {
  readonly scope: ConfigScope;
  readonly names: readonly string[];
}

export interface ListenPort {
  /** `0.0.0.0` stands for all addresses. */
  readonly ip: string;
  readonly number: number;
  readonly isTls: boolean;
  /** The port's servers, with the default server first. */
  readonly servers: readonly VirtualServer[];
}

export interface UpstreamServer {
  readonly host: string;
  readonly port: number;
  readonly weight?: number;
  readonly isBackup?: boolean;
}

export interface Upstream {
  readonly servers: readonly UpstreamServer[];
  /** The text whose hash selects the server, with variables. */
  readonly hashKey: string | undefined;
  /** `ip_hash`: the first three bytes of the client's address select the server. */
  readonly hashesNetwork: boolean;
}

export interface NginxConfig {
  readonly main: readonly Directive[];
  readonly http: ConfigScope;
  readonly ports: readonly ListenPort[];
  readonly upstreams: ReadonlyMap<string, Upstream>;
}

/** Returns all directives with this name from the innermost scope that has any. */
export function findDirectives(scope: ConfigScope | undefined, name: string): readonly Directive[] {
  for (let at = scope; at !== undefined; at = at.outer) {
    const found = byName(at.directives).get(name);
    if (found !== undefined) return found;
  }
  return noDirectives;
}

const noDirectives: readonly Directive[] = [];

const byName = cachedByDirectives((directives): ReadonlyMap<string, readonly Directive[]> => {
  const groups = new Map<string, Directive[]>();
  for (const directive of directives) {
    const group = groups.get(directive.name);
    if (group === undefined) groups.set(directive.name, [directive]);
    else group.push(directive);
  }
  return groups;
});

/** Returns the arguments of the directive that is in effect. */
export const directiveArgs = (
  scope: ConfigScope | undefined,
  name: string,
): readonly string[] | undefined => findDirectives(scope, name).at(-1)?.args;

export const blocksOf = (directives: readonly Directive[], name: string): readonly Directive[] =>
  directives.filter((directive) => directive.name === name && directive.block !== undefined);

/** @param moreDirectives the table of an extension's directives, whose variables are not checked. */
export function loadNginxConfig(
  files: Files,
  path: string,
  moreDirectives = '',
): NginxConfig | NginxConfigError {
  const main = readConfiguration(files, path);
  if (main instanceof NginxConfigError) return main;
  const problem =
    moreDirectives === ''
      ? firstError(main)
      : validateConfiguration(main, directiveTable + moreDirectives);
  if (problem !== undefined) return new NginxConfigError(problem);
  const http: ConfigScope = { directives: blocksOf(main, 'http')[0]?.block ?? [] };
  const listens = blocksOf(http.directives, 'server').flatMap(({ block = [] }) =>
    listeningOf(block, http),
  );
  const missing = duplicateDefault(listens) ?? missingCertificate(files, listens);
  if (missing !== undefined) return new NginxConfigError(missing);
  const upstreams = blocksOf(http.directives, 'upstream').map(
    ({ args, block = [] }) => [args[0] ?? '', upstreamOf(block)] as const,
  );
  return { main, http, ports: portsOf(listens), upstreams: new Map(upstreams) };
}

const firstError = cachedByDirectives(
  (main) => validateConfiguration(main, directiveTable) ?? unknownVariable(main),
);

function unknownVariable(main: readonly Directive[]): string | undefined {
  const [name] =
    variablesOfDirectives(main).find(([one]) => settingType(nginxVariables, one) === undefined) ??
    [];
  return name && `unknown "${name}" variable`;
}

function duplicateDefault(listens: readonly Listening[]): string | undefined {
  const defaults = listens.filter(({ isDefault }) => isDefault);
  const second = defaults.find((one, i) => defaults.slice(0, i).some(isSameAddress(one)));
  return second && `a duplicate default server for ${second.ip}:${second.port}${second.location}`;
}

function missingCertificate(files: Files, listens: readonly Listening[]): string | undefined {
  for (const one of listens) {
    const pathOf = (name: string) => directiveArgs(one.server.scope, name)?.[0];
    const isDefault = defaultOf(listens.filter(isSameAddress(one))) === one;
    const needsOne = one.isTls && isDefault && pathOf('ssl_reject_handshake') !== 'on';
    if (needsOne && pathOf('ssl_certificate') === undefined)
      return `no "ssl_certificate" is defined for the "listen ... ssl" directive${one.location}`;
    const [path, key] = ['ssl_certificate', 'ssl_certificate_key']
      .map(pathOf)
      .map((written) => written && absolutePath(written));
    if (path === undefined) continue;
    const problem =
      files.read(path) === undefined
        ? `cannot load certificate "${path}": BIO_new_file() failed (SSL: error:80000002:system library::` +
          `No such file or directory:calling fopen(${path}, r) error:10000080:BIO routines::no such file)`
        : sslKeyPairError(files, path, key);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

const upstreamOf = (block: readonly Directive[]): Upstream => ({
  servers: block
    .filter(({ name, args }) => name === 'server' && !args.includes('down'))
    .map(({ args }) => ({
      ...parseHostPort(args[0] ?? ''),
      weight: Number(parameterOf(args, 'weight')) || 1,
      isBackup: args.includes('backup'),
    })),
  hashKey: block.find(({ name }) => name === 'hash')?.args[0],
  hashesNetwork: block.some(({ name }) => name === 'ip_hash'),
});

/** Parses `app:8080`. The port defaults to the scheme's. */
export function parseHostPort(text: string, defaultPort = 80): { host: string; port: number } {
  const [host = '', port] = text.split(':');
  return { host, port: port === undefined ? defaultPort : Number(port) };
}

/** One `listen` directive. */
interface Listening {
  readonly ip: string;
  readonly port: number;
  readonly isTls: boolean;
  readonly isDefault: boolean;
  readonly server: VirtualServer;
  readonly location: string;
}

const isSameAddress = (one: Listening) => (other: Listening) =>
  one.ip === other.ip && one.port === other.port;

const defaultOf = (listens: readonly Listening[]): Listening | undefined =>
  listens.find(({ isDefault }) => isDefault) ?? listens[0];

const portsOf = (listens: readonly Listening[]): ListenPort[] =>
  listens.flatMap((one) => {
    const here = listens.filter(isSameAddress(one));
    if (here[0] !== one) return [];
    const servers = [...new Set([defaultOf(here) ?? one, ...here].map(({ server }) => server))];
    return { ip: one.ip, number: one.port, isTls: here.some(({ isTls }) => isTls), servers };
  });

function listeningOf(block: readonly Directive[], http: ConfigScope): Listening[] {
  const names = block.filter(({ name }) => name === 'server_name').flatMap(({ args }) => args);
  const server = { scope: { directives: block, outer: http }, names };
  const listens = block.filter(({ name }) => name === 'listen');
  return (
    (listens.length === 0 ? [{ args: ['80'], location: '' }] : listens)
      // The simulated network has no IPv6, and no socket files.
      .filter(({ args: [at = ''] }) => !at.startsWith('[') && !at.startsWith('unix:'))
      .map(({ args: [at = '', ...options], location }) => ({
        ip: parseListenAddress(at).host,
        port: parseListenAddress(at).port,
        isTls: options.includes('ssl'),
        isDefault: options.includes('default_server') || options.includes('default'),
        server,
        location,
      }))
  );
}
