import type { Coroutine } from '../../kernel/index.ts';
import { Inbox } from '../processes/inbox.ts';
import { select } from '../processes/program.ts';
import type { Process } from '../processes/process.ts';
import type { CloseReason, ConnectOptions, Endpoint } from './socket.ts';
import { hollowBackendNote } from './hollow-notes.ts';

/** The result of one request and response over a new connection. */
export type ExchangeResult =
  | { readonly type: 'answer'; readonly payload: unknown; readonly ms: number }
  /** The reason `late` means that the caller's own timeout expired. */
  | {
      readonly type: 'failure';
      readonly phase: 'connect' | 'answer';
      readonly reason: CloseReason | 'late';
      readonly ms: number;
    };

export interface ExchangeOptions extends Pick<ConnectOptions, 'parentCall' | 'target'> {
  readonly note: string;
  readonly connectTimeoutMs?: number | undefined;
  /** The timeout for the whole exchange, including connecting. */
  readonly timeoutMs?: number | undefined;
  readonly detail?: 'brief';
  readonly opened?: (local: Endpoint) => void;
}

export type ConnectionEvent =
  | { readonly type: 'opened' }
  | { readonly type: 'received'; readonly payload: unknown }
  | { readonly type: 'closed'; readonly reason: CloseReason };

/** A note for the user, which is printed if a connection is still not open after a while. */
export interface ConnectHint {
  readonly text: string;
  readonly afterMs: number;
}

/** Returns the hint for a Service in a world with hollow nodes. */
export function hollowHint({ machine }: Process, remote: Endpoint): ConnectHint | undefined {
  const text = machine.fleet && hollowBackendNote(machine.fleet, remote);
  return text === undefined ? undefined : { text, afterMs: 500 };
}

/** Waits up to `limit` for the next event. Prints the hint if nothing happens for a while. */
export function* nextEvent(
  process: Process,
  inbox: Inbox<ConnectionEvent>,
  limit: number | undefined,
  hint?: ConnectHint,
): Coroutine<ConnectionEvent | undefined> {
  const hints = hint !== undefined && (limit ?? Infinity) > hint.afterMs;
  const found = yield* select([inbox], hints ? hint.afterMs : limit);
  if (found !== undefined || !hints) return found?.value as ConnectionEvent | undefined;
  process.printError(hint.text);
  return yield* nextEvent(process, inbox, limit && limit - hint.afterMs);
}

/** Connects, sends a payload, and waits for the first message in response. */
export function* exchange(
  process: Process,
  remote: Endpoint,
  payload: unknown,
  options: ExchangeOptions,
): Coroutine<ExchangeResult> {
  const { site } = process;
  const startedAt = site.now;
  const inbox = new Inbox<ConnectionEvent>();
  const connection = process.net.connect(
    process,
    remote,
    {
      opened: () => inbox.push({ type: 'opened' }),
      received: (message) => inbox.push({ type: 'received', payload: message }),
      closed: (reason) => inbox.push({ type: 'closed', reason }),
    },
    { detail: options.detail ?? 'full', parentCall: options.parentCall, target: options.target },
  );
  let phase: 'connect' | 'answer' = 'connect';
  try {
    for (;;) {
      const limits = [options.timeoutMs, phase === 'connect' ? options.connectTimeoutMs : undefined]
        .filter((ms) => ms !== undefined)
        .map((ms) => startedAt + ms - site.now);
      const limit = limits.length > 0 ? Math.max(0, Math.min(...limits)) : undefined;
      const hint: ConnectHint | undefined =
        phase === 'connect' ? hollowHint(process, remote) : undefined;
      const event: ConnectionEvent | undefined = yield* nextEvent(process, inbox, limit, hint);
      const ms = site.now - startedAt;
      if (event === undefined) return { type: 'failure', phase, reason: 'late', ms };
      if (event.type === 'closed') return { type: 'failure', phase, reason: event.reason, ms };
      if (event.type === 'received') return { type: 'answer', payload: event.payload, ms };
      phase = 'answer';
      options.opened?.(connection.local);
      connection.send(payload, options.note);
    }
  } finally {
    connection.close();
  }
}
