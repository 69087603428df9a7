/**
 * Resolves host names: first /etc/hosts, then the name servers in /etc/resolv.conf, with its search
 * list and `ndots`. Follows resolver(5).
 *
 * Simplified (DNS): Programs look up only IPv4 addresses.
 */
import type { Coroutine } from '../../kernel/index.ts';
import { Inbox } from '../processes/inbox.ts';
import { select } from '../processes/program.ts';
import type { Process } from '../processes/process.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { isIp } from './address.ts';
import { type DnsAnswer, isDnsAnswer, type RecordType } from './dns.ts';
import { noteHollowHost } from './hollow-notes.ts';
import { readHosts } from './hosts-file.ts';

export interface ResolverConfig {
  readonly servers: readonly string[];
  readonly search: readonly string[];
  readonly ndots: number;
  readonly timeoutMs: number;
  readonly attempts: number;
}

/** Reads a process's /etc/resolv.conf. As in libc, the default name server is the local machine. */
export function resolverConfig(process: Pick<Process, 'files'>): ResolverConfig {
  const text = process.files.read('/etc/resolv.conf') ?? '';
  const servers: string[] = [];
  let search: string[] = [];
  let options = '';
  for (const line of text.split('\n')) {
    const [key, ...words] = line.trim().split(/\s+/);
    if (key === 'nameserver' && words[0] !== undefined) servers.push(words[0]);
    else if (key === 'search' || key === 'domain') search = words;
    else if (key === 'options') options += ` ${words.join(' ')}`;
  }
  const option = (name: string, byDefault: number) =>
    Number(new RegExp(`\\b${name}:(\\d+)`).exec(options)?.[1] ?? byDefault);
  return {
    servers: servers.length > 0 ? servers.slice(0, 3) : ['127.0.0.1'],
    search,
    ndots: option('ndots', 1),
    timeoutMs: option('timeout', 5) * 1000,
    attempts: option('attempts', 2),
  };
}

/** The longest chain of CNAME records. It ends a cycle. */
const maxAliases = 8;

const dockerDesktopNote = (name: string): string =>
  `kubarium: only Docker Desktop defines ${name}, and the laptop runs Docker Engine. ` +
  (name.startsWith('kubernetes.')
    ? 'Add the name to /etc/hosts, with the address of your Ingress or of a node.\n'
    : `Use docker run --add-host ${name}:host-gateway. In a Pod, use the laptop's IP address, or host.minikube.internal in minikube.\n`);

/** Whether a name is `localhost` or below it. curl and browsers resolve those without DNS (RFC 6761). */
export const isLocalhostName = (name: string): boolean => /(^|\.)localhost\.?$/i.test(name);

/**
 * Resolves a name to an address. Returns undefined if there is none, or if no server responds
 * before the time `deadline`.
 */
export function* resolve(
  process: Process,
  name: string,
  deadline = Infinity,
): Coroutine<string | undefined> {
  return (yield* resolveAll(process, name, deadline))[0];
}

/** Like `resolve`, for all addresses of a name. */
export function* resolveAll(
  process: Process,
  name: string,
  deadline = Infinity,
): Coroutine<string[]> {
  return (yield* resolveWithTtl(process, name, deadline)).ips;
}

/** Like `resolveAll`, with the time for which a program may keep the answer. */
export function* resolveWithTtl(
  process: Process,
  name: string,
  deadline: number,
  aliasesLeft = maxAliases,
): Coroutine<{ readonly ips: string[]; readonly ttlMs: number }> {
  const uncached = (...ips: string[]) => ({ ips, ttlMs: 0 });
  const { fleet } = process.machine;
  if (fleet !== undefined) noteHollowHost(process, fleet, name);
  if (isIp(name)) return uncached(name);
  // The C library reads 127.1 as 127.0.0.1.
  const padded = name.replace(/^\d+(?=\.\d+$)/, '$&.0').replace(/^\d+\.\d+(?=\.\d+$)/, '$&.0');
  if (isIp(padded) && hasCorrection(process.machine, 'commandNames')) return uncached(padded);
  const known = addressInHosts(process, name);
  if (known !== undefined) return uncached(known);
  const config = resolverConfig(process);
  for (const candidate of searchCandidates(name, config)) {
    const answer = yield* queryServers(process, config, candidate, deadline);
    // No server responds, so the other candidates would fail too.
    if (answer === undefined) return uncached();
    const addresses = answer.records.filter(({ type }) => type === 'A');
    if (addresses[0] !== undefined)
      return { ips: addresses.map(({ data }) => data), ttlMs: addresses[0].ttl * 1000 };
    const alias = answer.records.find(({ type }) => type === 'CNAME');
    if (alias === undefined) continue;
    if (aliasesLeft === 0) return uncached();
    return yield* resolveWithTtl(process, `${alias.data}.`, deadline, aliasesLeft - 1);
  }
  if (name.endsWith('.docker.internal')) process.printError(dockerDesktopNote(name));
  return uncached();
}

/** Returns the names to try, in order. */
export function searchCandidates(
  name: string,
  { search, ndots }: Pick<ResolverConfig, 'search' | 'ndots'>,
): readonly string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const searched = search.map((domain) => `${name}.${domain.replace(/\.$/, '')}`);
  const dots = name.split('.').length - 1;
  return dots >= ndots ? [name, ...searched] : [...searched, name];
}

/** Looks up a name in /etc/hosts, without using the network. */
export function addressInHosts(process: Process, name: string): string | undefined {
  return readHosts(process.files).find(({ ip, names }) => isIp(ip) && names.includes(name))?.ip;
}

/**
 * Queries each server in turn, with the configured attempts. Returns undefined if none responds.
 */
function* queryServers(
  process: Process,
  config: ResolverConfig,
  name: string,
  deadline: number,
): Coroutine<DnsAnswer | undefined> {
  let last: DnsAnswer | undefined;
  for (let attempt = 0; attempt < config.attempts; attempt++) {
    for (const server of config.servers) {
      const timeoutMs = Math.min(config.timeoutMs, deadline - process.site.now);
      if (timeoutMs <= 0) return last;
      const answer = yield* queryServer(process, server, name, 'A', timeoutMs);
      if (answer === undefined) continue;
      last = answer;
      if (answer.code === 'NOERROR' || answer.code === 'NXDOMAIN') return answer;
    }
  }
  return last;
}

/** Sends one query to one server. Returns undefined on timeout. */
export function* queryServer(
  process: Process,
  server: string,
  name: string,
  recordType: RecordType,
  timeoutMs: number,
): Coroutine<DnsAnswer | undefined> {
  const inbox = new Inbox<DnsAnswer>();
  const id = process.site.randomFor('DNS query', name).below(65_536);
  const socket = process.net.openUdp(process, 0, ({ payload }) => {
    if (isDnsAnswer(payload) && payload.id === id) inbox.push(payload);
  });
  if (socket === undefined) return undefined;
  try {
    const query = { type: 'dns-query', id, name, recordType };
    socket.send({ ip: server, port: 53 }, query, `DNS ${recordType}? ${name}`);
    const selected = yield* select([inbox], timeoutMs);
    return selected?.value as DnsAnswer | undefined;
  } finally {
    socket.close();
  }
}
