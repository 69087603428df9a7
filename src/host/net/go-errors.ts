import type { Endpoint } from './socket.ts';
import type { ExchangeResult } from './exchange.ts';
import { hostPortText } from './packet.ts';

/** Returns the error of Go's HTTP client for a request that got no response. */
export function goRequestError(
  remote: Endpoint,
  { phase, reason }: Pick<ExchangeResult & { type: 'failure' }, 'phase' | 'reason'>,
): string {
  const address = hostPortText(remote);
  if (reason === 'closed') return 'EOF';
  if (reason === 'reset') return `read tcp ${address}: read: connection reset by peer`;
  if (phase === 'answer')
    return 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
  if (reason === 'refused') return `dial tcp ${address}: connect: connection refused`;
  if (reason === 'unreachable') return `dial tcp ${address}: connect: no route to host`;
  return `dial tcp ${address}: i/o timeout`;
}
