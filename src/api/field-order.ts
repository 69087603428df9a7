import type { Json, JsonObject } from '../lib/json.ts';

/** Orders a body's fields as the API server does: kind, apiVersion, metadata, the rest, items. */
export function inServerFieldOrder(body: Json): Json {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return body;
  const { kind, apiVersion, metadata, items, ...rest } = body as JsonObject;
  return {
    ...(kind === undefined ? {} : { kind }),
    ...(apiVersion === undefined ? {} : { apiVersion }),
    ...(metadata === undefined ? {} : { metadata }),
    ...rest,
    ...(items === undefined
      ? {}
      : { items: Array.isArray(items) ? items.map(inServerFieldOrder) : items }),
  };
}
