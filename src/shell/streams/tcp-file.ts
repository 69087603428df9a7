/** bash's `/dev/tcp/HOST/PORT`, which people use to test a port in an image without nc or curl. */
import { type Connection, Inbox, type Process, type OutputSink, take } from '../../host/index.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { TextClient, isPort, payloadToText } from '../commands/net/nc.ts';

const reasons: Readonly<Record<string, string>> = {
  refused: 'Connection refused',
  unreachable: 'No route to host',
  timeout: 'Connection timed out',
};

/** A TCP connection that is read and written like a file. */
export class TcpFile extends Inbox<string> implements OutputSink {
  private readonly connection: Connection;
  private readonly client: TextClient;
  /** Closes when the connection opens, or yields the reason why it failed. */
  readonly opening = new Inbox<string>();

  constructor(process: Process, ip: string, port: number) {
    super();
    this.connection = process.net.connect(
      process,
      { ip, port },
      {
        opened: () => this.opening.close(),
        received: (payload) => {
          this.push(payloadToText(payload));
          this.client.receive(payload);
          if (this.client.isDone) this.disconnect();
        },
        closed: (reason) => {
          this.opening.push(reasons[reason] ?? reason);
          this.close();
        },
      },
    );
    this.client = new TextClient(this.connection);
  }

  write(text: string): boolean {
    if (this.connection.isOpen) this.client.write(text);
    return this.connection.isOpen;
  }

  end(): void {
    // Only the shell closes the connection, not a command that writes to it.
  }

  disconnect(): void {
    this.connection.close();
    this.close();
  }
}

/**
 * Opens a /dev/tcp path. On failure, returns bash's two error lines. Returns undefined for other
 * paths.
 */
export function* openTcp(
  process: Process,
  path: string,
): Coroutine<TcpFile | readonly string[] | undefined> {
  const [, host = '', port] = /^\/dev\/tcp\/([^/]+)\/(.+)$/.exec(path) ?? [];
  if (port === undefined) return undefined;
  const invalid = `${path}: Invalid argument`;
  if (!isPort(Number(port))) return [`${port}: Servname not supported for ai_socktype`, invalid];
  const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
  if (ip === undefined) return [`${host}: Name or service not known`, invalid];
  const file = new TcpFile(process, ip, Number(port));
  const problem = yield* take(file.opening);
  return problem === undefined ? file : [`connect: ${problem}`, `${path}: ${problem}`];
}
