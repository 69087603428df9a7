/**
 * The definition of a controller: the kinds it watches, the keys that their changes map to, and a
 * pure function from the cached objects to the writes it wants. `ControllerRunner` does the rest.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Json } from '../../lib/json.ts';
import type { EventDraft } from './event-recorder.ts';
import type { Reason } from './reason.ts';
import type { KindName, ObjectsByKind, Resource } from './resources.ts';
import type { IndexFunction } from './store.ts';
import type { ReconcileView } from './view.ts';

/** Why a write failed: the response's Status, or a network error. */
export interface WriteFailure {
  /** The HTTP status; 0 if there was no response. */
  readonly code: number;
  readonly reason: string;
  readonly message: string;
  /** Reasons of `details.causes`, such as `NamespaceTerminating`. */
  readonly causes: readonly string[];
}

/** One request to the API server, as data. */
export interface ApiWrite {
  readonly verb: 'create' | 'update' | 'patch' | 'delete';
  readonly kind: KindName | Resource;
  /** `namespace/name`, or `name`; to create with generateName, `namespace/`. */
  readonly key: string;
  /** The object, the patch, or DeleteOptions. */
  readonly body?: object;
  readonly patch?: 'strategic' | 'merge' | 'json';
  readonly subresource?: string;
  /** Why, in a few words: for the trace and "why?". */
  readonly because: Reason;
  /** Creates in slow-start batches (1, 2, 4…), deletes all at once; otherwise one by one. */
  readonly isBatched?: boolean;
  /** Status codes that count as success, such as `[404]` for a delete. */
  readonly accepts?: readonly number[];
  /** Return the Event to record after the write has succeeded or failed. */
  readonly done?: (result: ApiObject) => ObjectEvent | undefined;
  readonly failed?: (failure: WriteFailure) => ObjectEvent | undefined;
}

/** An Event and the object that it is about. */
export interface ObjectEvent {
  readonly about: ApiObject;
  readonly draft: EventDraft;
}

/** The result of reconciling one key. */
export interface ReconcileResult {
  readonly writes: readonly ApiWrite[];
  /** Writes to perform after the others, even if one failed. Usually the status. */
  readonly finish?: (failure: WriteFailure | undefined) => readonly ApiWrite[];
  readonly events?: readonly ObjectEvent[];
  /** Reconcile again after this many ms, even if nothing changes. */
  readonly requeueAfterMs?: number;
}

/** Nothing to do. */
export const nothingToDo: ReconcileResult = Object.freeze({ writes: [] });

/** Maps a changed object to the keys to reconcile. Called for both the new and the old object. */
export type KeysOf<T> = (object: T, view: ReconcileView) => readonly string[];

export interface Controller {
  /** `replicaset-controller`: also the component of its events. */
  readonly name: string;
  /** Upstream's concurrent syncs. Default 5. */
  readonly workers?: number;
  readonly watches: { readonly [K in KindName]?: KeysOf<ObjectsByKind[K]> };
  /** Kinds that it reads, but whose changes trigger no reconcile. */
  readonly reads?: readonly KindName[];
  readonly indexes?: {
    readonly [K in KindName]?: Readonly<Record<string, IndexFunction<ObjectsByKind[K]>>>;
  };
  readonly reconcile: (view: ReconcileView, key: string) => ReconcileResult;
}

export const defineController = (controller: Controller): Controller => controller;

const none: readonly string[] = [];

/** Maps an object to its own key. */
export const enqueueSelf = ({ metadata: { namespace, name } }: ApiObject): readonly string[] => [
  namespace === undefined ? name : `${namespace}/${name}`,
];

/** Maps an object to the key of its controlling owner, if the owner is of this kind. */
export const enqueueOwner =
  (kind: string) =>
  ({ metadata: { namespace, ownerReferences } }: ApiObject): readonly string[] => {
    if (ownerReferences === undefined) return none;
    const owner = ownerReferences.find((reference) => reference.controller);
    if (owner?.kind !== kind) return none;
    return [namespace === undefined ? owner.name : `${namespace}/${owner.name}`];
  };

/** Converts an error response into a `WriteFailure`. */
export function toWriteFailure(status: number, body: Json): WriteFailure {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) {
    return { code: status, reason: '', message: String(body), causes: [] };
  }
  const { reason, message, details } = body as {
    reason?: string;
    message?: string;
    details?: { causes?: readonly { reason?: string }[] };
  };
  return {
    code: status,
    reason: reason ?? '',
    message: message ?? '',
    causes: details?.causes?.map((cause) => cause.reason ?? '') ?? [],
  };
}

export const objectEvent = (
  about: ApiObject,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): ObjectEvent => ({ about, draft: { type, reason, message } });
