/**
 * Resolves an image name by asking a registry's hosts in turn, directly or through a proxy.
 * Upstream: core/remotes/docker/resolver.go.
 *
 * Simplified (Container images; note registryProxy): There are no HTTP proxies. A pull through one fails as if nothing
 * listened there.
 */
import type { Machine } from '../../machine.ts';
import { isInCidr, isIp, isPublic } from '../../net/address.ts';
import { readHosts } from '../../net/hosts-file.ts';
import { findPublicImage } from '../distribution/hub.ts';
import type { Image } from '../image.ts';
import { type ImageReference, fullNameOf } from '../reference.ts';
import type { ImageRegistry } from '../registry.ts';
import { findStandIn } from '../stand-ins.ts';
import { type RegistryHost, isLocalhost } from './registry-hosts.ts';
import { showNote } from '../../notes/not-simulated.ts';
import { isHubMirror } from '../known-images.ts';

/** Why a host did not serve an image. */
export interface ResolveError {
  /** `lacking` means that the real registry may have the image, but Kubarium does not. */
  readonly kind: 'request' | 'not-found' | 'lacking';
  readonly message: string;
  readonly host: string;
  /** The time spent waiting for a connection that timed out. */
  readonly waitedMs: number;
}

export interface Resolution {
  readonly image: Image | undefined;
  /** The errors of the hosts that were tried without success, in order. */
  readonly errors: readonly ResolveError[];
}

/** The machine that pulls, and the environment of the process that does it. */
export interface RegistryClient {
  readonly machine: Machine;
  readonly env: Readonly<Record<string, string>>;
  readonly registry: ImageRegistry;
}

const timeout = 'i/o timeout';
const refused = 'connect: connection refused';

/** Returns why a connection to `name:port` fails, or undefined if it succeeds. */
function dialProblem(
  { machine, registry }: RegistryClient,
  name: string,
  port: string,
): string | undefined {
  const { ip = isIp(name) ? name : undefined, problem } = machine.reach(name);
  if (ip === undefined) {
    if (name === 'localhost') return `dial tcp 127.0.0.1:${port}: ${refused}`;
    return registry.hasHost(name)
      ? undefined
      : `dial tcp: lookup ${name} on 127.0.0.53:53: no such host`;
  }
  let why = problem && { timeout, refused }[problem];
  if (isPublic(ip)) why ??= port === '443' || port === '80' ? undefined : timeout;
  else if (isLocalhost(ip) || ip === '192.168.56.1') why = refused;
  else if (readHosts(machine.files).some((line) => line.ip === ip)) why = refused;
  else why = isInCidr(ip, `${machine.description.ip}/24`) ? 'connect: no route to host' : timeout;
  return why && `dial tcp ${ip}:${port}: ${why}`;
}

