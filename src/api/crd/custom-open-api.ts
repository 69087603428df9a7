/**
 * The OpenAPI schema of a custom resource: the definition's schema plus the standard fields.
 * Follows apiextensions-apiserver pkg/controller/openapi/builder/builder.go.
 */
import type { Json, JsonObject } from '../../lib/json.ts';
import type { JsonSchema } from './json-schema.ts';

const metaRef = '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta';

interface Gvk {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** Returns a kind's OpenAPI component. `texts` describe the standard fields. */
export function openApiOf(
  schema: JsonSchema,
  { group, version, kind }: Gvk,
  texts: Readonly<Record<string, string>> = {},
): JsonObject {
  const base = schema as unknown as JsonObject;
  const own = (base['properties'] ?? {}) as JsonObject;
  const properties: Record<string, Json> = {
    ...own,
    apiVersion: { type: 'string', description: texts['apiVersion'] ?? '' },
    kind: { type: 'string', description: texts['kind'] ?? '' },
    metadata: { allOf: [{ $ref: metaRef }], description: texts['metadata'] ?? '' },
  };
  return {
    ...base,
    type: 'object',
    properties: Object.fromEntries(
      Object.keys(properties)
        .sort()
        .map((key) => [key, properties[key] as Json]),
    ),
    'x-kubernetes-group-version-kind': [{ group, version, kind }],
  };
}
