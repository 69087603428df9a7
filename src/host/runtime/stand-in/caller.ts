/**
 * Makes the assumed calls of a stand-in, each over a new connection.
 *
 * Simplified (Container images): For each request, a stand-in calls every Service that its container
 * names, all at once and without retries. A real program calls only some, and may keep its connections.
 * A target that is no stand-in only has to accept the connection.
 */
import type { Coroutine, TimerHandle } from '../../../kernel/index.ts';
import type { AssumedRequest } from '../../net/assumed-call.ts';
import type { CallTarget } from '../../net/call-tracer.ts';
import { goRequestError } from '../../net/go-errors.ts';
import { isHttpResponse } from '../../net/http.ts';
import { resolveWithTtl } from '../../net/resolver.ts';
import type { Process } from '../../processes/process.ts';
import type { CloseReason } from '../../net/socket.ts';
import { TaskGroup } from '../../processes/task-group.ts';
import type { CallPlan } from './call-plan.ts';
import type { PlannedCall } from './find-calls.ts';
import { knownServicesOf, serviceKey } from './services.ts';

export interface CallFailure {
  readonly call: PlannedCall;
  readonly error: string;
}

/** Returns one line about a failure. After a chain of calls, it ends with the last error. */
export const describeFailure = ({ call, error }: CallFailure): string =>
  `the assumed call to Service ${call.service}:${call.port} failed: ${error}`;

/** A visitor waits for 3 seconds, so a page with a failed optional call still arrives in time. */
const requestTimeoutMs = 2_500;
const optionalTimeoutMs = 500;
/** The part of its caller's time that a stand-in uses, so that the deepest call times out first. */
const timeShare = 0.9;
const maxRememberedRequests = 1_000;

/** One call, while it tries its hosts and their addresses in turn. */
interface OpenCall {
  readonly call: PlannedCall;
  readonly request: AssumedRequest;
  /** The visitor's call that it helps to answer, or 0. */
  readonly parentCall: number;
  readonly hosts: string[];
  readonly done: (error?: string) => void;
}

export class Caller {
  private readonly process: Process;
  private readonly plan: CallPlan;
  private readonly address: number;
  private readonly lookups: TaskGroup;
  private readonly known = new Map<string, { readonly ips: string[]; readonly until: number }>();
  private readonly timeouts = new Map<number, () => void>();
  private readonly handled = new Set<string>();
  private count = 0;

  constructor(process: Process, plan: CallPlan) {
    this.process = process;
    this.plan = plan;
    this.lookups = new TaskGroup(process);
    this.address = process.site.register(this);
    process.onExit(() => process.site.unregister(this.address));
  }

  /** Makes all calls for a request from outside. Calls back with the first required one that failed. */
  callAll(done: (failure?: CallFailure) => void, timeoutMs = requestTimeoutMs): void {
    const { site, pid } = this.process;
    const id = `${site.index}/${pid}/${(this.count += 1)}`;
    const deadline = site.now + timeoutMs;
    this.passOn({ type: 'assumed-request', id, path: [], isOptional: false, deadline }, done);
  }

  /**
   * Makes all calls for another stand-in's request. It calls no Service that the request has passed,
   * which ends cycles. It passes a request on only once, however many paths lead here.
   */
  passOn(cause: AssumedRequest, done: (failure?: CallFailure) => void): void {
    const { process, plan } = this;
    const path = [...cause.path, ...plan.ownServices];
    const calls = plan.calls.filter(
      ({ need, namespace, service }) =>
        need !== 'none' && !path.includes(serviceKey(namespace, service)),
    );
    if (calls.length === 0 || !this.isNew(cause)) return done();
    const { now } = process.site;
    const leftMs = Math.max(0, cause.deadline - now) * timeShare;
    const parentCall = process.machine.calls.current;
    let open = calls.length;
    let failure: CallFailure | undefined;
    for (const call of calls) {
      const isOptional = call.need === 'optional';
      this.tryNextHost({
        call,
        request: {
          type: 'assumed-request',
          id: cause.id,
          path,
          isOptional: isOptional || cause.isOptional,
          deadline: now + (isOptional ? Math.min(optionalTimeoutMs, leftMs) : leftMs),
        },
        parentCall,
        hosts: [...call.hosts],
        done: (error) => {
          if (error !== undefined && !isOptional) failure ??= { call, error };
          if ((open -= 1) === 0) done(failure);
        },
      });
    }
  }

