/** The annotation in which `kubectl apply` stores the applied manifest. */
import { compactJson } from '../lib/go/json.ts';
import type { JsonObject } from '../lib/json.ts';

export const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration';

/** Returns the object with its own JSON in the last-applied annotation. */
export function withLastApplied(object: JsonObject): JsonObject {
  const metadata = (object['metadata'] ?? {}) as JsonObject;
  const { [lastAppliedKey]: _, ...annotations } = (metadata['annotations'] ?? {}) as JsonObject;
  const withAnnotations = (all: JsonObject): JsonObject => ({
    ...object,
    metadata: { ...metadata, annotations: all },
  });
  const applied = `${compactJson(withAnnotations(annotations))}\n`;
  return withAnnotations({ ...annotations, [lastAppliedKey]: applied });
}
