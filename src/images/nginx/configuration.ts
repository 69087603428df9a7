/** Validates a configuration as nginx does, and groups its servers by port. */
import { sslKeyPairError } from './ssl-key-pair.ts';
import type { Files } from '../../host/index.ts';
import { contextOf, isTable, type DirectiveSpec, knownDirectives } from './directives-data.ts';
import { type Directive, readConfiguration, NginxConfigError } from './syntax.ts';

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
  readonly number: number;
  readonly isTls: boolean;
  /** The port's servers, with the default server first. */
  readonly servers: readonly VirtualServer[];
}

export interface Upstream {
  readonly servers: readonly { readonly host: string; readonly port: number }[];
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
    const found = at.directives.filter((directive) => directive.name === name);
    if (found.length > 0) return found;
  }
  return [];
}

/** Returns the arguments of the directive that is in effect. */
export const directiveArgs = (
  scope: ConfigScope | undefined,
  name: string,
): readonly string[] | undefined => findDirectives(scope, name).at(-1)?.args;

export const blocksOf = (directives: readonly Directive[], name: string): readonly Directive[] =>
  directives.filter((directive) => directive.name === name && directive.block !== undefined);

export function loadNginxConfig(files: Files, path: string): NginxConfig | NginxConfigError {
  const main = readConfiguration(files, path);
  if (main instanceof NginxConfigError) return main;
  const problem = validateBlock(main, 'm') ?? sectionProblem(main);
  if (problem !== undefined) return new NginxConfigError(problem);
  const http: ConfigScope = { directives: blocksOf(main, 'http')[0]?.block ?? [] };
  const missing = missingCertificate(files, http);
  if (missing !== undefined) return new NginxConfigError(missing);
  const upstreams = blocksOf(http.directives, 'upstream').map(
    ({ args, block = [] }) => [args[0] ?? '', upstreamOf(block)] as const,
  );
  return { main, http, ports: portsOf(http), upstreams: new Map(upstreams) };
}

const sectionProblem = (main: readonly Directive[]): string | undefined =>
  blocksOf(main, 'events').length === 0 ? 'no "events" section in configuration' : undefined;

function validateBlock(directives: readonly Directive[], context: string): string | undefined {
  for (const directive of directives) {
    const { name, block } = directive;
    const problem = validateDirective(directive, context);
    if (problem !== undefined) return problem + directive.location;
    if (block === undefined || isTable(name)) continue;
    const inner = validateBlock(block, contextOf[name] ?? '');
    if (inner !== undefined) return inner;
  }
  return undefined;
}

function validateDirective({ name, args, block }: Directive, context: string): string | undefined {
  const known = knownDirectives.get(name);
  if (known === undefined) return `unknown directive "${name}"`;
  const here = known.find(({ contexts }) => contexts.includes(context));
  if (here === undefined) return `"${name}" directive is not allowed here`;
  if (here.hasBlock && block === undefined) return `directive "${name}" has no opening "{"`;
  if (!here.hasBlock && block !== undefined) return `directive "${name}" is not terminated by ";"`;
  if (!acceptsArgumentCount(here, args.length))
    return `invalid number of arguments in "${name}" directive`;
  return undefined;
}

const acceptsArgumentCount = ({ argumentCounts }: DirectiveSpec, count: number): boolean =>
  argumentCounts === '+' ? count > 0 : argumentCounts.includes(String(count));

function missingCertificate(files: Files, http: ConfigScope): string | undefined {
  for (const { block = [] } of blocksOf(http.directives, 'server')) {
    const path = directiveArgs({ directives: block, outer: http }, 'ssl_certificate')?.[0];
    if (path === undefined) continue;
    if (files.read(path) !== undefined) {
      const key = directiveArgs({ directives: block, outer: http }, 'ssl_certificate_key')?.[0];
      const problem = sslKeyPairError(files, path, key);
      if (problem === undefined) continue;
      return problem;
    }
    return (
      `cannot load certificate "${path}": BIO_new_file() failed (SSL: error:80000002:system library::` +
      `No such file or directory:calling fopen(${path}, r) error:10000080:BIO routines::no such file)`
    );
  }
  return undefined;
}

const upstreamOf = (block: readonly Directive[]): Upstream => ({
  servers: block
    .filter(({ name, args }) => name === 'server' && !args.includes('down'))
    .map(({ args }) => parseHostPort(args[0] ?? '')),
});

/** Parses `app:8080`. The port defaults to the scheme's. */
export function parseHostPort(text: string, defaultPort = 80): { host: string; port: number } {
  const [host = '', port] = text.split(':');
  return { host, port: port === undefined ? defaultPort : Number(port) };
}

interface Listening {
  readonly port: number;
  readonly isTls: boolean;
  readonly isDefault: boolean;
  readonly server: VirtualServer;
}

function portsOf(http: ConfigScope): ListenPort[] {
  const all = blocksOf(http.directives, 'server').flatMap(({ block = [] }) =>
    listeningOf(block, http),
  );
  return [...new Set(all.map(({ port }) => port))].map((number) => {
    const here = all.filter(({ port }) => port === number);
    const first = here.find(({ isDefault }) => isDefault) ?? here[0];
    const servers = [
      ...new Set([first, ...here].flatMap((one) => (one === undefined ? [] : [one.server]))),
    ];
    return { number, isTls: here.some(({ isTls }) => isTls), servers };
  });
}

function listeningOf(block: readonly Directive[], http: ConfigScope): Listening[] {
  const names = block.filter(({ name }) => name === 'server_name').flatMap(({ args }) => args);
  const server = { scope: { directives: block, outer: http }, names };
  const listens = block.filter(({ name }) => name === 'listen').map(({ args }) => args);
  return (
    (listens.length === 0 ? [['80']] : listens)
      // The simulated network has no IPv6, and no socket files.
      .filter(([at = '']) => !at.startsWith('[') && !at.startsWith('unix:'))
      .map(([at = '', ...options]) => ({
        port: Number(at.split(':').pop()) || 80,
        isTls: options.includes('ssl'),
        isDefault: options.includes('default_server') || options.includes('default'),
        server,
      }))
  );
}
