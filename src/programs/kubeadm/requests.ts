/** API requests that the kubeadm command and the boot of a finished cluster share. */
import { kindByGvk } from '../../api/kinds/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { type ApiRequest, type ApiResponse, type Reason, isOk } from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';

/** Returns the API path of the collection that an object belongs to. */
export function collectionOf(object: JsonObject): string {
  const kind = kindByGvk(String(object['apiVersion']), String(object['kind']));
  const { namespace } = object['metadata'] as { readonly namespace?: string };
  const base = kind?.group ? `/apis/${kind.group}/${kind.version}` : '/api/v1';
  return `${base}${namespace === undefined ? '' : `/namespaces/${namespace}`}/${kind?.plural ?? ''}`;
}

/** A change that kubeadm makes to a Node. */
export interface NodeMark {
  readonly node: string;
  /** Returns a merge patch for the current Node. */
  readonly patch: (found: unknown) => JsonObject;
  readonly because: Reason;
}

/** Reads a Node and patches it, without retrying. */
export function* markNode(
  send: (request: ApiRequest) => Coroutine<ApiResponse>,
  { node, patch, because }: NodeMark,
): Coroutine<ApiResponse> {
  const path = `/api/v1/nodes/${node}`;
  const found = yield* send({ method: 'GET', path });
  if (!isOk(found)) return found;
  return yield* send({
    method: 'PATCH',
    path,
    query: { fieldManager: 'kubeadm' },
    headers: { 'content-type': 'application/merge-patch+json' },
    body: patch(found.body),
    because,
  });
}