  /** Called by the kernel when an attempt times out. */
  receive(attempt: number): void {
    this.timeouts.get(attempt)?.();
  }

  private isNew({ id, isOptional }: AssumedRequest): boolean {
    const { handled } = this;
    const key = isOptional ? `${id}?` : id;
    if (handled.has(key)) return false;
    if (handled.size >= maxRememberedRequests) handled.clear();
    handled.add(key);
    return true;
  }

  private tryNextHost(open: OpenCall, lastError?: string): void {
    const host = open.hosts.shift();
    if (host === undefined) return open.done(lastError);
    const known = this.known.get(host);
    if (known !== undefined && known.until > this.process.site.now)
      this.connect(open, host, known.ips);
    else this.lookups.start(this.lookUp(open, host));
  }

  private *lookUp(open: OpenCall, host: string): Coroutine {
    const { process } = this;
    const { deadline } = open.request;
    const { ips, ttlMs } = yield* resolveWithTtl(process, host, deadline);
    this.known.set(host, { ips, until: process.site.now + ttlMs });
    if (ips.length > 0) return this.connect(open, host, ips);
    process.machine.calls.fail(open.parentCall, targetOf(open.call, host), 'unresolved');
    const reason = deadline - process.site.now < 1 ? 'i/o timeout' : 'no such host';
    this.tryNextHost(open, `lookup ${open.call.service}: ${reason}`);
  }

  private connect(open: OpenCall, host: string, [ip = '', ...others]: readonly string[]): void {
    const { process, timeouts } = this;
    const { call, request, parentCall } = open;
    const remote = { ip, port: call.port };
    const attempt = (this.count += 1);
    const leftMs = Math.max(0, request.deadline - process.site.now);
    const attemptsLeft = others.length + open.hosts.length;
    let phase: 'connect' | 'answer' = 'connect';
    const timer: TimerHandle = process.site.after(leftMs, this.address, attempt);
    const end = (): boolean => {
      if (!timeouts.delete(attempt)) return false;
      process.site.cancel(timer);
      return process.isRunning;
    };
    const fail = (reason: CloseReason | 'late'): void => {
      if (!end()) return;
      const error = goRequestError(remote, { phase, reason });
      // The address may be that of a deleted Service, or of a headless Service's former Pod.
      const { byKey } = knownServicesOf(process.machine);
      if (byKey.get(serviceKey(call.namespace, call.service))?.clusterIp !== ip)
        this.known.delete(host);
      if (reason === 'late') open.done(error);
      else if (others.length > 0) this.connect(open, host, others);
      else this.tryNextHost(open, error);
    };
    timeouts.set(attempt, () => {
      connection.close();
      fail('late');
    });
    const connection = process.net.connect(
      process,
      remote,
      {
        opened: (opened) => {
          phase = 'answer';
          opened.send(request, 'assumed call');
        },
        received: (payload, opened) => {
          opened.close();
          const isFailure = isHttpResponse(payload) && payload.status >= 500;
          if (end()) open.done(isFailure ? payload.body.split('\n', 1).join('') : undefined);
        },
        closed: fail,
      },
      {
        detail: 'brief',
        parentCall,
        target: targetOf(call, host),
        ...(attemptsLeft > 0 && { timeoutMs: leftMs / (attemptsLeft + 1) }),
      },
    );
  }
}

const targetOf = ({ namespace, service, port, need }: PlannedCall, host: string): CallTarget => ({
  host,
  port,
  service: { namespace, name: service },
  assumed: need === 'optional' ? need : 'required',
});
