/**
 * A request on its way through the server: what it is about, who asks, what it has come to so far.
 * And how its coroutine asks etcd. The real server keeps the same in a Go context
 * (apiserver pkg/endpoints/request).
 */
import type { ApiObject } from '../../api/object.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import type { Descriptions } from '../../api/open-api.ts';
import { type Status, StatusError, badRequest, internalError } from '../../api/status.ts';
import type { Process } from '../../host/index.ts';
import type { CoroutineRequest, Site, Coroutine } from '../../kernel/index.ts';
import type { ApiRequest, ApiResponse, WatchEvent } from '../client/wire.ts';
import type {
  EtcdRequestBody,
  EtcdAnswer,
  RangeQuery,
  RangeResult,
  Txn,
  TxnResult,
} from '../etcd/index.ts';
import type { EtcdClient } from './etcd-client.ts';
import type { ServerOptions } from './options.ts';
import { type Route, first } from './paths.ts';
import type { Registry, Resource } from './resource.ts';
import type { AuditLog } from './audit.ts';
import type { EntryReader } from './stored.ts';
import { parseProblem } from '../../lib/go/strconv.ts';

/** Who asks, once the server believes it (authentication.k8s.io UserInfo). */
export interface User {
  readonly name: string;
  readonly groups: readonly string[];
  readonly uid?: string;
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/** Cluster IPs and node ports of Services, as the writes that take and free them need them. */
export interface ServiceAllocator {
  /** The Service with the addresses it needs; they are free again should the request fail. */
  allocate(
    context: RequestContext,
    resource: Resource,
    next: ApiObject,
    previous: ApiObject | undefined,
    isDryRun: boolean,
  ): Coroutine<ApiObject>;
  /** A Service was changed: what it has no more is free. */
  updated(context: RequestContext, previous: ApiObject, next: ApiObject): Coroutine;
  /** A Service is gone. */
  release(context: RequestContext, object: ApiObject): Coroutine;
  /** Which Service, as `namespace/name`, has an address. */
  holderOf(ip: string): string | undefined;
}

/** The server, as the requests' coroutines know it. */
export interface Server {
  readonly site: Site;
  readonly process: Process;
  readonly options: ServerOptions;
  readonly registry: Registry;
  readonly etcd: EtcdClient;
  readonly reader: EntryReader;
  readonly addresses: ServiceAllocator;
  /** Gives a lease of etcd for one more Event. */
  readonly eventLeases: { take(): Coroutine<number> };
  /** Prose of the OpenAPI documents, if it is loaded. */
  readonly descriptions: Descriptions | undefined;
  /** Who asks for what is written down there, where that is wanted. */
  readonly audit: AuditLog | undefined;
  /** Whether all caches hold their state. */
  readonly isReady: boolean;
}

/** The stream below a request that goes on: a watch, logs, exec. */
export interface StreamPort {
  /** An answer after all, where a stream was to be. */
  respond(response: ApiResponse): void;
  begin(response: ApiResponse): void;
  event(event: WatchEvent): void;
  data(channel: number, text: string, isEnd?: boolean): void;
  end(): void;
  /** Called once when the client goes away or the server ends the stream. */
  ended: (() => void) | undefined;
  /** What the client sends down an upgraded stream. */
  received: ((channel: number, text: string, isEnd: boolean) => void) | undefined;
  /** Ends the stream when so much time has passed. */
  endAfter(ms: number): void;
}

export interface RequestContext {
  readonly server: Server;
  readonly id: number;
  readonly request: ApiRequest;
  readonly route: Route;
  readonly stream: StreamPort;
  user: User;
  /** For the Warning header. */
  readonly warnings: string[];
  /** What to undo should the request fail. */
  readonly reverts: (() => Coroutine | void)[];
}

/** A handler comes to an answer; `undefined` when a stream has been begun instead. */
export type Handler = (context: RequestContext) => Coroutine<ApiResponse | undefined>;

/** What a request's coroutine asks for. */
export type ServerRequest =
  | { readonly op: 'etcd'; readonly ask: EtcdRequestBody }
  | { readonly op: 'sleep'; readonly ms: number };

export interface EtcdReply {
  readonly answer: EtcdAnswer;
  readonly revision: number;
}

const asked = (request: ServerRequest): CoroutineRequest => request;

export function* ask(ask: EtcdRequestBody): Coroutine<EtcdReply> {
  const reply = (yield asked({ op: 'etcd', ask })) as EtcdReply;
  if (reply.answer.type === 'error')
    throw new EtcdError(reply.answer.message, reply.answer.compactRevision);
  return reply;
}

/** What etcd refused; unless caught, the client reads etcd's own words. */
export class EtcdError extends StatusError {
  readonly compactRevision: number | undefined;
  constructor(message: string, compactRevision: number | undefined) {
    super(plainFailure(500, message));
    this.compactRevision = compactRevision;
  }
}

export function* readRange(
  query: RangeQuery,
): Coroutine<RangeResult & { readonly revision: number }> {
  const { answer, revision } = yield* ask({ type: 'range', query });
  if (answer.type !== 'range') throw new StatusError(internalError('not a range'));
  return { ...answer.result, revision };
}

export function* transact(txn: Txn): Coroutine<TxnResult> {
  const { answer } = yield* ask({ type: 'txn', txn });
  if (answer.type !== 'txn') throw new StatusError(internalError('not a transaction'));
  return answer.result;
}

/** Lets simulated time pass in a request's coroutine. */
export function* pause(ms: number): Coroutine {
  yield asked({ op: 'sleep', ms });
}

/** A failure that has a code and words, but no reason. */
export const plainFailure = (code: number, message: string): Status => ({
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  message,
  code,
});

/** A query parameter, or `''`. */
export const param = (context: RequestContext, name: string): string =>
  first(context.request.query?.[name]);

/** An int64 among the query parameters, 0 when it is not given; refused as Go's conversion does. */
export function intParam(context: RequestContext, name: string): number {
  const text = param(context, name);
  if (text === '' || /^[+-]?\d+$/.test(text)) return Number(text);
  throw new StatusError(badRequest(parseProblem('ParseInt', text)));
}

export const header = (context: RequestContext, name: string): string =>
  context.request.headers?.[name] ?? '';

const jsonHeaders = Object.freeze({ 'content-type': 'application/json' });

/** An answer with its Warning headers, if there is something to warn of. */
export function answer(
  context: RequestContext,
  status: number,
  body: Json | JsonObject | object,
): ApiResponse {
  const headers =
    context.warnings.length === 0
      ? jsonHeaders
      : { ...jsonHeaders, warning: context.warnings.map(warningText).join(', ') };
  return { status, headers, body: body as Json };
}

/** RFC 7234 with the code and agent that the API server uses. */
const warningText = (text: string): string =>
  `299 - "${text.replace(/["\\]/g, (char) => `\\${char}`)}"`;

/** What Go's mux says of a path that nobody serves (net/http NotFound): no Status, plain text. */
export const pageNotFound: ApiResponse = Object.freeze({
  status: 404,
  headers: Object.freeze({
    'content-type': 'text/plain; charset=utf-8',
    'x-content-type-options': 'nosniff',
  }),
  body: '404 page not found\n',
});

/** The answer that a Status is. */
export function statusAnswer(context: RequestContext | undefined, status: Status): ApiResponse {
  const seconds = status.details?.retryAfterSeconds;
  const response =
    context === undefined
      ? { status: status.code ?? 200, headers: jsonHeaders, body: status as unknown as Json }
      : answer(context, status.code ?? 200, status);
  if (seconds === undefined) return response;
  return { ...response, headers: { ...response.headers, 'retry-after': String(seconds) } };
}
