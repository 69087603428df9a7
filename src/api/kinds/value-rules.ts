/** The checks of single values that the tables of many kinds use. See `rule-table.ts`. */
import type { FieldErrorValue } from '../../lib/go/text.ts';
import { duplicate, forbidden, invalid, required, tooLong, tooMany } from '../field.ts';
import { isDnsLabel, isDnsSubdomain, isLabelValue, isQualifiedName, type Rule } from '../names.ts';
import {
  checkAmong,
  checkNotNegative,
  checkOneOf,
  checkPort,
  checkRequired,
  type Errors,
  ipMessage,
  isIp,
  protocols,
} from './checks.ts';
import {
  all,
  type Check,
  ifRepeated,
  type PlainCheck,
  type Query,
  rule,
  when,
} from './rule-table.ts';

type Text = string | undefined;
type Sized = { readonly length: number } | undefined;

export const invalidIf =
  <V, O = unknown, C = unknown>(isWrong: Query<V, O, C>, detail: string): Check<V, O, C> =>
  (errors, value, path, owner, scope) => {
    if (isWrong(value, owner, scope)) errors.push(invalid(path, value as FieldErrorValue, detail));
  };

export const requiredIf = <V, O = unknown, C = unknown>(
  isMissing: Query<V, O, C>,
  detail = '',
): Check<V, O, C> =>
  when<V, O, C>(isMissing, (errors, _, path) => errors.push(required(path, detail)));

/** Always reports `Forbidden`. A key with `?`, or `when`, gives the condition. */
export const forbid =
  (detail: string): PlainCheck<unknown> =>
  (errors, _, path) =>
    errors.push(forbidden(path, detail));

/** Always reports `Invalid value`. */
export const reject =
  (detail: string): PlainCheck<FieldErrorValue> =>
  (errors, value, path) =>
    errors.push(invalid(path, value, detail));

/** Like `reject`, for an object that the error shows as `""`. */
export const rejectObject =
  (detail: string): PlainCheck<unknown> =>
  (errors, _, path) =>
    errors.push(invalid(path, '', detail));

/** Runs the checks unless the value is absent, `''` or 0. */
export function ifSet<V>(...checks: Check<V>[]): Check<V> {
  const check = all<V>(...checks);
  return (errors, value, path, owner, scope) => {
    if (value) check(errors, value, path, owner, scope);
  };
}

/** Requires a text or list that is not empty. */
export const nonEmpty =
  (detail = ''): PlainCheck<Sized> =>
  (errors, value, path) => {
    if (!value?.length) errors.push(required(path, detail));
  };

export const maxItems = (max: number): Check<Sized> =>
  rule((list, path) => list && list.length > max && tooMany(path, list.length, max));

export const maxLength = (max: number): Check<string> =>
  rule((text, path) => text.length > max && tooLong(path, max));

/** Requires a supported value. An absent value counts as `''`. */
export const among =
  (...supported: string[]): PlainCheck<Text> =>
  (errors, value, path) =>
    checkAmong(errors, path, value ?? '', supported);

/** Like `among`, but reports an empty value as `Required value`. */
export const oneOf =
  (...supported: string[]): PlainCheck<Text> =>
  (errors, value, path) =>
    checkOneOf(errors, path, value, supported);

/** Reports each message of a name rule. An absent value counts as `''`. */
export function format(messagesOf: Rule): PlainCheck<Text> {
  return (errors, value = '', path) => {
    const messages = messagesOf(value);
    for (let i = 0; i < messages.length; i++) errors.push(invalid(path, value, messages[i]!));
  };
}

/** Reports an empty name as `Required value`, and requires any other to be a DNS label. */
export const requiredLabel: PlainCheck<string> = (errors, name, path) => {
  if (checkRequired(errors, path, name)) dnsLabel(errors, name, path);
};

/** Adapts a function that takes the path before the value. */
export const adapt =
  <V>(check: (errors: Errors, path: string, value: V) => void): PlainCheck<V> =>
  (errors, value, path) =>
    check(errors, path, value);

export const dnsLabel = format(isDnsLabel);
export const dnsSubdomain = format(isDnsSubdomain);
export const qualifiedName = format(isQualifiedName);
export const validPort = adapt(checkPort);
export const validProtocol = oneOf(...protocols);
export const notNegative = adapt(checkNotNegative);
export const ipAddress = invalidIf<string>((text = '') => !isIp(text), ipMessage);

/** Reports all problems of a label value in one error. */
export const joinedLabelValue = format((text) => {
  const messages = isLabelValue(text);
  return messages.length > 1 ? [messages.join(';')] : messages;
});

/** Reports a value that an earlier item of the list has. */
export const unique = (): Check<Text> =>
  ifRepeated<Text>(
    (errors, value = '', path) => errors.push(duplicate(path, value)),
    (value = '') => value,
  );

/** Requires a name if the list has several items. */
export const namedIfSeveral = requiredIf<Text>((name, _, { length }) => !name && length > 1);

/** Returns a function that lists which of some alternative fields an object has, in their order. */
export function alternatives<K extends string>(
  names: readonly K[],
): (object: { readonly [_ in K]?: unknown }) => K[] {
  const ranks = new Map<string, number>(names.map((name, rank) => [name, rank]));
  const byRank = (a: K, b: K): number => ranks.get(a)! - ranks.get(b)!;
  return (object) => {
    const found: K[] = [];
    for (const name in object) if (ranks.has(name) && object[name]) found.push(name);
    return found.length > 1 ? found.sort(byRank) : found;
  };
}
