/** The hashes in names and labels that tell one template's Pods from another's: a real cluster's own. */
import { dump } from '../../api/go/dump.ts';
import { valueOf } from '../../api/go/value.ts';
import { compactJson } from '../../lib/go/json.ts';
import { fnv32, fnv32a, safeEncodeString } from '../../api/names.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { PodTemplateSpec } from '../../api/types.gen.ts';

/**
 * Of a ReplicaSet or of a DaemonSet's revision.
 * Upstream: ComputeHash in pkg/controller/controller_utils.go.
 */
export function templateHash(template: PodTemplateSpec, collisionCount?: number): string {
  const text = dump(valueOf('PodTemplateSpec', template as unknown as JsonObject));
  // Eight bytes, the lowest first; nobody collides more than 127 times.
  const count =
    collisionCount === undefined ? '' : String.fromCharCode(collisionCount).padEnd(8, '\0');
  return safeEncodeString(String(fnv32a(text + count)));
}

/**
 * Of a StatefulSet's revision.
 * Upstream: HashControllerRevision in pkg/controller/history/controller_history.go.
 */
export const dataHash = (data: JsonObject, collisionCount = 0): string =>
  safeEncodeString(String(fnv32(`${compactJson(data)}${collisionCount}`)));
