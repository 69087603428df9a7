/**
 * Protects a ServiceCIDR from deletion while Services have addresses in it, and sets its Ready
 * condition. Upstream: pkg/controller/servicecidrs/servicecidrs_controller.go.
 */
import type { ApiObject } from '../../api/object.ts';
import type { IPAddress, ServiceCIDR } from '../../api/types.gen.ts';
import { formatTime, parseTime } from '../../kernel/calendar.ts';
import {
  defineController,
  enqueueSelf,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
} from '../client/index.ts';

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

function reconcile(view: ReconcileView, name: string): ReconcileResult {
  const range = view.get('ServiceCIDR', name);
  if (range === undefined) return nothingToDo;
  if (range.metadata.deletionTimestamp !== undefined) return release(view, range);
  const ready = {
    type: 'Ready',
    status: 'True',
    reason: '',
    message: 'Kubernetes Service CIDR is ready',
  };
  const writes = [...protect(range), ...setCondition(view, range, ready)];
  return writes.length === 0 ? nothingToDo : { writes };
}

function protect({ metadata }: ServiceCIDR): ApiWrite[] {
  if (metadata.finalizers?.includes(finalizer) === true) return [];
  return [
    {
      verb: 'patch',
      kind: 'ServiceCIDR',
      key: metadata.name,
      body: { metadata: { finalizers: [finalizer] } },
      accepts: [404],
      because: ['the range {} must not go while it is used', metadata.name],
    },
  ];
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
}

/** Sets a condition, unless it is already set. */
function setCondition(
  { nowMs }: ReconcileView,
  range: ServiceCIDR,
  condition: Condition,
): ApiWrite[] {
  const known = range.status?.conditions?.find(({ type }) => type === condition.type);
  // Keep the message that the API server wrote for the default range.
  if (known?.status === condition.status && (known.reason ?? '') === condition.reason) return [];
  const lastTransitionTime = formatTime(nowMs);
  return [
    {
      verb: 'patch',
      kind: 'ServiceCIDR',
      key: range.metadata.name,
      subresource: 'status',
      body: { status: { conditions: [{ ...condition, lastTransitionTime }] } },
      accepts: [404],
      because: ['{}: {}', range.metadata.name, condition.message],
    },
  ];
}

function release(view: ReconcileView, range: ServiceCIDR): ReconcileResult {
  const { name, deletionTimestamp = '', finalizers = [] } = range.metadata;
  if (!finalizers.includes(finalizer)) return nothingToDo;
  if (isNeeded(view, range)) {
    const terminating = { type: 'Ready', status: 'False', reason: 'Terminating', message: blocked };
    return { writes: setCondition(view, range, terminating) };
  }
  const wait = (parseTime(deletionTimestamp) ?? 0) + graceMs - view.nowMs;
  if (wait > 0) return { writes: [], requeueAfterMs: wait };
  return {
    writes: [
      {
        verb: 'patch',
        kind: 'ServiceCIDR',
        key: name,
        body: { metadata: { '$deleteFromPrimitiveList/finalizers': [finalizer] } },
        accepts: [404],
        because: ['nobody has an address out of {} any more', name],
      },
    ],
  };
}

/** Whether an address would be left without any range. */
function isNeeded(view: ReconcileView, range: ServiceCIDR): boolean {
  const all = view.of('ServiceCIDR').list();
  const others = all.filter(({ metadata }) => metadata.name !== range.metadata.name);
  const cidrs = range.spec?.cidrs ?? [];
  const isWithin = (cidr: string) =>
    others.some(({ spec }) => (spec?.cidrs ?? []).some((one) => contains(one, cidr)));
  if (cidrs.every(isWithin)) return false;
  return view
    .of('IPAddress')
    .list()
    .some(
      (address) =>
        isManaged(address) &&
        cidrs.some((cidr) => containsAddress(cidr, address.metadata.name)) &&
        !others.some(({ spec }) =>
          (spec?.cidrs ?? []).some((cidr) => containsAddress(cidr, address.metadata.name)),
        ),
    );
}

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

function contains(outer: string, inner: string): boolean {
  const a = spanOf(outer);
  const b = spanOf(inner);
  if (a === undefined || b === undefined) return outer === inner;
  return a.first <= b.first && a.first + a.size >= b.first + b.size;
}
