/**
 * kubectl's errors: their text on standard error, and their exit codes. Follows kubectl
 * pkg/cmd/util/helpers.go.
 */
import type { CloseReason } from '../../host/index.ts';
import type { Status } from '../../api/status.ts';
import type { ApiResponse } from '../../k8s/client/wire.ts';
import { CommandError } from '../../lib/command-error.ts';

/** Creates an error with the prefix `error: `. */
export const cmdError = (message: string): CommandError => new CommandError(`error: ${message}`);

/**
 * Like `cmdError`, but keeps the prefix inside an aggregate, where kubectl has it in the text
 * itself.
 */
export const prefixedError = (message: string): CommandError =>
  new CommandError(`error: ${message}`, 1, '', true);

/** Creates an error that exits with a code and prints nothing. */
export const silentExit = (code = 1): CommandError => new CommandError('', code);

/** An error response from the API server. */
export class ServerError extends CommandError {
  readonly status: Status;
  constructor(status: Status) {
    super(standardMessage(status));
    this.status = status;
  }
}

/** The API server could not be reached. */
export class ConnectionError extends CommandError {
  readonly reason: CloseReason | 'tls';
  constructor(reason: CloseReason | 'tls', message: string) {
    super(message);
    this.reason = reason;
  }
}

/** Several failures, printed one per line. */
class AggregateCommandError extends CommandError {
  readonly errors: readonly CommandError[];
  constructor(errors: readonly CommandError[]) {
    super(errors.map(messageOf).join('\n'));
    this.errors = errors;
  }
}

/** Throws the errors, if there are any. */
export function throwIfErrors(errors: readonly CommandError[]): void {
  if (errors.length === 1) throw errors[0];
  if (errors.length > 1) throw new AggregateCommandError(errors);
}

/** Returns an error's message without its prefix, so that a command can add its own. */
export const bareMessage = (error: CommandError): string =>
  error instanceof ServerError
    ? (error.status.message ?? '')
    : error.message.replace(/^error: /, '');

const messageOf = ({ message, keepsPrefix }: CommandError): string =>
  (keepsPrefix ? message : message.replace(/^error: /, '')).replace(/\n$/, '');

/** Formats a Status as kubectl's `StandardErrorMessage` does. */
function standardMessage(status: Status): string {
  if (status.reason === 'Invalid' && status.details !== undefined) return invalidMessage(status);
  const message = status.message ?? '';
  if (status.reason === 'Unauthorized') {
    return `error: You must be logged in to the server (${message})`;
  }
  if (status.reason === undefined) return `Error from server: ${message}`;
  return `Error from server (${status.reason}): ${message}`;
}

function invalidMessage(status: Status): string {
  const { kind = '', name = '', causes = [] } = status.details ?? {};
  let head = 'The request is invalid';
  if (kind !== '' || name !== '') head = `The ${kind} ${JSON.stringify(name)} is invalid`;
  else if (status.message !== undefined && causes.length === 0) head += `: ${status.message}`;
  const errors = [...new Set(causes.map(({ field = '', message = '' }) => `${field}: ${message}`))];
  if (errors.length === 0) return head;
  // kubectl adds a newline even if the message ends with one.
  if (errors.length === 1) return `${head}: ${errors[0] ?? ''}\n`;
  return `${head}: \n${errors.map((error) => `* ${error}`).join('\n')}`;
}

/**
 * Describes a request as client-go appends it to an error: ` (get things.example.com a)`. Follows
 * apimachinery pkg/api/errors/errors.go (NewGenericServerResponse).
 */
export function describeRequest(method: string, path: string): string {
  const [, root, ...rest] = path.split('/');
  const group = root === 'apis' ? rest[0] : '';
  let parts = rest.slice(root === 'apis' ? 2 : 1);
  if (parts[0] === 'namespaces' && parts.length > 2) parts = parts.slice(2);
  const [plural = '', name = ''] = parts;
  if ((root !== 'api' && root !== 'apis') || plural === '') return '';
  const resource = group ? `${plural}.${group}` : plural;
  return ` (${method.toLowerCase()} ${resource}${name === '' ? '' : ` ${name}`})`;
}

/**
 * Converts a response into an error. Without a Status, it uses client-go's generic message.
 * @param suffix the result of `describeRequest`.
 */
export function responseError({ status: code, body }: ApiResponse, suffix = ''): ServerError {
  if (typeof body === 'object' && body !== null && 'kind' in body && body['kind'] === 'Status') {
    return new ServerError(body as unknown as Status);
  }
  const text = typeof body === 'string' ? body : '';
  const { reason, message } = genericStatus(code, text);
  return new ServerError({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    code,
    reason,
    message: message + suffix,
  } as unknown as Status);
}

function genericStatus(code: number, text: string): { reason: string; message: string } {
  switch (code) {
    case 401:
      return { reason: 'Unauthorized', message: 'Unauthorized' };
    case 403:
      return { reason: 'Forbidden', message: text.trim() || 'unknown' };
    case 404:
      return { reason: 'NotFound', message: 'the server could not find the requested resource' };
    case 405:
      return {
        reason: 'MethodNotAllowed',
        message: 'the server does not allow this method on the requested resource',
      };
    case 503:
      return {
        reason: 'ServiceUnavailable',
        message: 'the server is currently unable to handle the request',
      };
    default:
      return {
        reason: 'InternalError',
        message:
          `an error on the server (${JSON.stringify(text.trim() || 'unknown')}) ` +
          'has prevented the request from succeeding',
      };
  }
}

export const isNotFound = (error: unknown): boolean =>
  error instanceof ServerError && error.status.reason === 'NotFound';
export const isConflict = (error: unknown): boolean =>
  error instanceof ServerError && error.status.reason === 'Conflict';
