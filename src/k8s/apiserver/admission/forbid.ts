/** The Forbidden errors of admission plugins. Follows apiserver pkg/admission/errors.go. */
import { StatusError, forbiddenAction } from '../../../api/status.ts';
import type { ApiObject, ObjectMeta } from '../../../api/object.ts';
import type { AdmissionAttributes } from './plugin.ts';

/** Rejects a request in the validating phase: `pods "x" is forbidden: …`. */
export function forbid({ context, resource, object }: AdmissionAttributes, reason: string): never {
  const name = object?.metadata.name || context.route.name;
  throw new StatusError(forbiddenAction(resource.kind, name, reason));
}

/** Rejects a request in the mutating phase, which upstream runs before a name is generated. */
export function forbidBeforeNaming(
  { resource }: AdmissionAttributes,
  object: ApiObject,
  reason: string,
): never {
  throw new StatusError(forbiddenAction(resource.kind, nameBefore(object.metadata), reason));
}

const suffixLength = 5;

/** Returns the `generateName` prefix, such as `web-5d59d67564-`, if the name was generated. */
function nameBefore({ name, generateName = '' }: ObjectMeta): string {
  const isGenerated = generateName !== '' && name.length - suffixLength === generateName.length;
  return isGenerated && name.startsWith(generateName) ? generateName : name;
}
