/** Metadata validation, which runs first for every kind. */
import { type FieldError, invalid } from '../field.ts';
import type { ApiObject } from '../object.ts';
import {
  validateObjectMeta,
  validateObjectMetaUpdate,
  type MetaRules,
} from '../validation/object-meta.ts';

export type ValidateKind<T> = (
  next: T,
  previous: T | undefined,
  subresource: '' | 'status',
) => readonly FieldError[];

/** A kind's validation of everything except its metadata. */
type Rest<T> = (
  next: T,
  previous: T | undefined,
  subresource: '' | 'status',
) => readonly FieldError[];

/** Returns a validator that checks the metadata against `rules` and then runs `rest`. */
export function validateMetadata<T extends ApiObject>(
  rules: MetaRules,
  rest?: Rest<T>,
): ValidateKind<T> {
  return (next, previous, subresource) => {
    const errors = [
      ...(previous === undefined
        ? validateObjectMeta(next.metadata, rules)
        : validateObjectMetaUpdate(next.metadata, previous.metadata)),
    ];
    if (next.kind !== 'CustomResourceDefinition') checkFinalizerNames(errors, next);
    if (rest === undefined) return errors;
    const more = rest(next, previous, subresource);
    if (errors.length === 0) return more;
    return more.length === 0 ? errors : [...errors, ...more];
  };
}

/** Requires a domain in custom finalizer names. Custom resources only get a warning instead. */
export function checkFinalizerNames(errors: FieldError[], { metadata }: ApiObject): void {
  metadata.finalizers?.forEach((name, index) => {
    if (/\/|^(kubernetes|orphan|foregroundDeletion)$/.test(name)) return;
    errors.push(
      invalid(
        `metadata.finalizers[${index}]`,
        name,
        'name is neither a standard finalizer name nor is it fully qualified',
      ),
    );
  });
}
