/** Rejects invalid objects, by the rules and in the words of the server's release. */
import { type FieldError, errorsIn } from '../../api/field.ts';
import type { Kind } from '../../api/kind.ts';
import type { ApiObject } from '../../api/object.ts';
import { StatusError, invalidObject } from '../../api/status.ts';
import { addedInNote, differences } from '../../lib/kubernetes/differences.ts';
import type { RequestContext } from './request-context.ts';
import { gatedValueNotes } from './disabled-fields.ts';

/** Identifies an error, even after its item has moved within a list. */
const keyOf = ({ field, message }: FieldError): string => field.replace(/\[\d+\]/g, '') + message;

/**
 * Throws if `validate` finds errors. A rule that a release added is ratcheted: an update may keep a
 * violation that the stored object already has.
 */
export function rejectInvalid(
  { server: { release }, notes }: RequestContext,
  kind: Kind,
  [next, previous]: readonly [next: ApiObject, previous?: ApiObject],
  validate: (next: ApiObject, previous?: ApiObject) => readonly FieldError[] | undefined,
): void {
  const found = validate(next, previous);
  if (found === undefined || found.length === 0) return;
  const mayRatchet = previous !== undefined && found.some(({ since }) => since !== undefined);
  const stored = new Set(mayRatchet ? validate(previous)?.map(keyOf) : []);
  const added = found.filter((error) => error.since === undefined || !stored.has(keyOf(error)));
  const errors = errorsIn(release, added);
  if (errors.length === 0) return;
  for (const { until, feature } of errors)
    if (until !== undefined && feature !== undefined)
      notes.push(addedInNote(feature, differences[until], 'this API server', release));
  notes.push(...errors.flatMap((error) => gatedValueNotes(kind.kind, error)));
  throw new StatusError(invalidObject(kind, next.metadata.name, errors));
}
