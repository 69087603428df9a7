/**
 * Parses the port arguments of `kubectl port-forward`. Follows kubectl pkg/cmd/portforward and
 * client-go tools/portforward.
 */
import type { Pod, Service } from '../../api/types.gen.ts';
import { cmdError } from './errors.ts';
import { strconvError } from '../../lib/go/strconv.ts';

/** A local port and the Pod's port. `local` is 0 until a free port is chosen. */
export interface ForwardedPort {
  local: number;
  readonly remote: number;
}

/** Splits `8080:80` into the local and the remote port. */
function split(word: string): readonly [string, string] {
  const parts = word.split(':');
  return parts.length === 2 ? [parts[0] ?? '', parts[1] ?? ''] : [parts[0] ?? '', parts[0] ?? ''];
}

const isNumber = (text: string): boolean => /^[+-]?\d+$/.test(text);

/** Translates Service ports into the Pod's ports (translateServicePortToTargetPort). */
export function translateServicePorts(
  words: readonly string[],
  { metadata, spec }: Service,
  pod: Pod,
): readonly string[] {
  const declared = spec?.ports ?? [];
  const named = (text: string): number => {
    if (isNumber(text)) return Number(text);
    const found = declared.find(({ name }) => name === text)?.port;
    if (found !== undefined) return found;
    throw cmdError(`Service '${metadata.name}' does not have a named port '${text}'`);
  };
  checkUdpPorts(
    words,
    named,
    declared.map(({ port, protocol }) => ({ port, protocol })),
  );
  return words.map((word) => {
    const [local, remote] = split(word);
    const number = named(remote);
    const found = declared.find(({ port }) => port === number);
    if (found === undefined) {
      throw cmdError(`Service ${metadata.name} does not have a service port ${number}`);
    }
    const { targetPort = 0 } = found;
    let podPort = number;
    if (spec?.clusterIP !== 'None') {
      if (typeof targetPort === 'string') podPort = containerPort(pod, targetPort);
      else if (targetPort !== 0) podPort = targetPort;
    }
    const localPort = local === remote ? String(number) : local;
    return localPort === String(podPort) ? localPort : `${localPort}:${podPort}`;
  });
}

/** Converts a Pod's named ports to numbers (convertPodNamedPortToNumber). */
export function resolvePodPorts(words: readonly string[], pod: Pod): readonly string[] {
  const named = (text: string) => (isNumber(text) ? Number(text) : containerPort(pod, text));
  const declared = (pod.spec?.containers ?? []).flatMap(({ ports = [] }) =>
    ports.map(({ containerPort: port, protocol }) => ({ port, protocol })),
  );
  if (declared.some(({ protocol }) => protocol === 'UDP')) checkUdpPorts(words, named, declared);
  return words.map((word) => {
    const [local, remote] = split(word);
    if (remote === '') throw cmdError('remote port cannot be empty');
    const number = isNumber(remote) ? remote : String(named(remote));
    return local === remote ? number : `${local}:${number}`;
  });
}

function containerPort({ metadata, spec }: Pod, wanted: string): number {
  for (const { ports = [] } of [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])]) {
    const found = ports.find(({ name }) => name === wanted);
    if (found !== undefined) return found.containerPort;
  }
  throw cmdError(`Pod '${metadata.name}' does not have a named port '${wanted}'`);
}

interface Declared {
  readonly port: number;
  readonly protocol?: string | undefined;
}

function checkUdpPorts(
  words: readonly string[],
  named: (text: string) => number,
  declared: readonly Declared[],
): void {
  const has = (number: number, isUdp: boolean) =>
    declared.some(
      ({ port, protocol = 'TCP' }) => port === number && (protocol === 'UDP') === isUdp,
    );
  for (const word of words) {
    const [, remote] = split(word);
    const number = named(remote);
    if (has(number, true) && !has(number, false)) {
      throw cmdError(`UDP protocol is not supported for ${remote}`);
    }
  }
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
