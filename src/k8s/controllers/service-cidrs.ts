/**
 * Protects a ServiceCIDR from deletion while Services have addresses in it, and sets its Ready
 * condition. The rules are those of pkg/controller/servicecidrs/servicecidrs_controller.go.
 */
import type { ApiObject } from '../../api/object.ts';
import type { IPAddress, ServiceCIDR } from '../../api/types.gen.ts';
import { formatTime, parseTime } from '../../kernel/calendar.ts';
import {
  type ApiWrite,
  defineController,
  enqueueSelf,
  nothingToDo,
  type Reason,
  type ReconcileResult,
  type ReconcileView,
} from '../client/index.ts';
import { findCondition } from './condition.ts';

const finalizer = 'networking.k8s.io/service-cidr-finalizer';
/** The time that API servers may need to learn that a range is being deleted. */
const graceMs = 10_000;
const allocator = 'ipallocator.k8s.io';
const blocked =
  'There are still IPAddresses referencing the ServiceCIDR, please remove them or ' +
  'create a new ServiceCIDR';

export const serviceCidrController = defineController({
  name: 'service-cidr-controller',
  watches: {
    ServiceCIDR: enqueueSelf,
    // A change of an address may block or unblock the deletion of the ranges that contain it.
    IPAddress: (object, view) =>
      deletingCidrs(view, (cidr) => containsAddress(cidr, object.metadata.name)),
  },
  reconcile,
});

const deletingCidrs = (view: ReconcileView, matches: (cidr: string) => boolean): string[] =>
  view
    .of('ServiceCIDR')
    .list()
    .filter(
      ({ metadata, spec }) =>
        metadata.deletionTimestamp !== undefined && (spec?.cidrs ?? []).some(matches),
    )
    .map(({ metadata }) => metadata.name);

/** A stage in the life of a range: its change of the finalizer, and its Ready condition. */
interface Stage {
  readonly change?: (name: string) => ApiWrite;
  readonly condition?: typeof ready;
  readonly requeueAfterMs?: number;
}

const ready = { status: 'True', reason: '', message: 'Kubernetes Service CIDR is ready' };
const terminating = { status: 'False', reason: 'Terminating', message: blocked };

function stageOf(view: ReconcileView, range: ServiceCIDR): Stage {
  const { finalizers, deletionTimestamp } = range.metadata;
  const isLive = deletionTimestamp === undefined;
  if (!finalizers?.includes(finalizer)) return isLive ? { change: protect, condition: ready } : {};
  if (isLive || isInUse(view, range)) return { condition: isLive ? ready : terminating };
  const requeueAfterMs = (parseTime(deletionTimestamp) ?? 0) + graceMs - view.nowMs;
  return requeueAfterMs > 0 ? { requeueAfterMs } : { change: release };
}

function reconcile(view: ReconcileView, name: string): ReconcileResult {
  const range = view.get('ServiceCIDR', name);
  if (range === undefined) return nothingToDo;
  const { change, condition, ...requeue } = stageOf(view, range);
  const writes = change ? [change(name)] : [];
  // The message is not compared, so the default range keeps the one from the API server.
  const { status, reason = '' } = findCondition(range.status?.conditions, 'Ready') ?? {};
  if (condition && (condition.status !== status || condition.reason !== reason)) {
    const lastTransitionTime = formatTime(view.nowMs);
    const conditions = [{ type: 'Ready', ...condition, lastTransitionTime }];
    const write = patch(name, { status: { conditions } }, ['{}: {}', name, condition.message]);
    writes.push({ ...write, subresource: 'status' });
  }
  return { writes, ...requeue };
}

/** Whether a Service has an address that only this range contains. */
function isInUse(view: ReconcileView, range: ServiceCIDR): boolean {
  const ranges = view.of('ServiceCIDR').list();
  const addresses = view.of('IPAddress').list().filter(isManaged);
  const contains = ({ spec }: ServiceCIDR, ip: string) =>
    spec?.cidrs?.some((cidr) => containsAddress(cidr, ip));
  return addresses.some(
    ({ metadata: { name: ip } }) =>
      contains(range, ip) && !ranges.some((other) => other !== range && contains(other, ip)),
  );
}

const protect = (name: string): ApiWrite =>
  patch(name, { metadata: { finalizers: [finalizer] } }, [
    'the range {} must not go while it is used',
    name,
  ]);

const release = (name: string): ApiWrite =>
  patch(name, { metadata: { '$deleteFromPrimitiveList/finalizers': [finalizer] } }, [
    'nobody has an address out of {} any more',
    name,
  ]);

const patch = (key: string, body: object, because: Reason): ApiWrite => ({
  verb: 'patch',
  kind: 'ServiceCIDR',
  key,
  body,
  accepts: [404],
  because,
});

const isManaged = ({ metadata }: IPAddress | ApiObject): boolean =>
  metadata.labels?.['ipaddress.kubernetes.io/managed-by'] === allocator;

interface Span {
  readonly first: number;
  readonly size: number;
}

/** Parses an IPv4 range. Services have only IPv4 addresses here. */
function spanOf(cidr: string): Span | undefined {
  const [ip = '', bits = ''] = cidr.split('/');
  const address = numberOf(ip);
  if (address === undefined) return undefined;
  const size = 2 ** (32 - Number(bits));
  return { first: Math.floor(address / size) * size, size };
}

function numberOf(ip: string): number | undefined {
  const parts = ip.split('.');
  if (parts.length !== 4) return undefined;
  return parts.reduce((sum, part) => sum * 256 + Number(part), 0);
}

/** Whether an address is in a range, excluding its first and last, which Services never get. */
function containsAddress(cidr: string, ip: string): boolean {
  const span = spanOf(cidr);
  const address = numberOf(ip);
  if (span === undefined || address === undefined) return false;
  return address > span.first && address < span.first + span.size - 1;
}
