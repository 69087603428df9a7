/** Formats the difference between two specs as the API server does in its errors. */
import type { Json, JsonObject } from '../../../lib/json.ts';
import { goValue } from '../syntax.ts';
import { diff } from './report.ts';
import { valueOf } from '../value.ts';
import { fieldsOf } from './types.ts';
import { type GoText } from '../../../lib/go/text.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { orderedJson } from '../../../lib/go/json.ts';
import { marshal } from '../marshal.ts';
import { difflibDiff } from './difflib.ts';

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

/** Returns a function that compares two values of a type, in the format of a release. */
const diffOf =
  (type: string, convert = (value: object) => value as Json) =>
  (before: object, after: object, release: string): string => {
    const [old, next] = [convert(before), convert(after)];
    if (!releaseHas(release, 'jsonInErrors'))
      return diff(valueOf(type, old, fieldsOf), valueOf(type, next, fieldsOf));
    const textOf = (value: Json) => orderedJson(marshal(type, value, release), ' ');
    return difflibDiff(textOf(old), textOf(next));
  };

export const podSpecDiff = diffOf('PodSpec', toInternal);
export const claimSpecDiff = diffOf('PersistentVolumeClaimSpec');
export const volumeSourceDiff = diffOf('PersistentVolumeSource');

/** Formats a Pod template for an "immutable" error. */
export const goPodTemplate = (template: { readonly spec?: object }): GoText =>
  goValue('PodTemplateSpec', { ...template, spec: toInternal(template.spec ?? {}) });
