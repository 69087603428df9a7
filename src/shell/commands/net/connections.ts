/** Connections that a client keeps for what it asks next of the same server. */
import { type Process, Inbox, select } from '../../../host/index.ts';
import { isInCidr } from '../../../host/net/address.ts';
import type { ExchangeResult, ExchangeOptions } from '../../../host/net/exchange.ts';
import type { CloseReason, Connection, Endpoint } from '../../../host/socket.ts';
import type { Coroutine } from '../../../kernel/index.ts';

type Happening =
  | { readonly type: 'opened' }
  | { readonly type: 'received'; readonly payload: unknown }
  | { readonly type: 'closed'; readonly reason: CloseReason };

/** One of them, by the number that curl shows. */
export interface Kept {
  readonly number: number;
  readonly ip: string;
  readonly connection: Connection;
  readonly inbox: Inbox<Happening>;
}

const hintAfterMs = 5_000;

/** Courses type on a node what people here type on the laptop, which has no way into the cluster's networks. */
function hintFor({ machine }: Process, ip: string): string | undefined {
  if (
    machine.description.role !== 'workstation' ||
    !(isInCidr(ip, '10.96.0.0/12') || isInCidr(ip, '10.244.0.0/16'))
  )
    return undefined;
  return (
    `kubarium: ${ip} is an address inside the cluster, which the laptop does not reach. ` +
    'Ask from a node (ssh) or a Pod (kubectl exec), or use kubectl port-forward. Ctrl-C ends the wait.\n'
  );
}

export class Connections {
  private readonly process: Process;
  private readonly kept = new Map<string, Kept>();
  private opened = 0;

  constructor(process: Process) {
    this.process = process;
  }

  /** The number that the next new connection gets. */
  get next(): number {
    return this.opened;
  }

  /** One that is open still to a server, by its name: `http://web:80`. */
  to(server: string): Kept | undefined {
    const kept = this.kept.get(server);
    if (kept === undefined || (kept.connection.isOpen && !kept.inbox.isReady)) return kept;
    this.drop(server);
    return undefined;
  }

  drop(server: string): void {
    this.kept.get(server)?.connection.close();
    this.kept.delete(server);
  }

  /** Sends a message and waits for what comes back: over the connection that is there, or a new one. */
  *exchange(
    server: string,
    remote: Endpoint,
    payload: unknown,
    options: ExchangeOptions,
  ): Coroutine<ExchangeResult> {
    const { site } = this.process;
    const begun = site.now;
    const old = this.to(server);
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
        .map((ms) => begun + ms - site.now);
      const limit = limits.length > 0 ? Math.max(0, Math.min(...limits)) : undefined;
      const happening = yield* this.awaited(
        inbox,
        limit,
        phase === 'connect' ? hintFor(this.process, connection.remote.ip) : undefined,
      );
      const ms = site.now - begun;
      if (happening?.type === 'received') return { type: 'answer', payload: happening.payload, ms };
      if (happening?.type !== 'opened') {
        this.drop(server);
        return { type: 'failure', phase, reason: happening?.reason ?? 'late', ms };
      }
      phase = 'answer';
      send();
    }
  }

  /** What happens next within `limit`; a hint is given where nothing does for a while. */
  private *awaited(
    inbox: Inbox<Happening>,
    limit: number | undefined,
    hint: string | undefined,
  ): Coroutine<Happening | undefined> {
    const hints = hint !== undefined && (limit ?? Infinity) > hintAfterMs;
    const found = yield* select([inbox], hints ? hintAfterMs : limit);
    if (found !== undefined || !hints) return found?.value as Happening | undefined;
    this.process.printError(hint);
    return yield* this.awaited(inbox, limit && limit - hintAfterMs, undefined);
  }

  /** Says goodbye to all servers. */
  close(): void {
    for (const server of [...this.kept.keys()]) this.drop(server);
  }

  private open(server: string, remote: Endpoint): Kept {
    const inbox = new Inbox<Happening>();
    const connection = this.process.net.connect(this.process, remote, {
      opened: () => inbox.push({ type: 'opened' }),
      received: (message) => inbox.push({ type: 'received', payload: message }),
      closed: (reason) => inbox.push({ type: 'closed', reason }),
    });
    const kept = { number: this.opened, ip: remote.ip, connection, inbox };
    this.opened += 1;
    this.kept.set(server, kept);
    return kept;
  }
}
