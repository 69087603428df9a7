/** The routes of the OCI distribution API. Upstream: registry/handlers of distribution. */
import { fileSize } from '../../host/files/large-files.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../../host/net/http.ts';
import { parseManifest } from '../../host/runtime/distribution/decode.ts';
import { objectIn, textIn, tryJson } from '../../host/runtime/distribution/json-fields.ts';
import { blobDigestOf } from '../../host/runtime/layer.ts';
import { parseReference } from '../../host/runtime/reference.ts';
import type { Json } from '../../lib/json.ts';
import { pathOf, queryOf } from '../http-server.ts';
import type { RegistryConfig } from './config.ts';
import { type LinkKind, type RegistryStorage, StorageError } from './storage.ts';

export interface RegistryServer {
  readonly config: RegistryConfig;
  readonly storage: RegistryStorage;
  /** Whether it is release 3, which can delete a tag. */
  readonly isV3: boolean;
  newUploadId(): string;
}

/** A request for something in a repository. `target` is a tag, a digest or an upload's id. */
interface RepositoryRequest extends RegistryServer {
  readonly request: HttpRequest;
  readonly name: string;
  readonly target: string;
}

const json = (status: number, value: Json): HttpResponse =>
  httpResponse(status, `${JSON.stringify(value)}\n`, {
    'Content-Type': 'application/json; charset=utf-8',
  });

const errors = {
  BLOB_UNKNOWN: [404, 'blob unknown to registry'],
  BLOB_UPLOAD_UNKNOWN: [404, 'blob upload unknown to registry'],
  DIGEST_INVALID: [400, 'provided digest did not match uploaded content'],
  MANIFEST_BLOB_UNKNOWN: [400, 'blob unknown to registry'],
  MANIFEST_INVALID: [400, 'manifest invalid'],
  MANIFEST_UNKNOWN: [404, 'manifest unknown'],
  NAME_UNKNOWN: [404, 'repository name not known to registry'],
  UNAUTHORIZED: [401, 'authentication required'],
  UNKNOWN: [500, 'unknown error'],
  UNSUPPORTED: [405, 'The operation is unsupported.'],
} as const;

export function errorResponse(code: keyof typeof errors, detail?: Json): HttpResponse {
  const [status, message] = errors[code];
  return json(status, { errors: [{ code, message, ...(detail !== undefined && { detail }) }] });
}

const plain = { 'Content-Type': 'text/plain; charset=utf-8' };
const notFound = (): HttpResponse => httpResponse(404, '404 page not found\n', plain);
const notAllowed = (): HttpResponse => httpResponse(405, 'Method not allowed\n', plain);
const isDigest = (text: string): boolean => /^sha256:[0-9a-f]{64}$/.test(text);
const isRead = ({ method }: HttpRequest): boolean => method === 'GET' || method === 'HEAD';

function isName(name: string): boolean {
  const parsed = parseReference(`localhost/${name}`);
  return typeof parsed !== 'string' && parsed.path === name;
}

const locationOf = ({ request, name }: RepositoryRequest, rest: string): string =>
  `http://${request.headers['host'] ?? ''}/v2/${name}/${rest}`;

const created = (call: RepositoryRequest, list: string, digest: string): HttpResponse =>
  httpResponse(201, '', {
    'Docker-Content-Digest': digest,
    Location: locationOf(call, `${list}/${digest}`),
  });

const content = (text: string, digest: string, type: string): HttpResponse =>
  httpResponse(200, text, {
    'Content-Type': type,
    'Docker-Content-Digest': digest,
    Etag: `"${digest}"`,
  });

function remove(call: RepositoryRequest, kind: LinkKind, missing: HttpResponse): HttpResponse {
  const { config, storage, name, target } = call;
  if (!config.mayDelete) return errorResponse('UNSUPPORTED');
  if (storage.read(name, kind, target) === undefined) return missing;
  storage.unlink(name, kind, target);
  return httpResponse(202, '');
}

function handleBlob(call: RepositoryRequest): HttpResponse {
  const { request, storage, name, target } = call;
  if (!isDigest(target)) return notFound();
  const missing = errorResponse('BLOB_UNKNOWN', target);
  if (request.method === 'DELETE') return remove(call, '_layers', missing);
  if (!isRead(request)) return notAllowed();
  const text = storage.read(name, '_layers', target);
  return text === undefined ? missing : content(text, target, 'application/octet-stream');
}

function putManifest(call: RepositoryRequest): HttpResponse {
  const { request, storage, name, target } = call;
  const manifest = parseManifest(request.body);
  if (manifest === undefined) return errorResponse('MANIFEST_INVALID', {});
  if (isDigest(target) && target !== blobDigestOf(request.body))
    return errorResponse('DIGEST_INVALID');
  const absent = [manifest.config, ...manifest.layers].find(
    ({ digest }) => storage.read(name, '_layers', digest) === undefined,
  );
  if (absent !== undefined) return errorResponse('MANIFEST_BLOB_UNKNOWN', absent.digest);
  const digest = storage.store(name, '_manifests/revisions', request.body);
  if (!isDigest(target)) storage.tag(name, target, digest);
  return created(call, 'manifests', digest);
}

