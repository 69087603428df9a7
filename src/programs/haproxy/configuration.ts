/** Parses the parts of haproxy.cfg that a TCP proxy needs. See HAProxy's configuration.txt. */
import { parseGoDuration } from '../../lib/go/duration.ts';
import type { Endpoint } from '../../host/index.ts';
import { type GivenSetting, settingType } from '../../lib/settings.ts';
import { haproxyDirectives, serverSwitch } from './settings.ts';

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
  readonly binds: Endpoint[];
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

export interface HaproxyConfig {
  readonly proxies: readonly Proxy[];
  /** All keywords that it uses, by their names in `haproxyDirectives`. */
  readonly settings: readonly GivenSetting[];
}

const isKnown = (name: string): boolean => settingType(haproxyDirectives, name) !== undefined;

/** Parses a configuration. Returns an error message if it is invalid. */
export function readConfiguration(
  path: string,
  text: string,
  lookup: Lookup,
): HaproxyConfig | string {
  const proxies: Proxy[] = [];
  const settings: GivenSetting[] = [];
  let isInOtherSection = false;
  for (const [i, line] of text.split('\n').entries()) {
    const words = line.replace(/#.*/, '').trim().split(/\s+/);
    const [kind = '', name = ''] = words;
    const proxy = proxies.at(-1);
    if (/^(global|defaults|frontend|backend|listen)$/.test(kind)) {
      const defaults = proxies.findLast((each) => each.kind === 'defaults');
      const usual = { connectMs: 5_000, retries: 3, serverDefaults: [] };
      proxies.push({ ...usual, ...defaults, kind, name, binds: [], servers: [] });
      isInOtherSection = false;
    } else if (kind !== '' && !isKnown(kind) && isKnown(`section.${kind}`)) {
      settings.push([`section.${kind}`, '']);
      isInOtherSection = true;
    } else if (kind !== '' && !isInOtherSection) {
      const given = proxy ? settingsOf(proxy, words) : `unknown keyword '${kind}' out of section.`;
      const problem = typeof given === 'string' ? given : set(proxy as Proxy, words, lookup);
      if (problem !== undefined) return `parsing [${path}:${i + 1}]: ${problem}`;
      settings.push(...(given as GivenSetting[]));
    }
  }
  const lost = proxies.find((proxy) => backendOf(proxies, proxy) === undefined);
  if (lost === undefined) return { proxies, settings };
  return `Proxy '${lost.name}': unable to find required default_backend: '${lost.backend}'.`;
}

/** Returns the section whose servers receive a proxy's connections. */
export const backendOf = (all: readonly Proxy[], proxy: Proxy): Proxy | undefined =>
  proxy.backend === undefined
    ? proxy
    : all.find(({ kind, name }) => kind !== 'frontend' && name === proxy.backend);

const balanceAlgorithms =
  /^($|(roundrobin|static-rr|leastconn|first|hash|source|uri|url_param|hdr|random|rdp-cookie|sticky|log-hash)\b)/;

/** Returns the settings of a line, or an error message if HAProxy does not know one of them. */
function settingsOf({ kind }: Proxy, words: readonly string[]): GivenSetting[] | string {
  const isNegated = words[0] === 'no';
  const [keyword = '', ...rest] = isNegated ? words.slice(1) : words;
  const hasTwoWords = kind !== 'global' && /^(option|timeout|http-check)$/.test(keyword);
  const name = hasTwoWords
    ? `${keyword}.${rest.shift()}`
    : kind === 'global'
      ? `global.${keyword}`
      : keyword;
  if (!isKnown(name))
    return keyword === 'option'
      ? `unknown option '${words.at(isNegated ? 2 : 1)}'.`
      : `unknown keyword '${name.replace('global.', '').replace('.', ' ')}' in '${kind}' section`;
  const value = isNegated ? 'no' : rest.join(',');
  if (name === 'mode' && !/^(tcp|http|log)$/.test(value)) return `unknown proxy mode '${value}'.`;
  if (name === 'balance' && !balanceAlgorithms.test(value))
    return "balance only supports 'roundrobin', 'static-rr', 'leastconn', 'source', 'uri', 'url_param', 'hdr(name)' and 'rdp-cookie(name)' options.";
  const settings: GivenSetting[] = [[name, value]];
  if (name === 'bind' && rest.length > 1) settings.push(['bind.options', '']);
  const options = name === 'server' ? rest.slice(2) : name === 'default-server' ? rest : [];
  for (let option = options.shift(); option !== undefined; option = options.shift()) {
    if (!isKnown(`server.${option}`)) return `'${name}' : unknown keyword '${option}'.`;
    settings.push([`server.${option}`, serverSwitch.test(option) ? '' : (options.shift() ?? '')]);
  }
  return settings;
}

/** Applies one line to its section. Returns an error message if it is invalid. */
function set(proxy: Proxy, [keyword = '', ...rest]: string[], lookup: Lookup): string | undefined {
  const [first = '', second = ''] = rest;
  const path = rest.find((word) => word.startsWith('/'));
  if (keyword === 'server') return addServer(proxy, rest, lookup);
  if (keyword === 'bind') {
    for (const address of first.split(',')) {
      const [, host = '', port] = /^(.*):(\d+)$/.exec(address) ?? [];
      if (port === undefined) return `'bind' : missing port specification in '${address}'`;
      const ip = /^(\*?|::|\[::\])$/.test(host) ? '0.0.0.0' : lookup(host);
      if (ip === undefined) return `'bind' : invalid address: '${host}' in '${address}'`;
      proxy.binds.push({ ip, port: Number(port) });
    }
  } else if (keyword === 'default_backend') proxy.backend = first;
  else if (keyword === 'default-server') proxy.serverDefaults = rest;
  else if (keyword === 'retries') proxy.retries = Number(first);
  else if (keyword === 'timeout' && first === 'connect') proxy.connectMs = msOf(second);
  else if (keyword === 'timeout' && first === 'check') proxy.checkMs = msOf(second);
  else if (keyword === 'http-check' && first === 'connect')
    proxy.checksOverTls = rest.includes('ssl');
  else if (/^(option httpchk|http-check send)$/.test(`${keyword} ${first}`))
    proxy.checkPath = path ?? '/';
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
