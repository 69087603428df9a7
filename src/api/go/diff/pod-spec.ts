/** Formats the difference between two specs as the API server does in its errors. */
import type { Json, JsonObject } from '../../../lib/json.ts';
import { valueSyntax } from '../syntax.ts';
import { diff } from './report.ts';
import { valueOf } from '../value.ts';
import { fieldsOf } from './types.ts';

const hostNamespaceFields = [
  'hostNetwork',
  'hostPID',
  'hostIPC',
  'shareProcessNamespace',
  'hostUsers',
];

/**
 * Converts to the API server's internal PodSpec, which has the host namespace fields in its
 * securityContext.
 */
function toInternal(spec: object): Json {
  const object = spec as JsonObject;
  const securityContext: Record<string, Json | undefined> = {
    ...(object['securityContext'] as JsonObject | undefined),
  };
  for (const key of hostNamespaceFields)
    if (object[key] !== undefined) securityContext[key] = object[key];
  return { ...object, securityContext: securityContext as JsonObject };
}

/** Returns the diff of two PodSpecs. It starts with `core.PodSpec{` and ends with a newline. */
export const podSpecDiff = (before: object, after: object): string =>
  diff(
    valueOf('PodSpec', toInternal(before), fieldsOf),
    valueOf('PodSpec', toInternal(after), fieldsOf),
  );

/** Formats a Pod template as in an "immutable" error: `core.PodTemplateSpec{…`. */
export function podTemplateSyntax(template: { readonly spec?: object }): string {
  const { spec = {} } = template;
  const object = { ...template, spec: toInternal(spec) } as JsonObject;
  return valueSyntax(valueOf('PodTemplateSpec', object, fieldsOf));
}

/** Returns the diff of two PersistentVolumeClaim specs. */
export const claimSpecDiff = (before: object, after: object): string =>
  diff(
    valueOf('PersistentVolumeClaimSpec', before as JsonObject),
    valueOf('PersistentVolumeClaimSpec', after as JsonObject),
  );

/** Returns the diff of two PersistentVolumes' sources. */
export const volumeSourceDiff = (before: object, after: object): string =>
  diff(
    valueOf('PersistentVolumeSource', before as JsonObject, fieldsOf),
    valueOf('PersistentVolumeSource', after as JsonObject, fieldsOf),
  );
