/** Responses of the API server that curl prints as they arrive: watches and followed logs. */
import { type Process, normalizePath } from '../../../host/index.ts';
import { nextEvent } from '../../../host/net/exchange.ts';
import { bodyPart } from '../../../k8s/client/body-stream.ts';
import type { ServerMessage } from '../../../k8s/client/wire.ts';
import { byteLength } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { PooledConnection } from './connection-pool.ts';
import type { CurlOptions } from './curl-options.ts';
import type { CurlFailure } from './curl-tls.ts';

export function startsStream(payload: unknown): boolean {
  const message = payload as ServerMessage;
  return (
    message.type === 'response' && message.isStream === true && message.response.status === 200
  );
}

/** Writes the body to curl's output until it ends, and closes the connection. */
export function* copyStream(
  process: Process,
  { connection, inbox }: PooledConnection,
  { maxTimeMs, output = '-' }: CurlOptions,
  startedAt: number,
): Coroutine<CurlFailure | undefined> {
  try {
    for (let bytes = 0; ;) {
      const leftMs = maxTimeMs ? startedAt + maxTimeMs - process.site.now : undefined;
      const event = (leftMs ?? 1) > 0 ? yield* nextEvent(process, inbox, leftMs) : undefined;
      if (event === undefined)
        return {
          code: 28,
          message: `Operation timed out after ${maxTimeMs} milliseconds with ${bytes} bytes received`,
        };
      if (event.type !== 'received')
        return { code: 18, message: 'transfer closed with outstanding read data remaining' };
      const text = bodyPart(event.payload as ServerMessage);
      if (text === undefined) return undefined;
      bytes += byteLength(text);
      if (output === '-') process.print(text);
      else if (output !== '/dev/null')
        process.files.append(normalizePath(output, process.cwd), text);
    }
  } finally {
    connection.close();
  }
}
