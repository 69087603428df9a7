/** The template hashes in names and labels. They equal those of a real cluster. */
import { dump } from '../../api/go/dump.ts';
import { valueOf } from '../../api/go/value.ts';
import { compactJson } from '../../lib/go/json.ts';
import { fnv32, fnv32a, safeEncodeString } from '../../api/names.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { PodTemplateSpec } from '../../api/types.gen.ts';
import { baseRelease } from '../../lib/kubernetes/releases.ts';
import { structsIn } from '../../api/go/structs.ts';

/**
 * The hash of a ReplicaSet or a DaemonSet's revision. Upstream: ComputeHash in
 * pkg/controller/controller_utils.go. It covers unset fields too, so it changes with each release
 * that adds one. Controllers compare templates, not hashes, so an upgrade replaces no Pods.
 */
export function templateHash(
  template: PodTemplateSpec,
  collisionCount?: number,
  release = baseRelease,
): string {
  const text = dump(
    valueOf('PodTemplateSpec', template as unknown as JsonObject, structsIn(release)),
  );
  // Eight bytes, little-endian. The collision count never exceeds 127 in practice.
  const count =
    collisionCount === undefined ? '' : String.fromCharCode(collisionCount).padEnd(8, '\0');
  return safeEncodeString(String(fnv32a(text + count)));
}

/**
 * The hash of a StatefulSet's revision. Upstream: HashControllerRevision in
 * pkg/controller/history/controller_history.go.
 */
export const dataHash = (data: JsonObject, collisionCount = 0): string =>
  safeEncodeString(String(fnv32(`${compactJson(data)}${collisionCount}`)));
