/**
 * Parses a request's method and path into its verb and resource. Follows apiserver
 * pkg/endpoints/request/requestinfo.go.
 */
import type { ApiRequest } from '../client/wire.ts';
import type { ResourceRegistry, Resource } from './resource.ts';
import { parseBool } from '../../lib/go/strconv.ts';

export type Verb =
  | 'get'
  | 'list'
  | 'watch'
  | 'create'
  | 'update'
  | 'patch'
  | 'delete'
  | 'deletecollection';

export interface Route {
  readonly verb: string;
  /** Undefined for non-resource paths and for resources that are not served. */
  readonly resource: Resource | undefined;
  readonly group: string;
  readonly version: string;
  /** `''` for non-resource paths. */
  readonly plural: string;
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
  /** The path after the subresource, as used by `proxy`. */
  readonly rest: string;
}

const nonResourceRoute = {
  group: '',
  version: '',
  plural: '',
  namespace: '',
  name: '',
  subresource: '',
  rest: '',
};

const verbs: Readonly<Record<string, Verb>> = {
  GET: 'get',
  HEAD: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};

/** The subresources of a Namespace. Any other segment there names a namespaced resource. */
const namespaceParts = new Set(['status', 'finalize']);

/** The part of a route that depends only on the method and the path. */
type ParsedPath = Omit<Route, 'resource'> & {
  readonly method: string;
  readonly resourcePath: string;
};

/** The latest parsed paths. Leases and watches use the same ones again and again. */
const parsedPaths = new Map<string, ParsedPath>();

export function routeOf({ method, path, query }: ApiRequest, registry: ResourceRegistry): Route {
  let parsed = parsedPaths.get(path);
  if (parsed?.method !== method) {
    if (parsedPaths.size >= 1_000) parsedPaths.clear();
    parsedPaths.set(path, (parsed = parsePath(method, path)));
  }
  const { verb, group, version, plural, namespace, name, subresource, rest } = parsed;
  return {
    verb: verb === 'list' && verbs[method] === 'get' && isTrue(query?.['watch']) ? 'watch' : verb,
    resource: registry.at(parsed.resourcePath),
    group,
    version,
    plural,
    namespace,
    name,
    subresource,
    rest,
  };
}

function parsePath(method: string, path: string): ParsedPath {
  const parts = path.split('/');
  // `/api/v1/…` or `/apis/g/v1/…`. The first part is empty because of the leading slash.
  const first = parts[1] === 'api' ? 3 : parts[1] === 'apis' ? 4 : 0;
  if (first === 0 || parts.length <= first || parts[first] === '') {
    return { ...nonResourceRoute, verb: method.toLowerCase(), method, resourcePath: '' };
  }
  const group = first === 3 ? '' : (parts[2] as string);
  const version = parts[first - 1] as string;
  // `/api/v1/watch/…` is the legacy form of a watch.
  const isOldWatch = parts[first] === 'watch' && method === 'GET' && parts.length > first + 1;
  let at = isOldWatch ? first + 1 : first;
  let namespace = '';
  if (parts[at] === 'namespaces' && parts.length > at + 2 && !isNamespaceSubresource(parts, at)) {
    namespace = decoded(parts[at + 1]);
    at += 2;
  }
  const plural = parts[at] as string;
  const name = decoded(parts[at + 1]);
  return {
    verb: isOldWatch ? 'watch' : verbOf(method, name === ''),
    method,
    resourcePath: `${group}/${version}/${plural}`,
    group,
    version,
    plural,
    namespace,
    name,
    subresource: parts[at + 2] ?? '',
    rest:
      parts.length <= at + 3
        ? ''
        : parts
            .slice(at + 3)
            .map(decoded)
            .join('/'),
  };
}

const isNamespaceSubresource = (parts: readonly string[], at: number): boolean =>
  parts.length === at + 3 && (namespaceParts.has(parts[at + 2] as string) || parts[at + 2] === '');

function verbOf(method: string, isCollection: boolean): string {
  const verb = Object.hasOwn(verbs, method) ? verbs[method] : undefined;
  if (!isCollection) return verb ?? method.toLowerCase();
  if (verb === 'get') return 'list';
  return verb === 'delete' ? 'deletecollection' : (verb ?? method.toLowerCase());
}

function decoded(part: string | undefined): string {
  if (part === undefined) return '';
  if (!part.includes('%')) return part;
  try {
    return decodeURIComponent(part);
  } catch {
    // Keep an invalid escape as it is. The lookup then fails with NotFound.
    return part;
  }
}

type Query = string | readonly string[] | undefined;

/** Returns the first value of a query parameter. */
export const firstValue = (value: Query): string =>
  value === undefined ? '' : typeof value === 'string' ? value : (value[0] ?? '');

/** Parses a query parameter like Go's ParseBool. Invalid values are false. */
export const isTrue = (value: Query): boolean =>
  value !== undefined && parseBool(firstValue(value)) === true;
