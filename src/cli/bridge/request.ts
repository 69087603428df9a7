/** Parses an HTTP request into the simulation's `ApiRequest`. */
import type { IncomingMessage } from 'node:http';
import { isTooDeep } from '../../lib/depth.ts';
import { duplicateFields } from '../../lib/go/json-duplicates.ts';
import type { Json } from '../../lib/json.ts';
import type { ApiRequest, Credential, Method } from '../../k8s/client/wire.ts';
import { decodeHeader } from './http-head.ts';
import { jsonProblem } from './json-problem.ts';
import { decodeProtobuf, ProtobufError } from './protobuf.ts';
import { failureResponse, RequestError } from './status.ts';

/** apiserver pkg/server/config.go MaxRequestBodyBytes. */
const maxBodyBytes = 3 * 1024 * 1024;

/** The headers that the API server reads. Others would only bloat the history. */
const forwardedHeaders = /^(accept|content-type|user-agent|impersonate-.*|if-none-match)$/;
/** A request that is proxied to a Pod keeps all headers but its credential and hop-by-hop ones. */
const proxiedHeaders =
  /^(?!(authorization|connection|content-length|host|keep-alive|transfer-encoding|upgrade|sec-websocket-.*)$)/;

const methods: readonly string[] = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS'];

/** Parses a request without its body. Throws `RequestError` for an unknown method. */
export function readHead(message: IncomingMessage, credential: Credential | undefined): ApiRequest {
  const method = message.method ?? 'GET';
  if (!methods.includes(method)) {
    throw new RequestError(
      failureResponse(
        405,
        'MethodNotAllowed',
        'the server does not allow this method on the requested resource',
      ),
    );
  }
  const target = message.url ?? '/';
  const queryAt = target.indexOf('?');
  const path = queryAt < 0 ? target : target.slice(0, queryAt);
  const query = queryAt < 0 ? {} : readQuery(target.slice(queryAt + 1));
  const headers: Record<string, string> = {};
  const forwarded = /\/proxy(\/|$)/.test(path) ? proxiedHeaders : forwardedHeaders;
  for (const [name, value] of Object.entries(message.headers)) {
    if (value === undefined || !forwarded.test(name)) continue;
    const values = name.startsWith('impersonate-') ? message.headersDistinct[name] : undefined;
    const text = decodeHeader(values?.join('\n') ?? String(value));
    // A media type is case-insensitive; its parameters may not be.
    headers[name] = name === 'content-type' ? text.replace(/^[^;]*/, lowerCase) : text;
  }
  return {
    method: method as Method,
    path,
    ...(Object.keys(query).length === 0 ? {} : { query }),
    headers,
    ...(credential === undefined ? {} : { credential }),
  };
}

const lowerCase = (text: string): string => text.toLowerCase();

/** Repeated keys become lists. */
function readQuery(text: string): Record<string, string | string[]> {
  const query: Record<string, string | string[]> = {};
  for (const [key, value] of new URLSearchParams(text)) {
    const known = query[key];
    if (known === undefined) query[key] = value;
    else if (typeof known === 'string') query[key] = [known, value];
    else known.push(value);
  }
  return query;
}

/** Reads the body. Throws `RequestError` if it exceeds the API server's limit. */
export async function readBytes(message: IncomingMessage, budget?: BodyBudget): Promise<Buffer> {
  if (Number(message.headers['content-length'] ?? 0) > maxBodyBytes)
    throw new RequestError(tooLarge);
  const chunks: Buffer[] = [];
  let size = 0;
  try {
    await new Promise<void>((resolve, reject) => {
      message.on('data', (chunk: Buffer) => {
        size += chunk.length;
        if (budget !== undefined) budget.bodyBytes += chunk.length;
        if (size <= maxBodyBytes) return void chunks.push(chunk);
        // Pause instead of destroying the stream, so that the response can still be sent.
        message.removeAllListeners('data').pause();
        reject(new RequestError(tooLarge));
      });
      message.once('end', resolve).once('error', reject);
      message.once('close', () => reject(new Error('the client disconnected')));
    });
  } finally {
    if (budget !== undefined) budget.bodyBytes -= size;
  }
  return Buffer.concat(chunks);
}

/** The total size of all bodies being received. */
export interface BodyBudget {
  bodyBytes: number;
}

const tooLarge = failureResponse(
  413,
  'RequestEntityTooLarge',
  `Request entity too large: limit is ${maxBodyBytes}`,
);

/**
 * Parses a JSON or protobuf body. YAML, and JSON with duplicate fields, stay text. Throws
 * `RequestError` for an invalid body.
 */
export function readBody(request: ApiRequest, bytes: Buffer): Json | undefined {
  if (bytes.length === 0) return undefined;
  const type = (request.headers?.['content-type'] ?? '').split(';')[0]?.trim() ?? '';
  if (type === 'application/vnd.kubernetes.protobuf') return readProtobuf(bytes);
  const text = bytes.toString('utf8');
  const isJson = type === '' || type === 'application/json' || type.endsWith('+json');
  // kubectl labels the body of server-side apply as YAML, but it is nearly always JSON.
  if (!isJson && type !== 'application/apply-patch+yaml') return text;
  try {
    const data = JSON.parse(text) as Json;
    if (isTooDeep(data)) {
      throw new RequestError(failureResponse(400, 'BadRequest', jsonProblem(request, type, text)));
    }
    // The API server reports duplicate fields, which parsing would hide.
    const isObject = request.method === 'POST' || request.method === 'PUT';
    return isObject && duplicateFields(text).length > 0 ? text : data;
  } catch (problem) {
    if (problem instanceof RequestError) throw problem;
    if (!isJson) return text;
    throw new RequestError(failureResponse(400, 'BadRequest', jsonProblem(request, type, text)));
  }
}

function readProtobuf(bytes: Buffer): Json {
  try {
    const data = decodeProtobuf(bytes);
    if (!isTooDeep(data)) return data;
    throw new ProtobufError('proto: nesting too deep');
  } catch (problem) {
    // The nesting overflowed the stack.
    const isOverflow = problem instanceof RangeError;
    const isKnown = problem instanceof ProtobufError || problem instanceof SyntaxError;
    if (!isKnown && !isOverflow) throw problem;
    const message = isOverflow ? 'proto: nesting too deep' : problem.message;
    throw new RequestError(failureResponse(400, 'BadRequest', message));
  }
}
