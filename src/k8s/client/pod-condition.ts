/** Patches one condition of a Pod's status, as Go clients do. Upstream: pkg/util/pod/pod.go. */
import type { Json } from '../../lib/json.ts';
import type { Pod, PodCondition } from '../../api/types.gen.ts';

/** Returns the `status` of a strategic merge patch that replaces the condition or appends it. */
export function conditionPatch({ status }: Pod, condition: PodCondition): Record<string, Json> {
  const types = new Set((status?.conditions ?? []).map(({ type }) => type)).add(condition.type);
  return {
    '$setElementOrder/conditions': Array.from(types, (type) => ({ type })),
    conditions: [condition as unknown as Json],
  };
}
