/**
 * The wire between kubectl and an API server: requests, answers that go on, and what kubectl says
 * when the server is not there.
 */
import { withoutDigits } from '../../lib/long-integers.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type Process, take } from '../../host/index.ts';
import {
  ApiClient,
  type ApiRequest,
  type ApiResponse,
  type NetworkFailure,
  type OpenStream,
  type WatchEvent,
  networkFailureOf,
  parseServer,
} from '../../k8s/client/index.ts';
import { ConnectionError } from './errors.ts';
import type { ClientSettings } from './kubeconfig.ts';
import { addressInHosts } from '../../host/net/resolver.ts';
import { isIp } from '../../host/net/address.ts';

/** An answer that goes on: a watch, a followed log, a shell in a container. */
export interface Stream {
  readonly response: ApiResponse;
  /** What follows the head; undefined when the head is the whole answer. */
  readonly open: OpenStream | undefined;
}

/** How kubectl names itself to the server. */
export const userAgent = 'kubectl/v1.33.1 (linux/amd64) kubernetes/8adc0f0';

/** kubectl waits for an answer for as long as it takes; the server ends it before this. */
const answerTimeoutMs = 3_600_000;

export class ServerConnection {
  /** `192.168.56.10:6443`: how messages name the server. */
  readonly host: string;
  private readonly process: Process;
  private readonly settings: ClientSettings;
  private client: ApiClient | undefined;

  constructor(process: Process, settings: ClientSettings) {
    this.process = process;
    this.settings = settings;
    this.host = settings.server.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
  }

  /** One request and its whole answer, whatever its status. */
  *call(request: ApiRequest, timeoutMs = answerTimeoutMs): Coroutine<ApiResponse> {
    const sent =
      request.body === undefined ? request : { ...request, body: withoutDigits(request.body) };
    const response = yield* this.dialled().call(this.signed(sent), timeoutMs);
    this.check(response);
    return response;
  }

  /** One request and the head of its answer. A watch ends after `timeoutMs`. */
  *open(asked: ApiRequest, timeoutMs?: number): Coroutine<Stream> {
    const request =
      timeoutMs === undefined || asked.query?.['watch'] === undefined
        ? asked
        : {
            ...asked,
            query: { ...asked.query, timeoutSeconds: String(Math.ceil(timeoutMs / 1000)) },
          };
    const open = this.dialled().open(this.signed(request), timeoutMs ?? answerTimeoutMs);
    const first = yield* take(open.inbox);
    if (first?.type === 'response') return { response: first.response, open };
    const response = open.failure ?? { status: 200, body: '' };
    this.check(response);
    return { response, open: undefined };
  }

  close(): void {
    this.client?.close();
    this.client = undefined;
  }

  private check(response: ApiResponse): void {
    const failure = networkFailureOf(response);
    if (failure !== undefined) throw connectionError(failure, this.host);
  }

  private signed(request: ApiRequest): ApiRequest {
    const { impersonate } = this.settings;
    return { ...request, headers: { ...request.headers, ...impersonate } };
  }

  private dialled(): ApiClient {
    if (this.client !== undefined) return this.client;
    const address = parseServer(this.settings.server);
    const ip = address === undefined ? undefined : known(this.process, address.ip);
    if (address === undefined || ip === undefined) {
      throw new ConnectionError(
        'unreachable',
        'Unable to connect to the server: ' + `dial tcp: lookup ${address?.ip ?? ''}: no such host`,
      );
    }
    this.client = new ApiClient(this.process, {
      server: { ip, port: address.port },
      credential: this.settings.credential,
      trust: this.settings.trust,
      userAgent,
    });
    return this.client;
  }
}

/** The address of a server: nobody else's name servers are asked for it. */
function known(process: Process, name: string): string | undefined {
  if (isIp(name)) return name;
  return addressInHosts(process, name) ?? (name === 'localhost' ? '127.0.0.1' : undefined);
}

/** What kubectl says when a server cannot be reached. */
function connectionError({ reason, body }: NetworkFailure, host: string): ConnectionError {
  const kind = reason === 'deadline' ? 'timeout' : reason;
  return new ConnectionError(
    kind,
    reason === 'refused'
      ? `The connection to the server ${host} was refused - did you specify the right host or port?`
      : `Unable to connect to the server: ${body}`,
  );
}

/** The next event of a watch; undefined when it has ended. */
export function* nextEvent({ open }: Stream): Coroutine<WatchEvent | undefined> {
  if (open === undefined) return undefined;
  const arrival = yield* take(open.inbox);
  return arrival?.type === 'event' ? arrival.event : undefined;
}
