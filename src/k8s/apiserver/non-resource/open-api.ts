/**
 * /openapi/v3, and the minimum of /openapi/v2 that clients need. Follows k8s.io/kube-openapi
 * pkg/handler3 and pkg/handler.
 */
import type { Kind } from '../../../api/kind.ts';
import { fnv32a } from '../../../api/names.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { openApiIndex, openApiV3 } from '../../../api/open-api.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { type RequestContext, header, type Server } from '../request-context.ts';
import { subresourceInfo } from './discovery-data.ts';
import { openApiV2 } from './open-api-v2.ts';

/**
 * An empty v2 document in protobuf, one character for each byte: swagger "2.0", info, and no paths.
 * Clients that find v3 need no more.
 */
function emptyV2(release: string): string {
  const sized = (text: string) => String.fromCharCode(text.length) + text;
  return `\n\x032.0\x12${sized(`\n\nKubernetes\x12${sized(release)}`)}B\x00J\x00`;
}

export function openApi(context: RequestContext): ApiResponse | undefined {
  const { path } = context.request;
  if (path === '/openapi/v2') {
    if (!header(context, 'accept').includes('protobuf'))
      return json(wholeV2(context.server), v2Hash(context.server));
    return {
      status: 200,
      body: emptyV2(context.server.release),
      headers: { 'content-type': 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf' },
    };
  }
  if (path === '/openapi/v3' || path === '/openapi/v3/')
    return json(indexOf(context.server), builtInHash(context.server.release));
  const match = /^\/openapi\/v3\/(?:api\/(v1)|apis\/([^/]+\/[^/]+))$/.exec(path);
  const groupVersion = match?.[1] ?? match?.[2];
  if (groupVersion === undefined) return undefined;
  const document = documentOf(context.server, groupVersion);
  return document === undefined ? undefined : json(document, hashOf(context.server, groupVersion));
}

const json = (body: JsonObject, hash: string): ApiResponse => ({
  status: 200,
  headers: { 'content-type': 'application/json', etag: `"${hash}"` },
  body,
});

/** The hash of all built-in documents, which change only with the release. */
const builtInHash = (release: string): string => `KUBARIUM${release.replaceAll(/\D/g, '')}`;

/** Returns a group version's hash. For custom resources it changes with their definitions. */
function hashOf({ registry, release }: Server, groupVersion: string): string {
  const customs = registry.all.flatMap(({ apiVersion, kind }) =>
    apiVersion === groupVersion && kind.custom !== undefined ? [kind.custom.openApi()] : [],
  );
  if (customs.length === 0) return builtInHash(release);
  return fnv32a(JSON.stringify(customs)).toString(16).toUpperCase().padStart(8, '0');
}

/** Builds the v2 document. It is not cached, because it is large and rarely requested. */
function wholeV2(server: Server): JsonObject {
  const documents = groupVersionsOf(server).map((one) => documentOf(server, one));
  return openApiV2(
    documents.filter((document) => document !== undefined),
    server.release,
  );
}

const v2Hash = (server: Server): string => {
  const hashes = groupVersionsOf(server).map((one) => hashOf(server, one));
  return fnv32a(hashes.join()).toString(16).toUpperCase().padStart(8, '0');
};

const groupVersionsOf = ({ registry }: Server): readonly string[] =>
  [...new Set(registry.all.map(({ apiVersion }) => apiVersion))].sort();

const indexOf = (server: Server): JsonObject =>
  openApiIndex(groupVersionsOf(server), (groupVersion) => hashOf(server, groupVersion));

/** A cached document. It stays valid as long as its kinds are the same. */
interface CachedDocument {
  readonly kinds: readonly Kind[];
  readonly document: JsonObject;
}

const documents = new WeakMap<object, Map<string, CachedDocument>>();

function documentOf(server: Server, groupVersion: string): JsonObject | undefined {
  const cache = documents.get(server.registry) ?? new Map<string, CachedDocument>();
  documents.set(server.registry, cache);
  const kinds = server.registry.all
    .filter(({ apiVersion }) => apiVersion === groupVersion)
    .map(({ kind }) => kind);
  if (kinds.length === 0) return undefined;
  const known = cache.get(groupVersion);
  const isKnown = (kind: Kind, i: number) => known?.kinds[i] === kind;
  if (known?.kinds.length === kinds.length && kinds.every(isKnown)) return known.document;
  const { descriptions } = server;
  const subresourcesOfKind = (kind: Kind) =>
    kind.subresources.map((name) => ({ verbs: [], ...subresourceInfo(name, kind), name }));
  const document = openApiV3(kinds, {
    release: server.release,
    subresourcesOfKind,
    ...(descriptions === undefined ? {} : { descriptions }),
  });
  cache.set(groupVersion, { kinds, document });
  return document;
}
