/** Rejects invalid objects, by the rules and in the words of the server's release. */
import { type FieldError, errorsIn } from '../../api/field.ts';
import type { Kind, WriteContext } from '../../api/kind.ts';
import type { ApiObject } from '../../api/object.ts';
import { StatusError, invalidObject } from '../../api/status.ts';
import { addedInNote, differences } from '../../lib/kubernetes/differences.ts';
import type { RequestContext } from './request-context.ts';
import { addressErrors, addressWarnings } from '../../api/validation/legacy-addresses.ts';
import { pushAll } from '../../kernel/lists.ts';
import { gatedValueNotes } from './disabled-fields.ts';

/** Identifies an error, even after its item has moved within a list. */
const keyOf = ({ field, message }: FieldError): string => field.replace(/\[\d+\]/g, '') + message;

/**
 * Validates a prepared object, and adds its warnings. A rule that a release added is ratcheted: an
 * update may keep a violation that the stored object already has.
 */
export function validateWrite(
  context: RequestContext,
  kind: Kind,
  { next, previous }: { readonly next: ApiObject; readonly previous?: ApiObject },
  facts: WriteContext,
): void {
  const isStatus = previous !== undefined && facts.subresource === 'status';
  const validate = (object: ApiObject, old?: ApiObject): readonly FieldError[] => {
    const own = kind.validate?.(object, old, isStatus ? 'status' : '', facts) ?? [];
    return isStatus ? own : [...own, ...addressErrors(kind, object)];
  };
  let errors = validate(next, previous);
  if (previous !== undefined && errors.some(({ since }) => since !== undefined)) {
    const stored = new Set(validate(previous).map(keyOf));
    errors = errors.filter((error) => error.since === undefined || !stored.has(keyOf(error)));
  }
  rejectInvalid(context, kind, next.metadata.name, errors);
  // A label change does not repeat the warnings about a template.
  const { generation } = next.metadata;
  if (isStatus || (generation !== undefined && generation === previous?.metadata.generation))
    return;
  pushAll(context.warnings, addressWarnings(kind, next, facts.release));
  pushAll(context.warnings, kind.warnings?.(next, previous, facts.release) ?? []);
}

/** Throws if the server's release reports any of the errors, and notes which release would not. */
export function rejectInvalid(
  { server: { release }, notes }: RequestContext,
  kind: Pick<Kind, 'group' | 'kind'>,
  name: string,
  found: readonly FieldError[],
): void {
  const errors = errorsIn(release, found);
  if (errors.length === 0) return;
  for (const { until, feature } of errors)
    if (until !== undefined && feature !== undefined)
      notes.push(addedInNote(feature, differences[until], 'this API server', release));
  notes.push(...errors.flatMap((error) => gatedValueNotes(kind.kind, error)));
  throw new StatusError(invalidObject(kind, name, errors));
}
