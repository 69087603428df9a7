/**
 * `kubectl port-forward`: forwards local ports to a Pod. Follows kubectl pkg/cmd/portforward and
 * client-go tools/portforward.
 *
 * Simplified (kubectl port-forward and proxy): `kubectl port-forward` prints that it also listens
 * on `[::1]`, but there is no IPv6.
 */
import { type BindError, bindTcp } from '../../../host/net/bind.ts';
import { errnoMessage } from '../../../host/files/errno.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type { Pod, Service } from '../../../api/types.gen.ts';
import { type Connection, type ConnectionHandler, Inbox, select } from '../../../host/index.ts';
import { ResponseReader, textOfPayload } from '../../../host/net/http-text.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { OpenStream, ServerMessage } from '../../../k8s/client/index.ts';
import { fromTlsRecord, toTlsRecord } from '../../../k8s/client/tls-record.ts';
import { command } from '../command.ts';
import { podForObject, podRunningTimeoutMs } from '../containers.ts';
import type { Context } from '../context.ts';
import { ServerError, cmdError } from '../errors.ts';
import {
  type ForwardedPort,
  parseAddresses,
  resolvePodPorts,
  translateServicePorts,
  parseForwardedPort,
} from '../forwarded-ports.ts';
import { pods } from '../generate.ts';
import { portForwardHelp } from '../help/port-forward.ts';
import { usageError } from '../pairs.ts';
import { openUpgradedStream } from '../streams.ts';
import { splitResourceName } from '../targets.ts';

export const portForward = command(portForwardHelp, function* (context, { args }, flags) {
  const [target = '', ...words] = args;
  if (words.length === 0) {
    throw usageError('TYPE/NAME and list of ports are required for port-forward', 'port-forward');
  }
  const { pod, service } = yield* targetOf(
    context,
    target,
    podRunningTimeoutMs(flags, 'port-forward'),
  );
  const texts =
    service === undefined
      ? resolvePodPorts(words, pod)
      : translateServicePorts(words, service, pod);
  const { namespace = '', name } = pod.metadata;
  const current = (yield* context.get(pods, namespace, name)) as unknown as Pod;
  const { phase = '' } = current.status ?? {};
  if (phase !== 'Running') {
    throw cmdError(`unable to forward port because pod is not running. Current status=${phase}`);
  }
  const addresses = parseAddresses(flags.address);
  const ports = texts.map(parseForwardedPort);
  const stream = yield* openStream(context, namespace, name);
  yield* new Forwarder(context, stream, ports, addresses).run();
});

function* targetOf(
  context: Context,
  word: string,
  timeoutMs: number,
): Coroutine<{ readonly pod: Pod; readonly service: Service | undefined }> {
  const [type, name] = word.includes('/') ? splitResourceName(word) : [undefined, word];
  const resource = type === undefined ? pods : yield* context.resource(type);
  const object: JsonObject = yield* context.get(resource, context.namespace, name);
  const pod = yield* podForObject(context, { resource, object }, timeoutMs);
  const isService = resource.kind === 'Service' && resource.group === '';
  return { pod, service: isService ? (object as unknown as Service) : undefined };
}

/** Opens the stream that all forwarded connections share. */
function* openStream(context: Context, namespace: string, name: string): Coroutine<OpenStream> {
  try {
    const path = `/api/v1/namespaces/${namespace}/pods/${name}/portforward`;
    const { open } = yield* openUpgradedStream(context, { path }, 'SPDY/3.1+portforward.k8s.io');
    if (open !== undefined) return open;
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    // An error that is not a Status comes from the kubelet.
    const { message = '' } = error.status;
    const plain = /^an error on the server \("(.*)"\) has prevented/s.exec(message)?.[1];
    const reason =
      plain === undefined
        ? message
        : `unable to upgrade connection: ${plain.replaceAll('\\"', '"')}`;
    throw cmdError(`error upgrading connection: ${reason}`);
  }
  throw cmdError('error upgrading connection: unable to upgrade connection: EOF');
}

/** Ephemeral ports of Linux: net.ipv4.ip_local_port_range. */
const ephemeral = { first: 32_768, count: 28_232 };

class Forwarder {
  private readonly context: Context;
  private readonly stream: OpenStream;
  private readonly ports: readonly ForwardedPort[];
  private readonly addresses: readonly string[];
  private readonly pairs = new Map<number, { connection: Connection; reader: ResponseReader }>();
  private lastPair = -1;

  // oxlint-disable-next-line max-params -- a stream, its ports and addresses
  constructor(
    context: Context,
    stream: OpenStream,
    ports: readonly ForwardedPort[],
    addresses: readonly string[],
  ) {
    this.context = context;
    this.stream = stream;
    this.ports = ports;
    this.addresses = addresses;
  }

