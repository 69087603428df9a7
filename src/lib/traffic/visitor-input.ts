/** Identifies and validates `visitors` inputs. */
import { isObject } from '../json.ts';
import {
  maxVisitorRate,
  type VisitorStream,
  type VisitorsInput,
  type VisitorTarget,
} from './visitors.ts';

export const minVisitorRate = 0.1;
export const maxPaths = 100;

/** Returns the id of a target's stream. A target has one, whatever its port, host and paths. */
export const visitorStreamId = (
  { kind, namespace, name, cluster }: VisitorTarget,
  firstCluster?: string,
): string =>
  `${kind}/${namespace}/${name}${cluster === undefined || cluster === firstCluster ? '' : `@${cluster}`}`;

const isName = (value: unknown): boolean =>
  typeof value === 'string' && /^[\w.:-]{1,253}$/.test(value);
const isPath = (value: unknown): boolean =>
  typeof value === 'string' && /^\/\S{0,2000}$/.test(value);

function isTarget(to: unknown): boolean {
  if (!isObject(to)) return false;
  const { kind, namespace, name, cluster = name, host = name, port = 80, paths = ['/'] } = to;
  return (
    (kind === 'Service' || kind === 'Ingress') &&
    [namespace, name, cluster, host].every(isName) &&
    Number.isInteger(port) &&
    Number(port) > 0 &&
    Number(port) <= 65_535 &&
    Array.isArray(paths) &&
    paths.length > 0 &&
    paths.length <= maxPaths &&
    paths.every(isPath)
  );
}

/** Whether an untrusted input has the right types. The world refuses wrong values with a message. */
export const hasVisitorsShape = ({ to, rate }: Record<string, unknown>): boolean =>
  typeof rate === 'number' &&
  isObject(to) &&
  ['kind', 'namespace', 'name'].every((field) => typeof to[field] === 'string');

/** Returns the requests a second of all visitors, without `hey`. */
export function totalRate(streams: readonly Pick<VisitorStream, 'to' | 'rate'>[]): number {
  const total = streams.reduce((sum, { to, rate }) => sum + (to === undefined ? 0 : rate), 0);
  return Number(total.toFixed(3));
}

/** Returns the reason why a world with these streams refuses an input, if it does. */
export function visitorsProblem(
  { to, rate }: VisitorsInput,
  streams: Iterable<VisitorStream>,
  firstCluster?: string,
): string | undefined {
  if (!isTarget(to))
    return 'the target must be a Service or an Ingress, with a valid name, port, host and paths';
  if (rate === 0) return undefined;
  if (!(rate >= minVisitorRate && rate <= maxVisitorRate))
    return `the rate must be from ${minVisitorRate} to ${maxVisitorRate} requests a second, not ${rate}`;
  const id = visitorStreamId(to, firstCluster);
  const total = totalRate([...[...streams].filter((other) => other.id !== id), { to, rate }]);
  return total > maxVisitorRate
    ? `all visitors together may send ${maxVisitorRate} requests a second, and this would make ${total}`
    : undefined;
}
