/**
 * Follows pkg/apis/core/validation/validation.go.
 */
import { byteLength } from '../../kernel/bytes.ts';
import { base64Length, decodeBase64 } from '../../lib/formats/base64.ts';
import { goJsonError } from '../../lib/go/json-syntax.ts';
import { isDeepEqual } from '../equal.ts';
import { at, forbidden, invalid, required, tooLong } from '../field.ts';
import { isConfigMapKey, nameIsDnsSubdomain } from '../names.ts';
import type { ConfigMap, Secret } from '../types.gen.ts';
import { validateImmutable } from '../validation/object-meta.ts';
import type { Errors } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { all, byField, type Check, errorsOf, fields, first, rule } from './rule-table.ts';
import { format, invalidIf } from './value-rules.ts';

const rules = { namespaced: true, name: nameIsDnsSubdomain };
export const validateConfigMap = validateMetadata<ConfigMap>(rules, (next, previous) =>
  errorsOf(configMap, next, previous),
);

function checkImmutable<T extends { readonly immutable?: boolean }>(
  errors: Errors,
  next: T,
  previous: T | undefined,
  fields: readonly (keyof T & string)[],
): void {
  if (previous?.immutable !== true) return;
  const message = 'field is immutable when `immutable` is set';
  if (next.immutable !== true) errors.push(forbidden('immutable', message));
  for (const name of fields) {
    if (!isDeepEqual(next[name], previous[name])) errors.push(forbidden(name, message));
  }
}

export const validateSecret = validateMetadata<Secret>(rules, (next, previous) =>
  errorsOf(secret, next, previous),
);

type Data = Readonly<Record<string, string>>;

const maxBytes = 1024 * 1024;
const sizeOf = (data: Data | undefined, measure: (value: string) => number): number =>
  Object.values(data ?? {}).reduce((sum, value) => sum + measure(value ?? ''), 0);

const dataKey = format(isConfigMapKey);
const eachKey =
  <O>(check: Check<string, O>): Check<Data, O> =>
  (errors, data, path, owner, scope) => {
    for (const key of Object.keys(data).sort()) check(errors, key, at(path, key), owner, scope);
  };

const configMap = fields<ConfigMap, ConfigMap | undefined>(
  (errors, next, _path, _owner, { context }) =>
    checkImmutable(errors, next, context, ['data', 'binaryData']),
  {
    'data?': eachKey<ConfigMap>(
      all(
        dataKey,
        invalidIf(
          (key, { binaryData }) => binaryData && Object.hasOwn(binaryData, key),
          'duplicate of key present in binaryData',
        ),
      ),
    ),
    'binaryData?': eachKey(dataKey),
  },
  rule(
    ({ data, binaryData }) =>
      sizeOf(data, byteLength) + sizeOf(binaryData, base64Length) > maxBytes &&
      tooLong('[]', maxBytes),
  ),
);

/** Requires at least one of the keys. */
const anyKey = (...keys: string[]): Check<Secret> =>
  rule(
    ({ data }) =>
      keys.every((key) => data?.[key] === undefined) &&
      keys.map((key) => required(at('data', key))),
  );

const jsonKey = (key: string): Check<Secret> =>
  first(anyKey(key), (errors, { data }) => {
    const text = decodeBase64(data?.[key] ?? '') ?? '';
    try {
      JSON.parse(text);
    } catch {
      errors.push(invalid(at('data', key), '<secret contents redacted>', goJsonError(text)));
    }
  });

const accountAnnotation = 'kubernetes.io/service-account.name';

const secret = fields<Secret, Secret | undefined>(
  {
    type: rule(
      (type, path, _, { context }) => context && validateImmutable(type, context.type, path),
    ),
  },
  (errors, next, _path, _owner, { context }) => checkImmutable(errors, next, context, ['data']),
  {
    'data?': [
      eachKey(dataKey),
      rule((data, path) => sizeOf(data, base64Length) > maxBytes && tooLong(path, maxBytes)),
    ],
  },
  byField<Secret>('type', {
    'kubernetes.io/basic-auth': anyKey('username', 'password'),
    'kubernetes.io/dockercfg': jsonKey('.dockercfg'),
    'kubernetes.io/dockerconfigjson': jsonKey('.dockerconfigjson'),
    'kubernetes.io/service-account-token': rule(
      ({ metadata }) =>
        !metadata.annotations?.[accountAnnotation] &&
        required(at('metadata.annotations', accountAnnotation)),
    ),
    'kubernetes.io/ssh-auth': rule(
      ({ data }) => !data?.['ssh-privatekey'] && required('data[ssh-privatekey]'),
    ),
    'kubernetes.io/tls': all(anyKey('tls.crt'), anyKey('tls.key')),
  }),
);
