/** What the command and the boot of a finished cluster ask of the API alike. */
import { kindByGvk } from '../../api/kinds/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { type ApiRequest, type ApiResponse, type Reason, isOk } from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';

/** The address of an object's kind, in its namespace. */
export function collectionOf(object: JsonObject): string {
  const kind = kindByGvk(String(object['apiVersion']), String(object['kind']));
  const { namespace } = object['metadata'] as { readonly namespace?: string };
  const base = kind?.group ? `/apis/${kind.group}/${kind.version}` : '/api/v1';
  return `${base}${namespace === undefined ? '' : `/namespaces/${namespace}`}/${kind?.plural ?? ''}`;
}

/** Something that kubeadm writes on a Node. */
export interface NodeMark {
  readonly node: string;
  /** A merge patch, given the Node as it is. */
  readonly patch: (found: unknown) => JsonObject;
  readonly because: Reason;
}

/** One try: reads the Node, and patches it. */
export function* markNode(
  ask: (request: ApiRequest) => Coroutine<ApiResponse>,
  { node, patch, because }: NodeMark,
): Coroutine<ApiResponse> {
  const path = `/api/v1/nodes/${node}`;
  const found = yield* ask({ method: 'GET', path });
  if (!isOk(found)) return found;
  return yield* ask({
    method: 'PATCH',
    path,
    query: { fieldManager: 'kubeadm' },
    headers: { 'content-type': 'application/merge-patch+json' },
    body: patch(found.body),
    because,
  });
}
