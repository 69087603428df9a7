/**
 * The API client of cluster components and commands. Like client-go's rest.Client, it sends many
 * concurrent requests on one connection, has a rate limiter (QPS and burst) and timeouts, and obeys
 * Retry-After. Upstream: client-go/rest/request.go, client-go/rest/with_retry.go.
 *
 * Simplified (API server): The cluster's components and kubectl use neither protobuf nor
 * compression.
 */
import { type Endpoint, Inbox, type Process, take } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { InFlightRequests, type StreamHandlers } from './in-flight-requests.ts';
import { TokenBucket } from './token-bucket.ts';
import type {
  ApiRequest,
  ApiResponse,
  Credential,
  ServerMessage,
  VerifyOptions,
  WatchEvent,
} from './wire.ts';

export interface ClientOptions {
  readonly server: Endpoint;
  readonly socksProxy?: Endpoint | undefined;
  /** A function if the credential is renewed during the client's lifetime. */
  readonly credential?: Credential | (() => Credential | undefined) | undefined;
  readonly trust?: VerifyOptions | undefined;
  /** The User-Agent header, usually from `userAgentOf`. */
  readonly userAgent: string;
  /** The rate limit, in requests per second, and its burst. Unlimited if absent. */
  readonly qps?: number;
  readonly burst?: number;
  /** The timeout for a response, or for a stream's first response, in ms. Default 60 s. */
  readonly timeoutMs?: number;
}

/** A stream that stays open until the server ends it or `cancel` is called. */
export interface ApiStream {
  readonly id: number;
  send(channel: number, text: string, isEnd?: boolean): void;
  cancel(): void;
}

export class ApiClient {
  private readonly shared: InFlightRequests;
  private readonly options: ClientOptions;
  private readonly headers: Readonly<Record<string, string>>;
  private credential: ClientOptions['credential'];
  private onUnauthorized: (() => void) | undefined;
  private readonly bucket: TokenBucket | undefined;

  constructor(
    process: Process,
    options: ClientOptions,
    shared = new InFlightRequests(process, options.server, options.socksProxy),
  ) {
    this.shared = shared;
    this.options = options;
    this.headers = { 'user-agent': options.userAgent };
    this.credential = options.credential;
    const { qps, burst } = options;
    this.bucket = qps === undefined ? undefined : new TokenBucket(qps, burst ?? qps * 2);
  }

  get process(): Process {
    return this.shared.process;
  }

  /** The release of the API server that responded last. */
  get serverRelease(): string | undefined {
    return this.shared.serverRelease;
  }

  /** Calls the listener whenever an API server of another minor release responds. */
  onServerRelease(listener: () => void): void {
    this.shared.releaseListeners.push(listener);
  }

  /**
   * Uses another credential, such as a renewed token, from the next request on.
   * @param onUnauthorized called whenever the server rejects the credential of a request.
   */
  setCredential(credential: Credential, onUnauthorized?: () => void): void {
    this.onUnauthorized = onUnauthorized;
    this.credential = credential;
  }

  /** Returns a client that shares the connection but has its own rate limiter and options. */
  with(options: Partial<Omit<ClientOptions, 'server'>>): ApiClient {
    return new ApiClient(this.process, { ...this.options, ...options }, this.shared);
  }

  /** Sends a request and returns its ID. The callback gets the response or a `NetworkFailure`. */
  request(
    request: ApiRequest,
    onResponse: (response: ApiResponse) => void,
    timeoutMs?: number,
  ): number {
    const { onUnauthorized } = this;
    if (onUnauthorized === undefined)
      return this.enqueue(request, onResponse, undefined, timeoutMs);
    const respond = (response: ApiResponse) => {
      if (response.status === 401) onUnauthorized();
      onResponse(response);
    };
    return this.enqueue(request, respond, undefined, timeoutMs);
  }

  /** Opens a stream: a watch, logs, exec. */
  stream(request: ApiRequest, handlers: StreamHandlers, timeoutMs?: number): ApiStream {
    const id = this.enqueue(request, undefined, handlers, timeoutMs);
    return {
      id,
      send: (channel, text, isEnd = false) =>
        this.shared.link.send({ type: 'data', id, channel, text, ...(isEnd ? { isEnd } : {}) }),
      cancel: () => this.shared.cancel(id),
    };
  }

  /** Cancels a request. Its callback is not called. */
  cancel(id: number): void {
    this.shared.cancel(id);
  }

  /** Coroutine form of `request`: returns the response or a `NetworkFailure` (status 0). */
  *call(request: ApiRequest, timeoutMs?: number): Coroutine<ApiResponse> {
    const inbox = new Inbox<ApiResponse>();
    const id = this.request(request, (response) => inbox.push(response), timeoutMs);
    try {
      return (yield* take(inbox)) as ApiResponse;
    } finally {
      this.shared.cancel(id);
    }
  }

  /**
   * Coroutine form of `stream`: messages arrive in an inbox. If the stream ends without the
   * server's `end` message, `failure` is set and the inbox is closed.
   */
  open(request: ApiRequest, timeoutMs?: number): OpenStream {
    const opened = new OpenStream();
    opened.stream = this.stream(request, opened, timeoutMs);
    return opened;
  }

  /** Closes the connection, for commands that continue without the API. */
  close(): void {
    this.shared.link.close();
  }

  private enqueue(
    request: ApiRequest,
    onResponse: ((response: ApiResponse) => void) | undefined,
    handlers: StreamHandlers | undefined,
    timeoutMs = this.options.timeoutMs ?? 60_000,
  ): number {
    const credential = typeof this.credential === 'function' ? this.credential() : this.credential;
    // Written field by field: a spread is slow, and gives the server requests of many shapes.
    const complete = {
      method: request.method,
      path: request.path,
      query: request.query,
      headers:
        request.headers === undefined
          ? this.headers
          : request.headers['user-agent'] === undefined
            ? { 'user-agent': this.options.userAgent, ...request.headers }
            : request.headers,
      credential: request.credential ?? credential,
      trust: this.options.trust ?? request.trust,
      hello: request.hello,
      body: request.body,
      because: request.because,
      sentBy: request.sentBy,
    } satisfies Record<keyof ApiRequest, unknown> as ApiRequest;
    const wait = this.bucket?.reserve(this.process.site.now) ?? 0;
    return this.shared.add(complete, onResponse, handlers, timeoutMs, wait);
  }
}

/** A stream whose messages a coroutine reads from an inbox. */
export class OpenStream implements StreamHandlers {
  readonly inbox = new Inbox<ServerMessage>();
  stream!: ApiStream;
  /** The error, if the server did not end the stream normally. */
  failure: ApiResponse | undefined;

  opened(response: ApiResponse): void {
    this.inbox.push({ type: 'response', id: this.stream.id, response, isStream: true });
  }

  event(event: WatchEvent): void {
    this.inbox.push({ type: 'event', id: this.stream.id, event });
  }

  data(channel: number, text: string, isEnd: boolean): void {
    const end = isEnd ? { isEnd } : {};
    this.inbox.push({ type: 'data', id: this.stream.id, channel, text, ...end });
  }

  ended(response: ApiResponse | undefined): void {
    this.failure = response;
    this.inbox.close();
  }

  cancel(): void {
    this.stream.cancel();
    this.inbox.close();
  }
}

/** Sends one request with a temporary client, which is closed after the response. */
export function* callApi(
  process: Process,
  options: ClientOptions,
  request: ApiRequest,
): Coroutine<ApiResponse> {
  const client = new ApiClient(process, options);
  try {
    return yield* client.call(request);
  } finally {
    client.close();
  }
}
