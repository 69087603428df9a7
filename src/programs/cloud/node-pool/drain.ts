/** Evicts the Pods of a node that leaves the pool. */
import { keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { type ApiResponse, isOk, toWriteFailure } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ProviderClient } from './provider-client.ts';

/** The reason why a drain has not ended. */
export interface DrainWait {
  readonly message: string;
  /** Whether the API server refused an eviction. Otherwise a Pod is terminating. */
  readonly isRefused: boolean;
}

/** The Pods of DaemonSets and static Pods belong to their node, and end with it. */
const belongsToNode = ({ metadata }: Pod): boolean =>
  metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined ||
  metadata.ownerReferences?.some(({ kind, controller }) => controller && kind === 'DaemonSet') ===
    true;

/**
 * Asks once for the eviction of each Pod. Returns undefined if the node has no Pods left to wait for.
 * @param isEmptying whether the pool will have no nodes. No budget could then be met, so the Pods are deleted.
 */
export function* evictPods(
  client: ProviderClient,
  node: string,
  isEmptying: boolean,
): Coroutine<DrainWait | undefined> {
  const query = { fieldSelector: `spec.nodeName=${node}` };
  const list = yield* client.api.call({ method: 'GET', path: '/api/v1/pods', query }, 15_000);
  if (!isOk(list)) return { message: `cannot list Pods: ${refusalOf(list)}`, isRefused: true };
  const pods = (list.body as unknown as { items: Pod[] }).items.filter(
    (pod) => !belongsToNode(pod),
  );
  let refused: DrainWait | undefined;
  for (const pod of pods) {
    const { name, namespace, deletionTimestamp } = pod.metadata;
    if (deletionTimestamp !== undefined) continue;
    const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
    const response = yield* client.write({
      ...(isEmptying ? { verb: 'delete' } : { verb: 'create', subresource: 'eviction', body }),
      kind: 'Pod',
      key: keyOf(pod),
      because: ['the node pool drains {}', node],
      accepts: [404, 429],
    });
    if (isOk(response) || response.status === 404) continue;
    refused ??= {
      message: `cannot evict Pod ${keyOf(pod)}: ${refusalOf(response)}`,
      isRefused: true,
    };
  }
  const [first, ...others] = pods;
  if (refused !== undefined || first === undefined) return refused;
  const more = others.length > 0 ? ` and ${others.length} more` : '';
  return { message: `waiting for Pod ${keyOf(first)}${more} to terminate`, isRefused: false };
}

/** Returns the most specific text of an error. For a disruption budget, that is its cause. */
function refusalOf({ status, body }: ApiResponse): string {
  const { details } = body as { details?: { causes?: { reason?: string; message?: string }[] } };
  const budget = details?.causes?.find(({ reason }) => reason === 'DisruptionBudget');
  return budget?.message ?? toWriteFailure(status, body).message;
}
