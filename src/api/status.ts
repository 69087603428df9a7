/**
 * Status objects, which the API server returns for errors and for a successful delete. Follows
 * apimachinery pkg/api/errors/errors.go and apiserver responsewriters/errors.go.
 */
import { aggregateText, fieldErrorText, type FieldError } from './field.ts';
import { goQuote } from '../lib/go/text.ts';

export type StatusReason =
  | 'Unauthorized'
  | 'Forbidden'
  | 'NotFound'
  | 'AlreadyExists'
  | 'Conflict'
  | 'Gone'
  | 'Invalid'
  | 'ServerTimeout'
  | 'Timeout'
  | 'TooManyRequests'
  | 'BadRequest'
  | 'MethodNotAllowed'
  | 'NotAcceptable'
  | 'RequestEntityTooLarge'
  | 'UnsupportedMediaType'
  | 'InternalError'
  | 'Expired'
  | 'ServiceUnavailable';

export interface StatusCause {
  readonly reason?: string;
  readonly message?: string;
  readonly field?: string;
}

export interface StatusDetails {
  readonly name?: string;
  readonly group?: string;
  readonly kind?: string;
  readonly uid?: string;
  readonly causes?: readonly StatusCause[];
  readonly retryAfterSeconds?: number;
}

/** meta/v1 Status, in its wire format. */
export interface Status {
  readonly kind: 'Status';
  readonly apiVersion: 'v1';
  readonly metadata: Readonly<Record<string, never>>;
  readonly status: 'Success' | 'Failure';
  readonly message?: string;
  readonly reason?: StatusReason;
  readonly details?: StatusDetails;
  /** The HTTP status code. Absent on success. */
  readonly code?: number;
}

/** An error that becomes a Status response. */
export class StatusError extends Error {
  readonly status: Status;
  constructor(status: Status) {
    super(status.message ?? '');
    this.status = status;
  }
}

/** The resource in an error message: `pods`, `deployments.apps`. A `Kind` fits this type. */
export interface ResourceName {
  readonly group: string;
  readonly plural: string;
}

/** The kind in an error message: `Pod`, `Deployment.apps`. A `Kind` fits this type. */
export interface KindName {
  readonly group: string;
  readonly kind: string;
}

const qualified = (name: string, group: string): string =>
  group === '' ? name : `${name}.${group}`;
const resourceText = ({ group, plural }: ResourceName): string => qualified(plural, group);

function failure(
  code: number,
  reason: StatusReason | undefined,
  message: string,
  details?: StatusDetails,
): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    ...(reason === undefined ? {} : { reason }),
    ...(details === undefined ? {} : { details }),
    code,
  };
}

/** Empty parts are left out, as Go's omitempty does. */
const detailsOf = ({ group, plural }: ResourceName, name: string): StatusDetails => ({
  ...(name === '' ? {} : { name }),
  ...(group === '' ? {} : { group }),
  ...(plural === '' ? {} : { kind: plural }),
});

/** The response to a delete that removed the object immediately. */
export const success = (details: StatusDetails): Status => ({
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Success',
  details,
});

/** `pods "web" not found`. */
export const notFound = (resource: ResourceName, name: string): Status =>
  failure(
    404,
    'NotFound',
    `${resourceText(resource)} ${goQuote(name)} not found`,
    detailsOf(resource, name),
  );

/** For an unknown URL path. */
export const notFoundPath = (): Status =>
  failure(404, 'NotFound', 'the server could not find the requested resource', {});

/** `pods "web" already exists`. */
export const alreadyExists = (resource: ResourceName, name: string): Status =>
  failure(
    409,
    'AlreadyExists',
    `${resourceText(resource)} ${goQuote(name)} already exists`,
    detailsOf(resource, name),
  );

/** For a generated name that is already in use. */
export const generateNameConflict = (resource: ResourceName, name: string): Status =>
  failure(
    409,
    'AlreadyExists',
    `${resourceText(resource)} ${goQuote(name)} already exists, ` +
      'the server was not able to generate a unique name for the object',
    { ...detailsOf(resource, name), retryAfterSeconds: 1 },
  );

/** The reason of a `conflict` for an update with a stale resourceVersion. */
const optimisticLockMessage =
  'the object has been modified; ' +
  'please apply your changes to the latest version and try again';

/** `Operation cannot be fulfilled on pods "web": …`. */
export const conflict = (
  resource: ResourceName,
  name: string,
  reason: string = optimisticLockMessage,
): Status =>
  failure(
    409,
    'Conflict',
    `Operation cannot be fulfilled on ${resourceText(resource)} ${goQuote(name)}: ${reason}`,
    detailsOf(resource, name),
  );

/** For a server-side apply that conflicts with other managers' fields. */
export const applyConflict = (message: string, causes: readonly StatusCause[]): Status =>
  failure(409, 'Conflict', message, { causes });

