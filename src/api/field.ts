/**
 * Field errors, with the API server's messages. Follows apimachinery
 * pkg/util/validation/field/errors.go.
 */
import { goQuote, showValue, type FieldErrorValue, isGoText } from '../lib/go/text.ts';
import type { Json } from '../lib/json.ts';
import {
  type Difference,
  releaseHas,
  type ReleaseRange,
  isInRange,
} from '../lib/kubernetes/differences.ts';
import { compactJson, orderedJson } from '../lib/go/json.ts';
import { baseRelease } from '../lib/kubernetes/releases.ts';
import { reword } from './rewordings.ts';

export type FieldErrorType =
  | 'FieldValueRequired'
  | 'FieldValueInvalid'
  | 'FieldValueDuplicate'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueTooLong'
  | 'FieldValueTooMany'
  | 'FieldValueNotFound'
  | 'FieldValueTypeInvalid'
  | 'InternalError';

/** A validation error. `field` is a path such as `spec.containers[0].image`. */
export interface FieldError extends ReleaseRange {
  readonly type: FieldErrorType;
  readonly field: string;
  /** The message without the path, e.g. `Invalid value: "Bad_Name": a lowercase RFC 1123 …`. */
  readonly message: string;
  /** Returns a release's message, if it differs between releases. `message` is the oldest. */
  readonly messageIn?: (release: string) => string;
  /** The feature that `until` allows, for the note that names its release. */
  readonly feature?: string;
}

/** Limits an error to the releases that have a difference. */
export const since = (difference: Difference, error: FieldError): FieldError => ({
  ...error,
  since: difference,
});

/** Limits an error to the releases before a difference. With `feature`, the user also gets a note. */
export const until = (difference: Difference, error: FieldError, feature?: string): FieldError => ({
  ...error,
  until: difference,
  ...(feature === undefined ? {} : { feature }),
});

/** Returns the errors that a release reports, in its words. */
export const errorsIn = (release: string, errors: readonly FieldError[]): FieldError[] =>
  errors
    .filter((error) => isInRange(release, error))
    .map(({ messageIn, ...error }) => ({
      ...error,
      message: reword(messageIn?.(release) ?? error.message, release),
    }));

/** Returns the message of an error that shows a value. */
function showing(
  head: string,
  value: FieldErrorValue,
  detail = '',
): Pick<FieldError, 'message' | 'messageIn'> {
  const message = withDetail(`${head}: ${showValue(value)}`, detail);
  if (value !== undefined && typeof value !== 'object') return { message };
  const messageIn = (release: string): string => {
    if (!releaseHas(release, 'jsonInErrors')) return message;
    const shown =
      value && isGoText(value)
        ? orderedJson(value.toJson ? value.toJson(release) : value.goText)
        : compactJson(value ?? null);
    return withDetail(`${head}: ${shown}`, detail);
  };
  return { message, messageIn };
}

/** Returns the error for a missing or empty value. */
export const required = (field: string, detail = ''): FieldError => ({
  type: 'FieldValueRequired',
  field,
  message: withDetail('Required value', detail),
});

/**
 * Returns the error for a malformed value. Structures print as JSON unless given as `goText(…)`.
 */
export const invalid = (field: string, value: FieldErrorValue, detail: string): FieldError => ({
  type: 'FieldValueInvalid',
  field,
  ...showing('Invalid value', value, detail),
});

/** Returns the error for a value of the wrong type. */
export const typeInvalid = (field: string, value: FieldErrorValue, detail: string): FieldError => ({
  type: 'FieldValueTypeInvalid',
  field,
  ...showing('Invalid value', value, detail),
});

/** Returns the error for a repeated value that must be unique. */
export const duplicate = (field: string, value: FieldErrorValue, detail = ''): FieldError => ({
  type: 'FieldValueDuplicate',
  field,
  ...showing('Duplicate value', value, detail),
});

/** Returns the error for a reference to something that does not exist. */
export const notFoundValue = (field: string, value: FieldErrorValue): FieldError => ({
  type: 'FieldValueNotFound',
  field,
  ...showing('Not found', value),
});

/**
 * Returns the error for a value outside an enumeration. Pass the values sorted, as upstream's sets
 * are.
 */
export function notSupported(
  field: string,
  value: FieldErrorValue,
  supported: readonly string[],
): FieldError {
  const detail =
    supported.length === 0 ? '' : `supported values: ${supported.map(goQuote).join(', ')}`;
  return { type: 'FieldValueNotSupported', field, ...showing('Unsupported value', value, detail) };
}

/** Returns the error for a well-formed value that is not allowed in this situation. */
export const forbidden = (field: string, detail: string): FieldError => ({
  type: 'FieldValueForbidden',
  field,
  message: withDetail('Forbidden', detail),
});

/** Returns the error for a forbidden update, followed by the diff that the release prints. */
export const forbiddenChange = (
  field: string,
  detail: string,
  diff: (release: string) => string,
): FieldError => ({
  ...forbidden(field, `${detail}\n${diff(baseRelease)}`),
  messageIn: (release) => `Forbidden: ${detail}\n${diff(release)}`,
});

/** Returns the error for a value with too many bytes. A negative `maxBytes` omits the limit. */
export const tooLong = (field: string, maxBytes: number): FieldError => ({
  type: 'FieldValueTooLong',
  field,
  message:
    maxBytes >= 0
      ? `Too long: may not be more than ${maxBytes} bytes`
      : 'Too long: value is too long',
});

/** Returns the error for too many items. A negative `actual` or `max` is omitted. */
export function tooMany(field: string, actual: number, max: number): FieldError {
  const head = actual >= 0 ? `Too many: ${actual}` : 'Too many';
  const detail = max >= 0 ? `must have at most ${max} items` : 'has too many items';
  return { type: 'FieldValueTooMany', field, message: `${head}: ${detail}` };
}

/** Formats an error as `metadata.name: Required value: …`. */
export const fieldErrorText = ({ field, message }: FieldError): string => `${field}: ${message}`;

/**
 * Joins messages as Go's aggregate errors do: without duplicates, and in brackets if there are
 * several.
 */
export function aggregateText(messages: readonly string[]): string {
  const distinct = [...new Set(messages)];
  return distinct.length === 1 ? (distinct[0] ?? '') : `[${distinct.join(', ')}]`;
}

/** Appends a field to a path: `spec` and `replicas` give `spec.replicas`. */
export const child = (path: string, name: string): string =>
  path === '' ? name : `${path}.${name}`;

/** Appends an index or a map key to a path: `spec.ports` and 0 give `spec.ports[0]`. */
export const at = (path: string, index: number | string): string => `${path}[${index}]`;

const withDetail = (head: string, detail: string): string =>
  detail === '' ? head : `${head}: ${detail}`;

export type { Json };