/** Returns the proxy for a host as `name:port`, by the rules of Go's `ProxyFromEnvironment`. */
export function proxyFor(
  env: RegistryClient['env'],
  { scheme, host }: Pick<RegistryHost, 'scheme' | 'host'>,
): string | undefined {
  const variable = (name: string): string => env[name.toUpperCase()] || env[name] || '';
  const proxy = variable(`${scheme}_proxy`);
  if (proxy === '' || isLocalhost(host)) return undefined;
  const [name = '', port = scheme === 'http' ? '80' : '443'] = host.split(':');
  const isExempt = (entry: string): boolean => {
    if (entry === '*') return true;
    if (entry.includes('/')) return isIp(name) && isInCidr(name, entry);
    const [domain = '', only = port] = entry.replace(/^\*\./, '.').split(':');
    const suffix = domain.startsWith('.') ? domain : `.${domain}`;
    return domain !== '' && only === port && (name === domain || name.endsWith(suffix));
  };
  const entries = variable('no_proxy').toLowerCase().split(',');
  if (entries.some((entry) => isExempt(entry.trim()))) return undefined;
  const address =
    proxy
      .replace(/^\w+:\/\//, '')
      .replace(/^[^/]*@/, '')
      .split('/')[0] ?? '';
  return address.includes(':') ? address : `${address}:${proxy.startsWith('https:') ? 443 : 80}`;
}

function connectProblem(client: RegistryClient, target: RegistryHost): string | undefined {
  const proxy = proxyFor(client.env, target);
  const [name = '', port = target.scheme === 'http' ? '80' : '443'] = (proxy ?? target.host).split(
    ':',
  );
  const problem = dialProblem(client, name, port);
  if (proxy === undefined) return problem;
  showNote(client.machine, 'registryProxy', { proxy });
  return `proxyconnect tcp: ${problem ?? `the proxy ${proxy} is not simulated in Kubarium`}`;
}

export const accessDenied =
  'pull access denied, repository does not exist or may require authorization';

/** Returns the answer of a registry on the internet, without sending a packet. */
export function askHost(
  client: RegistryClient,
  target: RegistryHost,
  reference: ImageReference,
): Image | ResolveError {
  const { scheme, host, path: root } = target;
  const { domain, path, tag = 'latest', digest } = reference;
  const fail = (kind: ResolveError['kind'], message: string): ResolveError => ({
    kind,
    message,
    host,
    waitedMs: message.endsWith(timeout) ? target.dialTimeoutMs : 0,
  });
  const problem = connectProblem(client, target);
  if (problem === undefined && isHubMirror(host))
    showNote(client.machine, 'registryMirror', { host });
  if (problem !== undefined) {
    const isMirror = host !== domain && host !== 'registry-1.docker.io';
    const url = `${scheme}://${host}${root}/${path}/manifests/${digest ?? tag}${isMirror ? `?ns=${domain}` : ''}`;
    return fail('request', `failed to do request: Head "${url}": ${problem}`);
  }
  // What follows `/v2` in the root is the start of the repository's path.
  const repository = `${host.replace(/:(80|443)$/, '')}${root.slice('/v2'.length)}/${path}`;
  const found = /^\/v2($|\/(?!.*\/v2$))/.test(root)
    ? findPublicImage(client, repository, reference)
    : 'not-found';
  if (typeof found !== 'string') return found;
  if (found === 'denied')
    return fail(
      'request',
      `${accessDenied}: server message: insufficient_scope: authorization failed`,
    );
  return fail(found, `${fullNameOf(reference)}: not found`);
}

/** Whether a host's capabilities allow it to answer for a tag or a digest. */
export const mayResolve = ({ capabilities }: RegistryHost, { digest }: ImageReference): boolean =>
  capabilities.includes('pull') && (digest !== undefined || capabilities.includes('resolve'));

/**
 * Asks each host that may resolve the reference, until one has the image.
 * If none has it, returns its stand-in, if there is one.
 */
export function resolveImage(
  client: RegistryClient,
  hosts: readonly RegistryHost[],
  reference: ImageReference,
): Resolution {
  const errors: ResolveError[] = [];
  for (const host of hosts) {
    if (!mayResolve(host, reference)) continue;
    const answer = askHost(client, host, reference);
    if (!('kind' in answer)) return { image: answer, errors };
    errors.push(answer);
  }
  const standIn = findStandIn(client.machine, reference);
  return { image: standIn, errors: standIn === undefined ? errors : [] };
}

/**
 * Returns the error that a failed resolution reports. A registry's answer outranks a failed
 * request, and the answer of a registry that has no such image outranks Kubarium's guess.
 */
export function mainError({ errors }: Resolution): Pick<ResolveError, 'kind' | 'message'> {
  const last = errors.at(-1);
  if (last?.kind === 'lacking') return last;
  const isAnswered = last?.kind === 'not-found' || last?.message.startsWith('pull access') === true;
  return (
    (isAnswered ? undefined : errors.find(({ kind }) => kind === 'lacking')) ??
    errors.find(({ kind }) => kind === 'not-found') ??
    errors.find(({ kind }) => kind === 'request') ?? {
      kind: 'not-found',
      message: 'no resolve hosts: not found',
    }
  );
}
