import type { Json, JsonObject } from '../lib/json.ts';

/** A body with its fields as a server writes them: what it is, its metadata, then the rest. */
export function inWrittenOrder(body: Json): Json {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return body;
  const { kind, apiVersion, metadata, items, ...rest } = body as JsonObject;
  return {
    ...(kind === undefined ? {} : { kind }),
    ...(apiVersion === undefined ? {} : { apiVersion }),
    ...(metadata === undefined ? {} : { metadata }),
    ...rest,
    ...(items === undefined
      ? {}
      : { items: Array.isArray(items) ? items.map(inWrittenOrder) : items }),
  };
}
