/** Validation checks that many kinds share. Each appends its errors to the `errors` argument. */
import { invalid, notSupported, required, type FieldError } from '../field.ts';
import { isDnsSubdomain, isPortName, isPortNumber, type Rule } from '../names.ts';

export type Errors = FieldError[];

const knownValid = new WeakSet<object>();

/**
 * Validates a part that many objects share by reference, such as a template's ports in all its
 * Pods. A frozen part that passed once is skipped later. An invalid part is reported each time.
 */
export function checkShared<T extends object>(
  errors: Errors,
  part: T | undefined | null,
  path: string,
  check: (errors: Errors, part: T, path: string) => void,
): void {
  if (part === undefined || part === null || knownValid.has(part)) return;
  const before = errors.length;
  check(errors, part, path);
  if (errors.length === before && Object.isFrozen(part)) knownValid.add(part);
}

export const negativeMessage = 'must be greater than or equal to 0';
export const notPositiveMessage = 'must be greater than zero';

/** Adds one error for each message that `rule` returns. */
export function checkRule(errors: Errors, path: string, value: string, rule: Rule): void {
  for (const message of rule(value)) errors.push(invalid(path, value, message));
}

export function checkRequired(errors: Errors, path: string, value: string | undefined): boolean {
  if (value !== undefined && value !== '') return true;
  errors.push(required(path));
  return false;
}

/** Requires 0 or more. An absent value passes. */
export function checkNotNegative(errors: Errors, path: string, value: number | undefined): void {
  if (value !== undefined && value < 0) errors.push(invalid(path, value, negativeMessage));
}

/** Requires one of `supported`. An empty value is reported as `Required value`. */
export function checkOneOf(
  errors: Errors,
  path: string,
  value: string | undefined,
  supported: readonly string[],
): void {
  if (value === undefined || value === '') errors.push(required(path));
  else if (!supported.includes(value)) errors.push(notSupported(path, value, supported));
}

/** Like `checkOneOf` for an optional field: an absent value passes, an empty one does not. */
export function checkAmong(
  errors: Errors,
  path: string,
  value: string | undefined,
  supported: readonly string[],
): void {
  if (value !== undefined && !supported.includes(value))
    errors.push(notSupported(path, value, supported));
}

/** @param why text appended to the message after the limit. */
export function checkAtMost(
  errors: Errors,
  path: string,
  value: number | undefined,
  max: number,
  why = '',
): void {
  if (value !== undefined && value > max)
    errors.push(invalid(path, value, `must be less than or equal to ${max}${why}`));
}

/** Requires a domain-prefixed path, as in controller names: `k8s.io/ingress-nginx`. */
export function checkDomainPath(errors: Errors, path: string, value: string): void {
  if (!checkRequired(errors, path, value)) return;
  const [, domain] = /^([^/]+)\/./.exec(value) ?? [];
  if (domain !== undefined) checkRule(errors, path, domain, isDnsSubdomain);
  else errors.push(invalid(path, value, 'must be a domain-prefixed path (such as "acme.io/foo")'));
}

/** Requires a valid port number or port name. */
export function checkPort(errors: Errors, path: string, port: number | string | undefined): void {
  const messages = typeof port === 'string' ? isPortName(port) : isPortNumber(port ?? 0);
  for (const message of messages) errors.push(invalid(path, port ?? 0, message));
}

export const protocols = ['SCTP', 'TCP', 'UDP'] as const;

/** Whether `net.ParseIP` accepts the text as an IPv4 or IPv6 address. */
export const isIp = (text: string): boolean => isIpv4(text) || isIpv6(text);

const octet = '(?:25[0-5]|2[0-4]\\d|[01]?\\d?\\d)';
const ipv4 = new RegExp(`^${octet}(?:\\.${octet}){3}$`);

export const isIpv4 = (text: string): boolean => ipv4.test(text);

export function isIpv6(text: string): boolean {
  if (!text.includes(':') || !/^[0-9a-fA-F:.]+$/.test(text)) return false;
  const halves = text.split('::');
  if (halves.length > 2) return false;
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  const tail = groups.at(-1) ?? '';
  const hasV4 = tail.includes('.');
  if (hasV4 && !isIpv4(tail)) return false;
  const plain = hasV4 ? groups.slice(0, -1) : groups;
  const count = plain.length + (hasV4 ? 2 : 0);
  if (!plain.every((group) => /^[0-9a-fA-F]{1,4}$/.test(group))) return false;
  return halves.length === 2 ? count < 8 : count === 8;
}

/** Whether the text is an address with a prefix length. */
export function isCidr(text: string): boolean {
  const [address = '', bits = '', ...rest] = text.split('/');
  if (rest.length > 0 || !/^\d{1,3}$/.test(bits)) return false;
  if (isIpv4(address)) return Number(bits) <= 32;
  return isIpv6(address) && Number(bits) <= 128;
}

export const ipMessage = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';

export const cidrMessage = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';
