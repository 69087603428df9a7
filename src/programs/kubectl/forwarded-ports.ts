/**
 * Parses the port arguments of `kubectl port-forward`. The rules are those of kubectl
 * pkg/cmd/portforward/portforward.go.
 */
import type { Pod, Service } from '../../api/types.gen.ts';
import { cmdError } from './errors.ts';
import { strconvError } from '../../lib/go/strconv.ts';

/** A local port and the Pod's port. `local` is 0 until a free port is chosen. */
export interface ForwardedPort {
  local: number;
  readonly remote: number;
}

const isNumber = (text: string): boolean => /^[+-]?\d+$/.test(text);

/** Splits `local:remote`. In a word of any other form, the first part is both. */
function splitSides(word: string): { local: string; remote: string } {
  const [local = '', remote = local, ...more] = word.split(':');
  return { local, remote: more.length > 0 ? local : remote };
}

const isUdp = ({ protocol }: { readonly protocol?: string }): boolean => protocol === 'UDP';

/** Throws if a port has declarations, and all of them are for UDP. */
function rejectUdpOnly(
  remote: string,
  declarations: readonly { readonly protocol?: string }[],
): void {
  if (declarations.length > 0 && declarations.every(isUdp))
    throw cmdError(`UDP protocol is not supported for ${remote}`);
}

/** Translates Service ports into the Pod's ports. */
export function translateServicePorts(
  words: readonly string[],
  { metadata, spec }: Service,
  pod: Pod,
): readonly string[] {
  const ports = spec?.ports ?? [];
  const requests = words.map(splitSides).map(({ local, remote }) => {
    const number = isNumber(remote)
      ? Number(remote)
      : ports.find(({ name }) => name === remote)?.port;
    if (number === undefined)
      throw cmdError(`Service '${metadata.name}' does not have a named port '${remote}'`);
    const declarations = ports.filter(({ port }) => port === number);
    rejectUdpOnly(remote, declarations);
    return { local: local === remote ? String(number) : local, number, port: declarations[0] };
  });
  return requests.map(({ local, number, port }) => {
    if (port === undefined)
      throw cmdError(`Service ${metadata.name} does not have a service port ${number}`);
    const target = spec?.clusterIP === 'None' ? number : port.targetPort || number;
    const remote = String(typeof target === 'string' ? containerPort(pod, target) : target);
    return local === remote ? remote : `${local}:${remote}`;
  });
}

/** Converts a Pod's named ports to numbers. */
export function resolvePodPorts(words: readonly string[], pod: Pod): readonly string[] {
  const ports = pod.spec?.containers.flatMap((container) => container.ports ?? []) ?? [];
  const requests = words.map(splitSides);
  const resolve = (remote: string) =>
    isNumber(remote) ? remote : String(containerPort(pod, remote));
  for (const { remote } of ports.some(isUdp) ? requests : []) {
    const number = Number(resolve(remote));
    const declarations = ports.filter((port) => port.containerPort === number);
    rejectUdpOnly(remote, declarations);
  }
  return requests.map(({ local, remote }) => {
    if (remote === '') throw cmdError('remote port cannot be empty');
    return local === remote ? resolve(remote) : `${local}:${resolve(remote)}`;
  });
}

function containerPort({ metadata, spec }: Pod, wanted: string): number {
  for (const { ports = [] } of [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])]) {
    const found = ports.find(({ name }) => name === wanted);
    if (found !== undefined) return found.containerPort;
  }
  throw cmdError(`Pod '${metadata.name}' does not have a named port '${wanted}'`);
}

/** Follows client-go's parsePorts. */
export function parseForwardedPort(word: string): ForwardedPort {
  const parts = word.split(':');
  if (parts.length > 2) throw cmdError(`invalid port format '${word}'`);
  const [first = ''] = parts;
  const local = number16('local', parts.length === 2 && first === '' ? '0' : first);
  const remote = number16('remote', parts.at(-1) ?? '');
  if (remote === 0) throw cmdError('remote port must be > 0');
  return { local, remote };
}

function number16(side: string, text: string): number {
  const isNumber = /^\d+$/.test(text);
  if (isNumber && Number(text) <= 65_535) return Number(text);
  const problem = strconvError('ParseUint', text, isNumber ? 'value out of range' : undefined);
  throw cmdError(`error parsing ${side} port '${text}': ${problem}`);
}

/** Parses the listen addresses, sorted. `localhost` yields two, of which only one must work. */
export function parseAddresses(words: readonly string[]): readonly string[] {
  const found = new Set<string>();
  for (const word of words) {
    if (word === 'localhost') {
      found.add('127.0.0.1');
      found.add('::1');
    } else if (/^\d{1,3}(?:\.\d{1,3}){3}$/.test(word) || word.includes(':')) found.add(word);
    else throw cmdError(`${word} is not a valid IP`);
  }
  return [...found].sort();
}
