/** A client's keep-alive connections, reused for later requests to the same server. */
import { type Process, Inbox } from '../../../host/index.ts';
import { fleetPodSubnet } from '../../../host/fleet/fleet.ts';
import { isInCidr } from '../../../host/net/address.ts';
import {
  type ConnectHint,
  type ConnectionEvent,
  type ExchangeResult,
  type ExchangeOptions,
  hollowHint,
  nextEvent,
} from '../../../host/net/exchange.ts';
import { stackOf } from '../../../host/net/stack.ts';
import type { Connection, Endpoint } from '../../../host/net/socket.ts';
import { presentedCertificate } from '../../../host/net/server-certificate.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { Certificate } from '../../../lib/x509/certificate.ts';

/** An open connection, with the number that curl shows for it. */
export interface PooledConnection {
  readonly number: number;
  readonly ip: string;
  readonly connection: Connection;
  readonly inbox: Inbox<ConnectionEvent>;
}

interface PoolOptions extends ExchangeOptions {
  /** Takes the server's certificate, if the request has asked for it. */
  readonly presented?: (certificate: Certificate) => void;
}

/** The ranges that Calico and its guides use for Pods. */
const calicoRanges = ['192.168.0.0/16', '172.16.0.0/16'];

/**
 * Returns a hint for cluster addresses, which courses use on a node and the laptop cannot reach.
 */
export function hintFor(process: Process, remote: Endpoint): ConnectHint | undefined {
  const { description, fleet } = process.machine;
  const { ip } = remote;
  // A second cluster has the next /16.
  const podSubnet = fleet === undefined ? '10.244.0.0/15' : fleetPodSubnet;
  if (description.role !== 'workstation') return hollowHint(process, remote);
  const isInCluster = isInCidr(ip, '10.96.0.0/12') || isInCidr(ip, podSubnet);
  const mayBeInCluster =
    calicoRanges.some((range) => isInCidr(ip, range)) &&
    stackOf(process).host.route(ip)?.via !== undefined;
  if (!isInCluster && !mayBeInCluster) return hollowHint(process, remote);
  const text =
    (isInCluster
      ? `kubarium: ${ip} is an address inside the cluster, which the laptop does not reach. `
      : `kubarium: ${ip} is outside the laptop's network. Is it a Pod's address? `) +
    'Ask from a node (ssh) or a Pod (kubectl exec), or use kubectl port-forward. Ctrl-C ends the wait.\n';
  return { text, afterMs: 5_000 };
}

export class ConnectionPool {
  private readonly process: Process;
  private readonly byServer = new Map<string, PooledConnection>();
  private opened = 0;

  constructor(process: Process) {
    this.process = process;
  }

  /** The number that the next new connection gets. */
  get next(): number {
    return this.opened;
  }

  /** Returns the open connection to a server such as `http://web:80`, if there is one. */
  get(server: string): PooledConnection | undefined {
    const pooled = this.byServer.get(server);
    if (pooled === undefined || (pooled.connection.isOpen && !pooled.inbox.isReady)) return pooled;
    this.drop(server);
    return undefined;
  }

  /** Hands a connection over to the caller, who must close it. */
  detach(server: string): PooledConnection | undefined {
    const pooled = this.byServer.get(server);
    this.byServer.delete(server);
    return pooled;
  }

  drop(server: string): void {
    this.byServer.get(server)?.connection.close();
    this.byServer.delete(server);
  }

  /** Sends a request and waits for the response, over an existing connection or a new one. */
  *exchange(
    server: string,
    remote: Endpoint,
    payload: unknown,
    options: PoolOptions,
  ): Coroutine<ExchangeResult> {
    const { site } = this.process;
    const startedAt = site.now;
    const old = this.get(server);
    const { connection, inbox } = old ?? this.open(server, remote);
    let phase: 'connect' | 'answer' = old === undefined ? 'connect' : 'answer';
    const send = () => {
      options.opened?.(connection.local);
      connection.send(payload, options.note);
    };
    if (old !== undefined) send();
    for (;;) {
      const limits = [options.timeoutMs, phase === 'connect' ? options.connectTimeoutMs : undefined]
        .filter((ms) => ms !== undefined)
        .map((ms) => startedAt + ms - site.now);
      const limit = limits.length > 0 ? Math.max(0, Math.min(...limits)) : undefined;
      const event = yield* nextEvent(
        this.process,
        inbox,
        limit,
        phase === 'connect' ? hintFor(this.process, connection.remote) : undefined,
      );
      const ms = site.now - startedAt;
      const certificate = event?.type === 'received' && presentedCertificate(event.payload);
      if (certificate) {
        options.presented?.(certificate);
        continue;
      }
      if (event?.type === 'received') return { type: 'answer', payload: event.payload, ms };
      if (event?.type !== 'opened') {
        this.drop(server);
        return { type: 'failure', phase, reason: event?.reason ?? 'late', ms };
      }
      phase = 'answer';
      send();
    }
  }

  /** Closes all connections. */
  close(): void {
    for (const server of [...this.byServer.keys()]) this.drop(server);
  }

  private open(server: string, remote: Endpoint): PooledConnection {
    const inbox = new Inbox<ConnectionEvent>();
    const connection = this.process.net.connect(this.process, remote, {
      opened: () => inbox.push({ type: 'opened' }),
      received: (message) => inbox.push({ type: 'received', payload: message }),
      closed: (reason) => inbox.push({ type: 'closed', reason }),
    });
    const pooled = { number: this.opened, ip: remote.ip, connection, inbox };
    this.opened += 1;
    this.byServer.set(server, pooled);
    return pooled;
  }
}
