/** The main loop of a small add-on: it watches some resources, and reconciles them all after each change. */
import type { ApiObject } from '../api/object.ts';
import { Inbox, type Process, select, sleep } from '../host/index.ts';
import { inClusterConfig } from '../k8s/client/in-cluster.ts';
import {
  ApiClient,
  type ApiRequest,
  type ClientConfig,
  InformerFactory,
  type Reason,
  type Resource,
  collectionPath,
  groupVersionOf,
  isOk,
} from '../k8s/client/index.ts';
import type { Coroutine } from '../kernel/index.ts';
import { isObject } from '../lib/json.ts';

const retryMs = 2_000;

/** An object to create, which may lack its `apiVersion` and `kind`. */
export interface NewObject {
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly [field: string]: unknown;
}

export class ControlLoop {
  readonly informers: InformerFactory;
  readonly client: ApiClient;
  private readonly logError: (message: string) => void;
  private readonly changes = new Inbox<true>();
  /** Whether a request of the current round has failed, so that the round will be repeated. */
  hasFailed = false;

  private constructor(client: ApiClient, logError: (message: string) => void) {
    this.client = client;
    this.logError = logError;
    this.informers = new InformerFactory(client);
  }

  /** Connects, by default with the Pod's service account. Logs the error and returns undefined if there is none. */
  static connect(
    process: Process,
    logError: (message: string) => void,
    config: ClientConfig | string = inClusterConfig(process),
  ): ControlLoop | undefined {
    if (typeof config === 'string') {
      logError(config);
      return undefined;
    }
    const { server, credential } = config;
    const userAgent = process.program.name;
    return new ControlLoop(new ApiClient(process, { server, credential, userAgent }), logError);
  }

  /** Returns a function that lists a resource's cached objects. Their changes wake the loop. */
  watch<T>(resource: Resource): () => readonly T[] {
    const informer = this.informers.select(resource);
    const { wake } = this;
    informer.on({ added: wake, updated: wake, deleted: wake, replaced: wake });
    return () => informer.store.list() as unknown as readonly T[];
  }

  readonly wake = (): void => {
    if (this.changes.size === 0) this.changes.push(true);
  };

  /** Returns the result of a request, or undefined. Statuses other than the `expected` ones count as failures. */
  *call<T = ApiObject>(
    request: Omit<ApiRequest, 'body'> & { readonly body?: object },
    expected: readonly number[] = [],
  ): Coroutine<T | undefined> {
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    const sent = request.method === 'PATCH' ? { headers, ...request } : request;
    const response = yield* this.client.call(sent as ApiRequest, 10_000);
    if (isOk(response)) return response.body as unknown as T;
    if (expected.includes(response.status)) return undefined;
    const { body } = response;
    this.logError(String(isObject(body) ? body['message'] : body));
    this.hasFailed = true;
    return undefined;
  }

  /** Creates an object. Returns undefined if that fails, or if the object exists. */
  *create<T>(resource: Resource, object: NewObject, because: Reason): Coroutine<T | undefined> {
    const path = collectionPath(resource, object.metadata.namespace);
    const body = { apiVersion: groupVersionOf(resource), kind: resource.kind, ...object };
    return yield* this.call<T>({ method: 'POST', path, body, because }, [409]);
  }

  /** Runs `reconcile` once the caches are filled, after each change or failure, and every `periodMs`. */
  *run(
    reconcile: () => Coroutine,
    periodMs?: number | (() => number | undefined),
  ): Coroutine<number> {
    this.informers.start();
    for (;;) {
      const period = typeof periodMs === 'function' ? periodMs() : periodMs;
      yield* select([this.changes], period ?? (this.hasFailed ? retryMs : undefined));
      // Changes that arrive together are handled together.
      yield* sleep(10);
      this.changes.take();
      this.hasFailed = false;
      if (this.informers.hasSynced) yield* reconcile();
    }
  }
}
