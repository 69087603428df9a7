import type { Server } from 'node:net';
import { UsageError } from '../command.ts';
import { describeSystemError } from '../files.ts';

/** An address to listen on. `flag` is the command-line flag that sets its port. */
export interface ListenAddress {
  readonly host: string;
  readonly port: number;
  readonly flag: string | undefined;
}

/**
 * The listen backlog, as in Go. With Node's default of 511, a burst of connections is partly reset.
 */
export const listenBacklog = 4096;

/** Starts listening, and returns the port. Port 0 picks a free one. */
export async function listen(server: Server, { host, port, flag }: ListenAddress): Promise<number> {
  return await new Promise((resolve, reject) => {
    server.once('error', (problem) => {
      const hint = `choose another port${flag === undefined ? '' : ` with --${flag}`}`;
      reject(
        new UsageError(
          `cannot listen on port ${port}: ${describeSystemError(problem)}; ${hint}`,
          1,
        ),
      );
    });
    server.listen({ port, host, backlog: listenBacklog }, () => {
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : port);
    });
  });
}
