/** Performs a reconciler's writes in order and reports the results. */
import type { ApiObject } from '../../api/object.ts';
import type { Json } from '../../lib/json.ts';
import type { ApiClient } from './api-client.ts';
import { toWriteFailure, type ApiWrite, type WriteFailure } from './controller.ts';
import { isOk } from './network-failure.ts';
import { collectionPath, objectPath, type Resource, resources, splitKey } from './resources.ts';
import type { ApiRequest, ApiResponse } from './wire.ts';

/** Receives the result of each write. */
export interface WriteListener {
  wrote(write: ApiWrite, result: ApiObject): void;
  failed(write: ApiWrite, failure: WriteFailure): void;
}

export const resourceOfWrite = ({ kind }: ApiWrite): Resource =>
  typeof kind === 'string' ? resources[kind] : kind;

const patchTypes = {
  strategic: 'application/strategic-merge-patch+json',
  merge: 'application/merge-patch+json',
  json: 'application/json-patch+json',
} as const;

/** Converts a write into an API request. */
export function writeToRequest(write: ApiWrite): ApiRequest {
  const { verb, key, body, subresource, because } = write;
  const resource = resourceOfWrite(write);
  if (verb === 'create' && subresource === undefined) {
    const path = collectionPath(resource, splitKey(key).namespace);
    return { method: 'POST', path, body: body as Json, because };
  }
  const path = objectPath(resource, key, subresource);
  switch (verb) {
    case 'create':
      return { method: 'POST', path, body: body as Json, because };
    case 'update':
      return { method: 'PUT', path, body: body as Json, because };
    case 'patch': {
      const headers = { 'content-type': patchTypes[write.patch ?? 'strategic'] };
      return { method: 'PATCH', path, headers, body: body as Json, because };
    }
    case 'delete':
      return body === undefined
        ? { method: 'DELETE', path, because }
        : { method: 'DELETE', path, body: body as Json, because };
  }
}

/**
 * Performs the writes, and starts no more after a failure. `done` gets the first failure, if any.
 */
export function performWrites(
  client: ApiClient,
  writes: readonly ApiWrite[],
  listener: WriteListener,
  done: (failure: WriteFailure | undefined) => void,
): void {
  new WriteSequence(client, writes, listener, done).next();
}

class WriteSequence {
  private readonly client: ApiClient;
  private readonly writes: readonly ApiWrite[];
  private readonly listener: WriteListener;
  private readonly done: (failure: WriteFailure | undefined) => void;
  private at = 0;
  private inFlight = 0;
  private batch = 1;
  private failure: WriteFailure | undefined;

  constructor(
    client: ApiClient,
    writes: readonly ApiWrite[],
    listener: WriteListener,
    done: (failure: WriteFailure | undefined) => void,
  ) {
    this.client = client;
    this.writes = writes;
    this.listener = listener;
    this.done = done;
  }

  /** Sends the next batch, or finishes. */
  next(): void {
    const first = this.writes[this.at];
    if (first === undefined || this.failure !== undefined) return this.done(this.failure);
    const size = this.batchSize(first);
    const batch = this.writes.slice(this.at, this.at + size);
    this.at += size;
    this.inFlight = size;
    for (const write of batch) this.send(write);
  }

  /**
   * Upstream's slow start (pkg/controller/replicaset, slowStartBatch): if a quota forbids creation,
   * only one request fails instead of five hundred.
   */
  private batchSize(first: ApiWrite): number {
    if (!first.isBatched) {
      this.batch = 1;
      return 1;
    }
    let run = 1;
    while (isAlike(this.writes[this.at + run], first)) run += 1;
    if (first.verb === 'delete') return run;
    const size = Math.min(run, this.batch);
    this.batch = size * 2;
    return size;
  }

  private send(write: ApiWrite): void {
    this.client.request(writeToRequest(write), (response) => {
      this.handleResponse(write, response);
      this.inFlight -= 1;
      if (this.inFlight === 0) this.next();
    });
  }

  private handleResponse(write: ApiWrite, response: ApiResponse): void {
    if (isOk(response)) {
      this.listener.wrote(write, response.body as unknown as ApiObject);
    } else if (!write.accepts?.includes(response.status)) {
      const failure = toWriteFailure(response.status, response.body);
      this.failure ??= failure;
      this.listener.failed(write, failure);
    }
  }
}

const isAlike = (write: ApiWrite | undefined, first: ApiWrite): boolean =>
  write?.isBatched === true && write.verb === first.verb && write.kind === first.kind;
