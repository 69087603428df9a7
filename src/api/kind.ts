/**
 * Describes a resource kind in one literal, shaped like a CustomResourceDefinition. The API server,
 * kubectl, the editor and the stage derive all they need from it and from its OpenAPI schema in
 * `schema/`.
 */
import type { DecodeResult, FieldValidation } from './decode.ts';
import type { FieldError } from './field.ts';
import type { ApiObject } from './object.ts';
import type { JsonObject } from '../lib/json.ts';
import type { Schema } from './schema.ts';
import type { ReleaseRange } from '../lib/kubernetes/differences.ts';

/** A cell of a Table: what `kubectl get` prints. */
export type Cell = string | number | boolean | null;

/** The inputs of a column other than the object. */
export interface ColumnContext {
  /** Simulated time in milliseconds since the epoch. Ages are relative to it. */
  readonly nowMs: number;
  /** All objects of the table. */
  readonly listed?: readonly ApiObject[];
}

/**
 * A printer column. Follows pkg/printers/internalversion/printers.go. Tests compare names, types,
 * formats and priorities with a recording of a real API server.
 */
export interface Column<T> extends ReleaseRange {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'date';
  readonly format?: string;
  /** 0 is always shown; higher ones with `-o wide` only. */
  readonly priority: number;
  readonly description: string;
  readonly cell: (object: T, context: ColumnContext) => Cell;
}

/** A path below an object. With `status`, spec and status are written separately. */
export type Subresource =
  | 'status'
  | 'scale'
  | 'binding'
  | 'eviction'
  | 'log'
  | 'exec'
  | 'attach'
  | 'portforward'
  | 'proxy'
  | 'token'
  | 'finalize'
  | 'ephemeralcontainers'
  | 'approval'
  | 'resize';

/** Extra data of a kind that a CustomResourceDefinition defines (`crd/custom-kind.ts`). */
export interface CustomParts {
  /** The definition's own schema, for server-side apply. */
  readonly schema: Schema;
  /** The kind's component in OpenAPI documents. `texts` describe apiVersion, kind and metadata. */
  readonly openApi: (texts?: Readonly<Record<string, string>>) => JsonObject;
  /** The apiVersion that objects have in etcd, whichever version the client wrote. */
  readonly storageVersion: string;
  readonly listKind: string;
  /** RFC 3339: when the definition was established. */
  readonly establishedAt: string;
  /** Whether the definition is being deleted. New objects are then rejected. */
  readonly isTerminating: boolean;
  /** The verbs that discovery lists. There are fewer while the definition is being deleted. */
  readonly listedVerbs: readonly string[];
  /** Decodes a request body: prunes unknown fields and fills in defaults. */
  readonly decode: (data: JsonObject, mode: FieldValidation) => DecodeResult;
  /** Converts a stored object to this version. */
  readonly read: (object: ApiObject) => ApiObject;
}

/** The parts of a request, other than the object, that a strategy can use. */
export interface WriteContext {
  readonly user: {
    readonly name: string;
    readonly groups: readonly string[];
    readonly uid?: string;
    readonly extra?: Readonly<Record<string, readonly string[]>>;
  };
  /** Milliseconds since the epoch. */
  readonly nowMs: number;
  /** The subresource in the request path, such as `approval` or `status`. */
  readonly subresource: string;
  /** The API server's release. */
  readonly release: string;
}

export interface Kind<T extends ApiObject = ApiObject> {
  /** `''` is the core group. */
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  readonly verbs: readonly string[];
  readonly subresources: readonly Subresource[];
  /**
   * The definition's name in the Kubernetes OpenAPI, e.g. `io.k8s.api.apps.v1.ReplicaSet`. Empty
   * for custom resources.
   */
  readonly schema: string;
  readonly custom?: CustomParts;
  /**
   * Fills in defaults on create and on every update, in upstream's order
   * (pkg/apis/<group>/<version>/defaults.go). Takes and returns plain frozen data.
   */
  readonly defaults?: (object: T, release?: string) => T;
  /**
   * Runs the registry's strategy before a write: clears the status on create, bumps
   * `metadata.generation` when the spec changes, keeps the status on a spec update. `subresource`
   * is `'status'` for writes to /status. Follows pkg/registry/<group>/<kind>/strategy.go.
   */
  readonly prepare?: (
    next: T,
    previous: T | undefined,
    subresource: '' | 'status',
    context?: WriteContext,
  ) => T;
  /**
   * Returns all errors, with upstream's order and messages (pkg/apis/<group>/validation). They
   * include those that only some releases report: see `errorsIn`.
   */
  readonly validate?: (
    next: T,
    previous: T | undefined,
    subresource: '' | 'status',
    context?: WriteContext,
  ) => readonly FieldError[];
  /** Set if the kind is deprecated: the `Warning` header of every response. */
  readonly deprecated?: string;
  /** Warnings for the `Warning` header (deprecated fields and the like). */
  readonly warnings?: (next: T, previous: T | undefined, release: string) => readonly string[];
  /** Field selectors other than metadata.name and metadata.namespace, as path → value. */
  readonly selectableFields?: (object: T) => Record<string, string>;
  /** For the scale subresource. */
  readonly scale?: {
    readonly replicas: (object: T) => number;
    readonly statusReplicas: (object: T) => number;
    readonly selector: (object: T) => string;
    readonly withReplicas: (object: T, replicas: number) => T;
  };
  /** The grace period of a delete request that does not specify one (Pods only). */
  readonly gracePeriodSeconds?: (object: T) => number;
  readonly columns: readonly Column<T>[];
  /** Set if this kind is only another view of objects that are stored in a different version. */
  readonly storedAs?: StoredAs<T>;
}

/** Converts objects between a served version and the stored version. */
export interface StoredAs<T> {
  readonly apiVersion: string;
  readonly toStored: (object: T) => ApiObject;
  readonly fromStored: (object: ApiObject) => T;
  /** Field selector names that differ: served name → stored name. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** Type-checks a kind's literal, then erases the object type so that all kinds fit in one list. */
export function defineKind<T extends ApiObject>(kind: Kind<T>): Kind {
  return kind as unknown as Kind;
}

/** `apps/v1`, or `v1` for the core group. */
export const apiVersionOf = ({ group, version }: Pick<Kind, 'group' | 'version'>): string =>
  group === '' ? version : `${group}/${version}`;

/** The resource name in error messages: `deployments.apps`, or `pods`. */
export const resourceOf = ({ group, plural }: Pick<Kind, 'group' | 'plural'>): string =>
  group === '' ? plural : `${plural}.${group}`;

export type { JsonObject };
