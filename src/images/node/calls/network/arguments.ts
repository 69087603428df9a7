/** Checks the arguments of the network calls. */
import { isObject, type JsonObject } from '../../../../lib/json.ts';
import { HostCallError, numberArgument, stringArgument } from '../host.ts';
import { maxHeaderLength } from './limits.ts';
import type { ClientTls, HeaderList, OutgoingRequest, ResponseHead } from './protocol.ts';

const token = /^[\w!#$%&'*+.^`|~-]+$/;
const line = /^[^\r\n]*$/;

function refuse(what: string): never {
  throw new HostCallError('ERR_INVALID_ARG_VALUE', `The ${what} is invalid or too long`);
}

const objectArgument = (value: unknown): JsonObject =>
  isObject(value) ? value : refuse('argument');

function textArgument(value: unknown, what: string, pattern = line): string {
  const text = stringArgument(value);
  return text.length <= maxHeaderLength && pattern.test(text) ? text : refuse(what);
}

export const hostArgument = (value: unknown): string =>
  textArgument(value, 'host name', /^.{0,255}$/s);

export function pemArgument(value: unknown): string {
  const text = stringArgument(value);
  return text.length <= 2 ** 18 ? text : refuse('certificate or key');
}

export function portArgument(value: unknown): number {
  const port = numberArgument(value);
  return Number.isInteger(port) && port >= 0 && port < 65_536 ? port : refuse('port');
}

function headersArgument(value: unknown): HeaderList {
  if (!Array.isArray(value)) refuse('header');
  let length = 0;
  return value.map((pair: unknown) => {
    if (!Array.isArray(pair)) refuse('header');
    const name = textArgument(pair[0], 'header', token);
    const text = textArgument(pair[1], 'header');
    length += name.length + text.length + 4;
    return length > 4 * maxHeaderLength ? refuse('header') : [name, text];
  });
}

export function headArgument(value: unknown): ResponseHead {
  const { status, reason, headers } = objectArgument(value);
  const code = Math.trunc(numberArgument(status));
  if (code < 100 || code > 999) refuse('status');
  return {
    status: code,
    reason: textArgument(reason, 'status message'),
    headers: headersArgument(headers),
  };
}

function tlsArgument(value: unknown): ClientTls {
  const { ca, cert, key, servername, verifies } = objectArgument(value);
  return {
    ca: pemArgument(ca),
    cert: pemArgument(cert),
    key: pemArgument(key),
    servername: hostArgument(servername),
    verifies: verifies !== false,
  };
}

export function requestArgument(value: unknown): OutgoingRequest {
  const { host, port, method, path, headers, body, tls, isFetch } = objectArgument(value);
  return {
    host: hostArgument(host),
    port: portArgument(port),
    method: textArgument(method, 'method', token),
    path: textArgument(path, 'path'),
    headers: headersArgument(headers),
    body: stringArgument(body),
    tls: tls === undefined ? undefined : tlsArgument(tls),
    isFetch: isFetch === true,
  };
}
