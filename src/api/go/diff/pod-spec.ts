/**
 * Formats the difference between two specs as the API server does in its errors.
 *
 * Simplified (API server): An error about an immutable spec shows a unified diff of JSON in every
 * release. The real API server of 1.33 shows the change in Go's syntax, and later ones may also
 * list unchanged lines as removed and added.
 */
import type { Json, JsonObject } from '../../../lib/json.ts';
import { goValue } from '../syntax.ts';
import { type GoText } from '../../../lib/go/text.ts';
import { orderedJson } from '../../../lib/go/json.ts';
import { marshal } from '../marshal.ts';
import { unifiedDiff } from '../../../lib/diff/unified-diff.ts';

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

/** Returns a function that compares two values of a type, with the fields of a release. */
const diffOf =
  (type: string, convert = (value: object) => value as Json) =>
  (before: object, after: object, release: string): string => {
    const [old, next] = [convert(before), convert(after)];
    const textOf = (value: Json) => orderedJson(marshal(type, value, release), ' ');
    return unifiedDiff(`${textOf(old)}\n`, `${textOf(next)}\n`);
  };

export const podSpecDiff = diffOf('PodSpec', toInternal);
export const claimSpecDiff = diffOf('PersistentVolumeClaimSpec');
export const volumeSourceDiff = diffOf('PersistentVolumeSource');

/** Formats a Pod template for an "immutable" error. */
export const goPodTemplate = (template: { readonly spec?: object }): GoText =>
  goValue('PodTemplateSpec', { ...template, spec: toInternal(template.spec ?? {}) });
