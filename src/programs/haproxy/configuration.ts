/** Parses the parts of haproxy.cfg that a TCP proxy needs. See HAProxy's configuration.txt. */
import { parseGoDuration } from '../../lib/go/duration.ts';
import type { Endpoint } from '../../host/index.ts';

export interface ServerConfiguration {
  readonly name: string;
  readonly endpoint: Endpoint;
  readonly isChecked: boolean;
  readonly isCheckedOverTls: boolean;
  /** The intervals between checks: while the server is up, changing state, and down. */
  readonly intervalMs: number;
  readonly fastIntervalMs: number;
  readonly downIntervalMs: number;
  /** The numbers of consecutive checks that mark it down, and up. */
  readonly fall: number;
  readonly rise: number;
  /** Whether its connections are closed when it is marked down. */
  readonly shutsSessionsDown: boolean;
}

/** A section: `frontend`, `backend`, or `listen`, which is both. */
export interface Proxy {
  readonly kind: string;
  readonly name: string;
  readonly ports: number[];
  readonly servers: ServerConfiguration[];
  backend?: string;
  /** The path of the HTTP check. Without it, a TCP connection is enough. */
  checkPath?: string;
  /** `http-check connect ssl`. */
  checksOverTls?: boolean;
  checkMs?: number;
  connectMs: number;
  retries: number;
  serverDefaults: readonly string[];
}

type Lookup = (host: string) => string | undefined;

const msOf = (text: string): number =>
  Math.max(1, /^\d+$/.test(text) ? Number(text) : (parseGoDuration(text) ?? 2_000));

/** Parses a configuration. Returns its sections, or an error message. */
export function readConfiguration(path: string, text: string, lookup: Lookup): Proxy[] | string {
  const proxies: Proxy[] = [];
  for (const [i, line] of text.split('\n').entries()) {
    const words = line.replace(/#.*/, '').trim().split(/\s+/);
    const [kind = '', name = ''] = words;
    const proxy = proxies.at(-1);
    if (/^(global|defaults|frontend|backend|listen)$/.test(kind)) {
      const defaults = proxies.findLast((each) => each.kind === 'defaults');
      const usual = { connectMs: 5_000, retries: 3, serverDefaults: [] };
      proxies.push({ ...usual, ...defaults, kind, name, ports: [], servers: [] });
    } else if (kind !== '' && proxy?.kind !== 'global') {
      const problem = proxy
        ? set(proxy, words, lookup)
        : `unknown keyword '${kind}' out of section.`;
      if (problem !== undefined) return `parsing [${path}:${i + 1}]: ${problem}`;
    }
  }
  const lost = proxies.find((proxy) => backendOf(proxies, proxy) === undefined);
  if (lost === undefined) return proxies;
  return `Proxy '${lost.name}': unable to find required default_backend: '${lost.backend}'.`;
}

/** Returns the section whose servers receive a proxy's connections. */
export const backendOf = (all: readonly Proxy[], proxy: Proxy): Proxy | undefined =>
  proxy.backend === undefined
    ? proxy
    : all.find(({ kind, name }) => kind !== 'frontend' && name === proxy.backend);

/** Applies one line to its section. Returns an error message if it is invalid. */
function set(proxy: Proxy, [keyword = '', ...rest]: string[], lookup: Lookup): string | undefined {
  const [first = '', second = ''] = rest;
  const path = rest.find((word) => word.startsWith('/'));
  if (keyword === 'server') return addServer(proxy, rest, lookup);
  if (keyword === 'bind') {
    const port = /:(\d+)$/.exec(first)?.[1];
    if (port === undefined) return `'bind' : missing port specification in '${first}'`;
    proxy.ports.push(Number(port));
  } else if (keyword === 'default_backend') proxy.backend = first;
  else if (keyword === 'default-server') proxy.serverDefaults = rest;
  else if (keyword === 'retries') proxy.retries = Number(first);
  else if (keyword === 'timeout' && first === 'connect') proxy.connectMs = msOf(second);
  else if (keyword === 'timeout' && first === 'check') proxy.checkMs = msOf(second);
  else if (first === 'connect') proxy.checksOverTls = rest.includes('ssl');
  else if (first === 'httpchk' || first === 'send') proxy.checkPath = path ?? '/';
  else if (
    !/^(mode|balance|option|timeout|log|maxconn|stats|errorfile|(http|tcp)-\w+)$/.test(keyword)
  ) {
    return `unknown keyword '${keyword}' in '${proxy.kind}' section`;
  }
  return undefined;
}

function addServer(proxy: Proxy, words: readonly string[], lookup: Lookup): string | undefined {
  const [name = '', address = '', ...own] = words;
  const [, host, port] = /^(.+):(\d+)$/.exec(address) ?? [];
  if (host === undefined) return "'server' expects <name> and <addr>[:<port>] as arguments.";
  const ip = lookup(host);
  if (ip === undefined)
    return `'server ${proxy.name}/${name}' : could not resolve address '${host}'.`;
  const options = [...proxy.serverDefaults, ...own];
  const value = (option: string) => options.findLast((_, i) => options[i - 1] === option);
  const interval = value('inter') ?? '2s';
  proxy.servers.push({
    name,
    endpoint: { ip, port: Number(port) },
    isCheckedOverTls: options.includes('check-ssl') || options.includes('ssl'),
    isChecked: options.includes('check'),
    intervalMs: msOf(interval),
    fastIntervalMs: msOf(value('fastinter') ?? interval),
    downIntervalMs: msOf(value('downinter') ?? interval),
    fall: Number(value('fall') ?? 3),
    rise: Number(value('rise') ?? 2),
    shutsSessionsDown: value('on-marked-down') === 'shutdown-sessions',
  });
  return undefined;
}