  /** Forwards until Ctrl-C or until the stream ends. */
  *run(): Coroutine {
    const { process } = this.context;
    const interrupts = new Inbox<'SIGINT'>();
    process.trap = (signal) => {
      if (signal !== 'SIGINT') return false;
      interrupts.push('SIGINT');
      return true;
    };
    this.listen();
    for (;;) {
      const found = yield* select([interrupts, this.stream.inbox]);
      if (found?.index === 0) return;
      const message = found?.value as ServerMessage | undefined;
      if (message === undefined || message.type === 'end') break;
      if (message.type === 'data' && !this.onData(message.channel, message.text, message.isEnd))
        break;
    }
    throw cmdError('lost connection to pod');
  }

  private listen(): void {
    let isListening = false;
    for (const port of this.ports) {
      const problems = this.listenOn(port);
      if (problems.length === 0) isListening = true;
      else {
        this.context.printError(
          `Unable to listen on port ${port.local}: Listeners failed to ` +
            `create with the following errors: [${problems.join(' ')}]\n`,
        );
      }
    }
    if (isListening) return;
    const wanted = this.ports.map(({ local, remote }) => `{${local} ${remote}}`).join(' ');
    throw cmdError(`unable to listen on any of the requested ports: [${wanted}]`);
  }

  /** Listens on a port at every address. Returns the errors. */
  private listenOn(port: ForwardedPort): readonly string[] {
    const problems: string[] = [];
    const isFree = port.local === 0;
    let error: BindError | undefined;
    for (const address of this.addresses) {
      const shown = address.includes(':') ? `[${address}]` : address;
      const protocol = address.includes(':') ? 'tcp6' : 'tcp4';
      // There is no IPv6, so report the same result as for IPv4.
      if (protocol === 'tcp4') error = this.bind(port, address, isFree);
      if (error === undefined) {
        this.context.print(`Forwarding from ${shown}:${port.local} -> ${port.remote}\n`);
      } else {
        problems.push(
          `unable to create listener: Error listen ${protocol} ` +
            `${shown}:${port.local}: bind: ${errnoMessage(error).toLowerCase()}`,
        );
      }
    }
    return problems;
  }

  private bind(port: ForwardedPort, ip: string, isFree: boolean): BindError | undefined {
    const { process } = this.context;
    const accept = (connection: Connection) => this.accept(connection, port);
    for (let tries = 0; tries < 100; tries += 1) {
      const number =
        isFree && port.local === 0
          ? ephemeral.first + process.random.below(ephemeral.count)
          : port.local;
      const listener = bindTcp(process, { ip, port: number }, accept);
      if (typeof listener !== 'string') {
        port.local = number;
        return undefined;
      }
      if (!isFree || listener !== 'EADDRINUSE') return listener;
    }
    return 'EADDRINUSE';
  }

  private accept(connection: Connection, { local, remote }: ForwardedPort): ConnectionHandler {
    this.context.print(`Handling connection for ${local}\n`);
    const id = (this.lastPair += 1);
    const reader = new ResponseReader();
    this.pairs.set(id, { connection, reader });
    this.stream.stream.send(2 * id + 1, String(remote));
    return {
      received: (payload) => {
        const text = textOfPayload(payload) ?? toTlsRecord(payload);
        reader.isHead = text?.startsWith('HEAD ') ?? false;
        if (text !== undefined) this.stream.stream.send(2 * id, text);
      },
      closed: () => {
        if (this.pairs.delete(id)) this.stream.stream.send(2 * id, '', true);
      },
    };
  }

  /** Handles data for one connection. Returns false on an error, which ends all forwarding. */
  private onData(channel: number, text: string, isEnd = false): boolean {
    const id = channel >> 1;
    if (channel % 2 === 1) return text === '' || this.onError(id, text);
    const pair = this.pairs.get(id);
    const secure = fromTlsRecord(text);
    const payloads = secure === undefined ? (pair?.reader.read(text) ?? []) : [secure];
    for (const payload of payloads) pair?.connection.send(payload);
    if (!isEnd) return true;
    const rest = pair?.reader.rest();
    if (rest !== undefined) pair?.connection.send(rest);
    this.pairs.delete(id);
    pair?.connection.close();
    return true;
  }

  private onError(id: number, text: string): false {
    const local = this.pairs.get(id)?.connection.local.port ?? 0;
    const remote = this.ports.find((port) => port.local === local)?.remote ?? 0;
    const message = `an error occurred forwarding ${local} -> ${remote}: ${text}`;
    this.context.log('E', 'portforward.go:424', `"Unhandled Error" err=${JSON.stringify(message)}`);
    this.pairs.get(id)?.connection.close();
    return false;
  }
}