/** `Pod "web" is invalid: spec.containers: Required value`; several errors go in brackets. */
export function invalidObject(
  { group, kind }: KindName,
  name: string,
  errors: readonly FieldError[],
): Status {
  const head = `${qualified(kind, group)} ${goQuote(name)} is invalid`;
  const causes = errors.map(({ type, field, message }) => ({ reason: type, message, field }));
  const message =
    errors.length === 0 ? head : `${head}: ${aggregateText(errors.map(fieldErrorText))}`;
  return failure(422, 'Invalid', message, {
    ...(name === '' ? {} : { name }),
    ...(group === '' ? {} : { group }),
    ...(kind === '' ? {} : { kind }),
    ...(causes.length === 0 ? {} : { causes }),
  });
}

export const badRequest = (message: string): Status => failure(400, 'BadRequest', message);

/** `secrets "x" is forbidden: …`; without a name `secrets is forbidden: …`. */
export function forbiddenAction(resource: ResourceName, name: string, reason: string): Status {
  const what = resourceText(resource);
  const head =
    what === '' ? 'forbidden' : `${what}${name === '' ? '' : ` ${goQuote(name)}`} is forbidden`;
  return failure(403, 'Forbidden', `${head}: ${reason}`, detailsOf(resource, name));
}

/** The request attributes that an authorization error reports. */
export interface DeniedRequest {
  readonly user: string;
  readonly verb: string;
  /** Empty for a non-resource request, which sets `path` instead. */
  readonly resource: string;
  readonly subresource?: string;
  readonly group: string;
  readonly namespace: string;
  readonly path?: string;
}

/** `User "u" cannot list resource "secrets" in API group "" in the namespace "n"`. */
export function deniedRequestText(request: DeniedRequest): string {
  const { user, verb, resource, subresource = '', group, namespace, path } = request;
  const who = `User ${goQuote(user)} cannot ${verb}`;
  if (path !== undefined) return `${who} path ${goQuote(path)}`;
  const what = subresource === '' ? resource : `${resource}/${subresource}`;
  const text = `${who} resource ${goQuote(what)} in API group ${goQuote(group)}`;
  return namespace === ''
    ? `${text} at the cluster scope`
    : `${text} in the namespace ${goQuote(namespace)}`;
}

export const unauthorized = (message = 'Unauthorized'): Status =>
  failure(401, 'Unauthorized', message);

/** For a verb that the path does not support. */
export const notAcceptable = (): Status =>
  failure(
    406,
    'NotAcceptable',
    'only the following media types are accepted: application/json, application/yaml, application/vnd.kubernetes.protobuf',
  );

export const methodNotAllowed = (): Status =>
  failure(
    405,
    'MethodNotAllowed',
    'the server does not allow this method on the requested resource',
    {},
  );

/** For a resourceVersion or continue token that is too old. */
export const expired = (message: string): Status => failure(410, 'Expired', message);

/** For a watch that starts before the retained history: `too old resource version: 5 (100)`. */
export const tooOldResourceVersion = (asked: string, oldest: string): Status =>
  expired(`too old resource version: ${asked} (${oldest})`);

/** For example, for an eviction that a disruption budget currently forbids. */
export const tooManyRequests = (
  message: string,
  retryAfterSeconds: number,
  causes?: readonly StatusCause[],
): Status =>
  failure(429, 'TooManyRequests', message, {
    ...(causes === undefined ? {} : { causes }),
    ...(retryAfterSeconds === 0 ? {} : { retryAfterSeconds }),
  });

export const serviceUnavailable = (message: string): Status =>
  failure(503, 'ServiceUnavailable', message);

/** `Timeout: request did not complete within the allotted timeout`. */
export const timeout = (message: string, retryAfterSeconds = 0): Status =>
  failure(
    504,
    'Timeout',
    `Timeout: ${message}`,
    retryAfterSeconds === 0 ? {} : { retryAfterSeconds },
  );

export const internalError = (message: string): Status =>
  failure(500, 'InternalError', `Internal error occurred: ${message}`, { causes: [{ message }] });

/** For a create with a resourceVersion. Upstream's storage layer returns it with no reason. */
export const versionOnCreate = (): Status =>
  failure(500, undefined, 'resourceVersion should not be set on objects to be created');

export const requestEntityTooLarge = (message: string): Status =>
  failure(413, 'RequestEntityTooLarge', `Request entity too large: ${message}`);

/** For a request body in an unsupported format. `accepted` lists the supported media types. */
export const unsupportedMediaType = (accepted: readonly string[]): Status =>
  failure(
    415,
    'UnsupportedMediaType',
    'the body of the request was in an unknown format - ' +
      `accepted media types include: ${accepted.join(', ')}`,
  );
