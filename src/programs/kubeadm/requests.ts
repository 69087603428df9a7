/** API requests that the kubeadm command and the boot of a finished cluster share. */
import { kindByGvk } from '../../api/kinds/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { type ApiRequest, type ApiResponse, type Reason, isOk } from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';

/**
 * Returns the API path of the collection that an object belongs to.
 * @param others has the definition of a custom object's kind.
 */
export function collectionOf(object: JsonObject, others: readonly JsonObject[] = []): string {
  const apiVersion = String(object['apiVersion']);
  const names =
    kindByGvk(apiVersion, String(object['kind'])) ??
    others
      .map(({ spec }) => (spec as { names?: { kind: string; plural: string } } | undefined)?.names)
      .find((defined) => defined?.kind === object['kind']);
  const { namespace } = object['metadata'] as { readonly namespace?: string };
  const base = apiVersion.includes('/') ? `/apis/${apiVersion}` : '/api/v1';
  return `${base}${namespace === undefined ? '' : `/namespaces/${namespace}`}/${names?.plural ?? ''}`;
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
