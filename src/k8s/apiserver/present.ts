/**
 * Formats response objects: whole, without managedFields, as metadata only, or as a Table. Follows
 * apiserver pkg/endpoints/handlers/response.go and handlers/negotiation.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import { type IncludeObject, buildTable, partialObject } from '../../api/table.ts';
import { type RequestContext, header, param } from './request-context.ts';
import { withHistory } from './field-history.ts';
import type { Resource } from './resource.ts';
import type { StoredEntry } from './stored.ts';

export type ResponseForm = 'object' | 'table' | 'metadata';

/**
 * The cluster's own components never read managedFields (upstream's controllers drop them on
 * arrival), so they are not computed for these user agents. Any other client can opt out with the
 * header `managed-fields: omit`.
 */
const withoutManagedFields = new Set([
  'kubelet',
  'kube-controller-manager',
  'kube-scheduler',
  'kube-proxy',
  'flanneld',
  'calico-node',
  'coredns',
  'kube-apiserver',
  'cloud-controller-manager',
  'kubeadm',
  'metrics-server',
  'hollow-nodes',
]);
const known = new Map<string, boolean>();

function wantsManagedFields({ request: { headers } }: RequestContext): boolean {
  if (headers?.['managed-fields'] === 'omit') return false;
  const agent = headers?.['user-agent'] ?? '';
  const cached = known.get(agent);
  if (cached !== undefined) return cached;
  const name = agent.split('/')[0] as string;
  const wants = !withoutManagedFields.has(name);
  // Bound the cache, in case a client sends many different user agents.
  if (known.size > 1_000) known.clear();
  known.set(agent, wants);
  return wants;
}

/** Returns the first supported form that the Accept header asks for. */
export function formOf(context: RequestContext): ResponseForm {
  const accept = header(context, 'accept');
  if (!accept.includes('as=')) return 'object';
  for (const type of accept.split(',')) {
    const as = /;\s*as=(\w+)/.exec(type)?.[1];
    if (as === undefined) return 'object';
    if (as === 'Table') return 'table';
    if (as.startsWith('PartialObjectMetadata')) return 'metadata';
  }
  return 'object';
}

export const acceptsOnlyTable = (context: RequestContext): boolean =>
  header(context, 'accept')
    .split(',')
    .every((type) => /;\s*as=Table\b/.test(type));

/** Converts a stored object to the version that this resource serves. */
export const asServed = ({ kind, isAlias }: Resource, object: ApiObject): ApiObject =>
  isAlias ? (kind.storedAs?.fromStored(object) ?? object) : object;

/** Returns the object as this client sees it. */
export function objectForClient(
  context: RequestContext,
  resource: Resource,
  { object, history }: StoredEntry,
): ApiObject {
  const served = asServed(resource, object);
  return wantsManagedFields(context) ? withHistory(served, history) : served;
}

/** Returns the response body for one object. */
export function present(context: RequestContext, resource: Resource, entry: StoredEntry): Json {
  const form = formOf(context);
  if (form === 'object') return objectForClient(context, resource, entry) as unknown as Json;
  if (form === 'metadata') return partialObject(objectForClient(context, resource, entry).metadata);
  const metadata = { resourceVersion: entry.object.metadata.resourceVersion };
  return tableOf(context, resource, [entry], metadata);
}

export interface ListMetadata {
  readonly resourceVersion: string;
  readonly continue?: string;
  readonly remainingItemCount?: number;
}

/** Returns the response body for a list. */
export function presentList(
  context: RequestContext,
  resource: Resource,
  entries: readonly StoredEntry[],
  metadata: ListMetadata,
): Json {
  const form = formOf(context);
  const listMetadata = metadata as unknown as JsonObject;
  if (form === 'table') return tableOf(context, resource, entries, listMetadata);
  if (form === 'metadata') {
    return {
      kind: 'PartialObjectMetadataList',
      apiVersion: 'meta.k8s.io/v1',
      metadata: listMetadata,
      items: entries.map((entry) =>
        partialObject(objectForClient(context, resource, entry).metadata),
      ),
    };
  }
  const items = wantsManagedFields(context)
    ? entries.map((entry) => objectForClient(context, resource, entry))
    : entries.map(({ object }) => asServed(resource, object));
  return {
    kind: resource.kind.custom?.listKind ?? `${resource.kind.kind}List`,
    apiVersion: resource.apiVersion,
    metadata: listMetadata,
    items: items as unknown as Json[],
  };
}

/** Builds a Table. In a watch, only the first event has column definitions. */
export function tableOf(
  context: RequestContext,
  resource: Resource,
  entries: readonly StoredEntry[],
  metadata: JsonObject,
  withoutColumns = false,
): Json {
  const include = (param(context, 'includeObject') || 'Metadata') as IncludeObject;
  // Cells come from the stored version, because upstream's printers know only one version.
  const { store } = resource;
  const table = buildTable(
    store.kind,
    entries.map((entry) => objectForClient(context, store, entry)),
    {
      nowMs: context.server.site.clock,
      release: context.server.release,
      includeObject: include,
      metadata,
      withoutColumns,
    },
  );
  if (!resource.isAlias || include !== 'Object') return table as unknown as Json;
  const rows = table.rows.map(({ cells }, at) => ({
    cells,
    object: objectForClient(context, resource, entries[at] as StoredEntry),
  }));
  return { ...table, rows } as unknown as Json;
}
