/**
 * Follows visitors' requests, as distributed tracing does. Each call has an id, which its packets
 * carry, and a connection that a server opens to answer a call is a child of that call. Such packets
 * take the usual path, but have these records instead of flights and hops. The id 0 means no call.
 *
 * Simplified (Pod network): `tcpdump` does not show the packets of visitors and of `hey`.
 */
import type { Site } from '../../kernel/index.ts';
import type {
  PacketDrop,
  VisitedObject,
  VisitorCall,
  VisitorProblem,
  VisitorStream,
} from '../../lib/traffic/visitors.ts';
import { type HttpResponse, isHttpResponse } from './http.ts';

export interface CallTarget {
  /** The name or the address that is called. */
  readonly host: string;
  readonly port?: number | undefined;
  /** The Service, if the caller chooses among its endpoints itself. */
  readonly service?: Pick<VisitedObject, 'namespace' | 'name'> | undefined;
  /** Set if a stand-in makes the call. */
  readonly assumed?: VisitorCall['assumed'];
}

/** The end of a call. It is empty if the answer was in another protocol than HTTP. */
export interface CallOutcome {
  readonly status?: number | undefined;
  readonly text?: string | undefined;
  readonly problem?: VisitorProblem | undefined;
}

export interface RequestStart {
  readonly stream: string;
  readonly number: number;
  readonly path: string;
  readonly url: string;
}

export interface ServingContainer {
  readonly pod: VisitedObject;
  readonly image: string;
}

type CallStep =
  | {
      readonly step: 'begin';
      /** The parent call, or the request whose first call this is. */
      readonly origin: number | RequestStart;
      readonly target: CallTarget;
      readonly machine: string;
      readonly cluster: string | undefined;
    }
  /** DNS or NAT has given the call a destination. */
  | { readonly step: 'route'; readonly ip: string }
  | { readonly step: 'drop'; readonly drop: PacketDrop }
  | {
      readonly step: 'arrive';
      readonly machine: string;
      readonly container: ServingContainer | undefined;
    }
  | (CallOutcome & { readonly step: 'end' });

export type CallRecord = CallStep & { readonly type: 'visitor'; readonly call: number };

export type VisitorRecord =
  | CallRecord
  | { readonly type: 'visitor'; readonly step: 'stream'; readonly stream: VisitorStream };

/** More than any world has, so that the ids of two machines differ. */
const maxSites = 1_024;

export class CallTracer {
  /** The call whose request a server is receiving. New connections and processes inherit it. */
  current = 0;
  /** Called when a request reaches a process. Returns its container in a Pod. The world sets this. */
  onArrival: ((pid: number) => ServingContainer | undefined) | undefined;
  private readonly site: Site;
  private readonly cluster: string | undefined;
  private count = 0;

  constructor(site: Site, cluster: string | undefined) {
    this.site = site;
    this.cluster = cluster;
  }

  /** Returns the call that a process is answering at this moment. */
  of(process: { readonly call: number }): number {
    return this.current || process.call;
  }

  /** Records that a stream has started, changed its rate or stopped. */
  stream(stream: VisitorStream): void {
    this.site.trace({ type: 'visitor', step: 'stream', stream } satisfies VisitorRecord);
  }

  /** Starts a call and returns its id. */
  begin(origin: number | RequestStart, target: CallTarget): number {
    const { site, cluster } = this;
    this.count += 1;
    const call = this.count * maxSites + site.index;
    site.report({
      type: 'visitor',
      step: 'begin',
      call,
      origin,
      target,
      machine: site.name,
      cluster,
    } satisfies CallRecord);
    return call;
  }

  /** Records a call that failed before it had a connection, if it was for a visitor. */
  fail(parent: number | undefined, target: CallTarget, problem: VisitorProblem): void {
    if (parent) this.end(this.begin(parent, target), { problem });
  }

  route(call: number, ip: string): void {
    this.site.report({ type: 'visitor', step: 'route', call, ip } satisfies CallRecord);
  }

  arrive(call: number, pid: number): void {
    const container = this.onArrival?.(pid);
    this.site.report({
      type: 'visitor',
      step: 'arrive',
      call,
      machine: this.site.name,
      container,
    } satisfies CallRecord);
  }

  end(call: number, { status, problem, text }: CallOutcome): void {
    this.site.trace({
      type: 'visitor',
      step: 'end',
      call,
      status,
      problem,
      text,
    } satisfies CallRecord);
  }
}

/** Reports that this machine has dropped a packet of a call. */
export function reportDrop(site: Site, call: number, cause: Omit<PacketDrop, 'machine'>): void {
  const drop = { machine: site.name, ...cause };
  site.report({ type: 'visitor', step: 'drop', call, drop } satisfies CallRecord);
}

/** Returns the outcome of a call that got this answer. A failed TLS handshake has no status. */
export function outcomeOf(payload: unknown): CallOutcome {
  const response = isHttpResponse(payload)
    ? payload
    : (payload as { response?: Partial<HttpResponse> } | undefined)?.response;
  const { status, headers, body } = response ?? {};
  if (!status) return {};
  const isExplained =
    status >= 400 &&
    typeof body === 'string' &&
    headers?.['Content-Type']?.startsWith('text/plain');
  return isExplained ? { status, text: body.slice(0, 120).split('\n')[0] } : { status };
}
