/** One condition of a Pod's status, written as Go's clients do. Upstream: pkg/util/pod/pod.go. */
import type { Json } from '../../lib/json.ts';
import type { Pod, PodCondition } from '../../api/types.gen.ts';

/** The status of a strategic merge patch: the condition takes its old place, or the last one. */
export function conditionPatch({ status }: Pod, condition: PodCondition): Record<string, Json> {
  const types = new Set((status?.conditions ?? []).map(({ type }) => type)).add(condition.type);
  return {
    '$setElementOrder/conditions': Array.from(types, (type) => ({ type })),
    conditions: [condition as unknown as Json],
  };
}