/** Simplified (Container images): The registry sends an OCI manifest whatever the request's `Accept` says. */
function handleManifest(call: RepositoryRequest): HttpResponse {
  const { request, storage, name, target } = call;
  if (!isDigest(target) && !/^\w[\w.-]{0,127}$/.test(target)) return notFound();
  if (request.method === 'PUT') return putManifest(call);
  const detail = isDigest(target) ? { Name: name, Revision: target } : { Tag: target };
  const missing = errorResponse('MANIFEST_UNKNOWN', detail);
  const digest = isDigest(target) ? target : (storage.resolveTag(name, target) ?? '');
  if (request.method === 'DELETE') {
    if (isDigest(target)) return remove(call, '_manifests/revisions', missing);
    if (!call.isV3) return errorResponse('DIGEST_INVALID');
    if (digest === '') return missing;
    storage.untag(name, target);
    return httpResponse(202, '');
  }
  if (!isRead(request)) return notAllowed();
  const text = storage.read(name, '_manifests/revisions', digest);
  if (text === undefined) return missing;
  return content(text, digest, textIn(objectIn(tryJson(text))['mediaType']) || 'application/json');
}

const uploadStatus = (
  call: RepositoryRequest,
  status: number,
  id: string,
  text: string,
): HttpResponse =>
  httpResponse(status, '', {
    'Docker-Upload-Uuid': id,
    Location: locationOf(call, `blobs/uploads/${id}`),
    Range: `0-${Math.max(fileSize(text) - 1, 0)}`,
  });

/** Starts an upload, unless another repository has the blob that the request wants to mount. */
function startUpload(call: RepositoryRequest): HttpResponse {
  const { request, storage, name } = call;
  const [from = '', digest = ''] = [queryOf(request, 'from'), queryOf(request, 'mount')];
  const shared =
    isName(from) && isDigest(digest) ? storage.read(from, '_layers', digest) : undefined;
  if (shared !== undefined) return created(call, 'blobs', storage.store(name, '_layers', shared));
  const id = call.newUploadId();
  storage.writeUpload(name, id, '');
  return uploadStatus(call, 202, id, '');
}

function handleUpload(call: RepositoryRequest): HttpResponse {
  const { request, storage, name, target: id } = call;
  if (id === '') return request.method === 'POST' ? startUpload(call) : notAllowed();
  const before = /^[\w-]+$/.test(id) ? storage.readUpload(name, id) : undefined;
  if (before === undefined) return errorResponse('BLOB_UPLOAD_UNKNOWN');
  if (isRead(request)) return uploadStatus(call, 204, id, before);
  const text = before + request.body;
  if (request.method === 'PATCH') {
    storage.writeUpload(name, id, text);
    return uploadStatus(call, 202, id, text);
  }
  if (request.method === 'POST') return notAllowed();
  storage.removeUpload(name, id);
  if (request.method === 'DELETE') return httpResponse(204, '');
  if (queryOf(request, 'digest') !== blobDigestOf(text)) return errorResponse('DIGEST_INVALID');
  return created(call, 'blobs', storage.store(name, '_layers', text));
}

/** Returns the part of a sorted list that the parameters `last` and `n` ask for. */
function pageOf(request: HttpRequest, names: readonly string[]): readonly string[] {
  const [last = '', count = ''] = [queryOf(request, 'last'), queryOf(request, 'n')];
  return names
    .filter((name) => name > last)
    .slice(0, /^\d+$/.test(count) ? Number(count) : undefined);
}

function listTags({ request, storage, name, target }: RepositoryRequest): HttpResponse {
  if (target !== 'list') return notFound();
  if (!isRead(request)) return notAllowed();
  const tags = storage.tagsOf(name);
  if (tags === undefined) return errorResponse('NAME_UNKNOWN', { name });
  return json(200, { name, tags: tags.length === 0 ? null : pageOf(request, tags) });
}

export function handleApiRequest(server: RegistryServer, request: HttpRequest): HttpResponse {
  const path = pathOf(request);
  if (path === '/') return httpResponse(200, '', { 'Cache-Control': 'no-cache' });
  if (path === '/v2')
    return httpResponse(301, '<a href="/v2/">Moved Permanently</a>.\n\n', { Location: '/v2/' });
  if (path === '/v2/')
    return httpResponse(200, '{}', { 'Content-Type': 'application/json; charset=utf-8' });
  if (path === '/v2/_catalog')
    return json(200, { repositories: pageOf(request, server.storage.repositories().toSorted()) });
  const route = /^\/v2\/(.{1,255}?)\/(blobs\/uploads|blobs|manifests|tags)\/([^/]*)$/.exec(path);
  const [, name = '', list, target = ''] = route ?? [];
  if (!isName(name)) return notFound();
  if (server.config.isReadOnly && !isRead(request)) return notAllowed();
  const call = { ...server, request, name, target };
  try {
    if (list === 'tags') return listTags(call);
    if (list === 'manifests') return handleManifest(call);
    return list === 'blobs' ? handleBlob(call) : handleUpload(call);
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    return errorResponse('UNKNOWN', error.message);
  }
}
