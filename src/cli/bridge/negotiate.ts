/**
 * Content negotiation. Follows apiserver pkg/endpoints/handlers/negotiation, after go-restful's
 * check of what a route produces. The bridge does not write protobuf, so unlike the real server it
 * rejects clients that accept nothing else.
 */
import type { IncomingMessage } from 'node:http';
import { failureResponse, RequestError } from './status.ts';

export interface ResponseFormat {
  readonly isYaml: boolean;
  readonly isPretty: boolean;
  readonly isGzip: boolean;
}

const written = ['application/json', 'application/yaml', 'application/vnd.kubernetes.protobuf'];
const streamed = ['application/json', 'application/vnd.kubernetes.protobuf'];

/** Returns the format of the response. Throws `RequestError` (406) if the client accepts none. */
export function negotiateFormat(message: IncomingMessage): ResponseFormat {
  const { headers, url = '/', method } = message;
  const isGzip = /(^|,) *gzip *(,|$)/.test(headers['accept-encoding'] ?? '');
  const queryAt = url.indexOf('?');
  const path = queryAt < 0 ? url : url.slice(0, queryAt);
  const query = queryAt < 0 ? '' : url.slice(queryAt + 1);
  const isPretty =
    isPrettyPrint(query, headers['user-agent'] ?? '') || path === '/version' || path === '/';
  const { accept } = headers;
  if (accept === undefined || accept === '' || !/^\/apis?(\/|$)/.test(path)) {
    return { isYaml: false, isPretty, isGzip };
  }
  const form = preferredFormat(accept);
  if (form === undefined && isResourcePath(path)) {
    throw new RequestError(failureResponse(406, 'NotAcceptable', notAcceptable(method, path)));
  }
  return { isYaml: form === 'yaml', isPretty, isGzip };
}

/** Returns the client's most preferred format that the bridge can write. */
function preferredFormat(accept: string): 'json' | 'yaml' | undefined {
  const clauses = accept.split(',').map((text) => {
    const [type = '', ...parameters] = text.split(';').map((part) => part.trim().toLowerCase());
    const weight = parameters.find((each) => each.startsWith('q='));
    return { type, weight: weight === undefined ? 1 : Number(weight.slice(2)) || 0 };
  });
  for (const { type } of clauses.toSorted((a, b) => b.weight - a.weight)) {
    if (type === 'application/yaml') return 'yaml';
    if (type === 'application/json' || type === 'application/*' || type === '*/*') return 'json';
  }
  return undefined;
}

/** Whether a path is for API objects. Logs, exec streams and proxies choose their own format. */
const isResourcePath = (path: string): boolean =>
  /^\/(api|apis\/[^/]+)\/[^/]+\/[^/]/.test(path) &&
  !/\/(log|exec|attach|portforward|proxy)(\/|$)/.test(path);

function notAcceptable(method: string | undefined, path: string): string {
  const parts = path.split('/').slice(path.startsWith('/api/') ? 3 : 4);
  const below = parts[0] === 'namespaces' && parts.length > 2 ? parts.slice(2) : parts;
  const isList = method === 'GET' && below.length === 1;
  const streams = isList ? streamed.map((type) => `${type};stream=watch`) : [];
  const all = [...written, ...streams].join(', ');
  return `406: Not Acceptable\n\nAvailable representations: ${all}`;
}

/** Like apiserver's isPrettyPrint: true for `?pretty`, and for curl, Wget and browsers. */
function isPrettyPrint(query: string, agent: string): boolean {
  const asked = query.includes('pretty') ? new URLSearchParams(query).get('pretty') : '';
  if (asked !== null && asked !== '') return /^(1|t|true)$/i.test(asked);
  return /^(curl|Wget|Mozilla\/5\.0)/.test(agent);
}
