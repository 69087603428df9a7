/**
 * Validates the metadata of every object. The rules, their order and the messages are those of
 * apimachinery pkg/api/validation/objectmeta.go and pkg/apis/meta/v1/validation/validation.go.
 */
import { byteLength } from '../../kernel/bytes.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { isDeepEqual } from '../equal.ts';
import { child, forbidden, invalid, required, tooLong, type FieldError } from '../field.ts';
import { goStrings, goText, type FieldErrorValue, goTimeText } from '../../lib/go/text.ts';
import { isLabelValue, isQualifiedName, nameIsDnsLabel, type NameRule } from '../names.ts';
import type { ManagedFieldsEntry, ObjectMeta, OwnerReference } from '../object.ts';
import type { Json } from '../../lib/json.ts';
import { type Findings, collectErrors } from './findings.ts';

export interface MetaRules {
  readonly namespaced: boolean;
  /** The rule for the name, such as `nameIsDnsSubdomain`. */
  readonly name: NameRule;
}

export const immutableMessage = 'field is immutable';

/** The maximum total size of all annotation keys and values, in bytes. */
export const annotationsSizeLimit = 256 * 1024;

type Labels = Readonly<Record<string, string>>;
const none: readonly FieldError[] = Object.freeze([]);

/** A check of one field. `context` is the kind's rules, or the old metadata in an update. */
type FieldRule<Context> = readonly [
  field: keyof ObjectMeta,
  check: (meta: ObjectMeta, context: Context) => Findings,
];

/** Runs checks whose errors have paths relative to their field, so valid data builds no paths. */
function applyRules<Context>(
  rules: readonly FieldRule<Context>[],
  meta: ObjectMeta,
  context: Context,
  path: string,
): readonly FieldError[] {
  let errors = none;
  for (const rule of rules) {
    const findings = rule[1](meta, context);
    const found = findings ? collectErrors(findings) : none;
    if (found.length === 0) continue;
    errors = errors.concat(
      found.map((error) => ({ ...error, field: child(path, rule[0]) + error.field })),
    );
  }
  return errors;
}

const reject = (text: string, problems: readonly string[], path = ''): Findings =>
  problems.length > 0 && problems.map((problem) => invalid(path, text, problem));

const creationRules: readonly FieldRule<MetaRules>[] = [
  [
    'generateName',
    ({ generateName: prefix }, kind) => !!prefix && reject(prefix, kind.name(prefix, true)),
  ],
  [
    'name',
    ({ name }, kind) =>
      name
        ? reject(name, kind.name(name, false))
        : required('', 'name or generateName is required'),
  ],
  [
    'namespace',
    ({ namespace }, { namespaced }) => {
      if (!namespace) return namespaced && required('');
      return namespaced
        ? reject(namespace, nameIsDnsLabel(namespace, false))
        : forbidden('', 'not allowed on this type');
    },
  ],
  [
    'generation',
    ({ generation = 0 }) =>
      generation < 0 && invalid('', generation, 'must be greater than or equal to 0'),
  ],
  ['labels', ({ labels }) => labels && validateLabels(labels, '')],
  ['annotations', ({ annotations }) => annotations && validateAnnotations(annotations, '')],
  ['ownerReferences', ({ ownerReferences }) => ownerReferences?.map(checkOwner)],
  [
    'finalizers',
    ({ finalizers }) =>
      finalizers && [
        finalizers.map((name) => reject(name, isQualifiedName(name))),
        finalizers.includes('orphan') &&
          finalizers.includes('foregroundDeletion') &&
          invalid('', finalizers, 'finalizer orphan and foregroundDeletion cannot be both set'),
      ],
  ],
  ['managedFields', ({ managedFields }) => managedFields?.map(checkManagedFields)],
];

/** Validates the metadata of a new object. A generated name must already be set. */
export function validateObjectMeta(
  meta: ObjectMeta,
  rules: MetaRules,
  path = 'metadata',
): readonly FieldError[] {
  return applyRules(creationRules, meta, rules, path);
}

const immutableFields = [
  'name',
  'namespace',
  'uid',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
] as const;

const updateRules: readonly FieldRule<ObjectMeta>[] = [
  [
    'finalizers',
    ({ finalizers }, old) => {
      if (old.deletionTimestamp === undefined) return false;
      const added = [...new Set(finalizers)].filter((name) => !old.finalizers?.includes(name));
      return (
        added.length > 0 &&
        forbidden(
          '',
          `no new finalizers can be added if the object is being deleted, found new finalizers ${goStrings(added.sort())}`,
        )
      );
    },
  ],
  [
    'resourceVersion',
    ({ resourceVersion }) => !resourceVersion && invalid('', '', 'must be specified for an update'),
  ],
  [
    'generation',
    ({ generation = 0 }, old) =>
      generation < (old.generation ?? 0) && invalid('', generation, 'must not be decremented'),
  ],
  ...immutableFields.map((name): FieldRule<ObjectMeta> => [
    name,
    (next, old) =>
      (next[name] ?? '') !== (old[name] ?? '') &&
      invalid('', shownField(name, next[name]), immutableMessage),
  ]),
  ['labels', ({ labels }, old) => labels !== old.labels && validateLabels(labels, '')],
  [
    'annotations',
    ({ annotations }, old) =>
      annotations !== old.annotations && validateAnnotations(annotations, ''),
  ],
  [
    'ownerReferences',
    ({ ownerReferences: owners }, old) => owners !== old.ownerReferences && owners?.map(checkOwner),
  ],
  [
    'managedFields',
    ({ managedFields: entries }, old) =>
      entries !== old.managedFields && entries?.map(checkManagedFields),
  ],
];

/** Validates the metadata of an update: immutable fields, and the format of changed ones. */
export function validateObjectMetaUpdate(
  next: ObjectMeta,
  previous: ObjectMeta,
  path = 'metadata',
): readonly FieldError[] {
  return next === previous ? none : applyRules(updateRules, next, previous, path);
}

function checkOwner(
  owner: OwnerReference,
  index: number,
  all: readonly OwnerReference[],
): Findings {
  const { apiVersion, kind, name, uid, controller } = owner;
  const earlier =
    index > 0 &&
    controller === true &&
    all.find((other, i) => i < index && other.controller === true);
  return [
    !apiVersion && invalid('.apiVersion', '', 'version must not be empty'),
    !kind && invalid('.kind', '', 'kind must not be empty'),
    !name && invalid('.name', '', 'name must not be empty'),
    !uid && invalid('.uid', '', 'uid must not be empty'),
    apiVersion === 'v1' &&
      kind === 'Event' &&
      invalid('', { ...owner }, '/v1, Kind=Event is disallowed from being an owner'),
    earlier &&
      invalid(
        '',
        all as unknown as Json,
        'Only one reference can have Controller set to true. ' +
          `Found "true" in references for ${earlier.kind}/${earlier.name} and ${kind}/${name}`,
      ),
  ];
}

const checkManagedFields = (
  { operation, fieldsType, manager, subresource }: ManagedFieldsEntry,
  i: number,
): Findings => [
  operation !== 'Apply' &&
    operation !== 'Update' &&
    invalid(`[${i}].operation`, operation ?? '', 'must be `Apply` or `Update`'),
  !!fieldsType &&
    fieldsType !== 'FieldsV1' &&
    invalid(`[${i}].fieldsType`, fieldsType, 'must be `FieldsV1`'),
  !!manager && !plainManager.test(manager) && validateFieldManager(manager, `[${i}].manager`),
  !!subresource && subresource.length > 256 && tooLong(`[${i}].subresource`, 256),
];

/**
 * Formats a field as Go does: an absent string is empty, a time uses String(), a pointer is nil.
 */
function shownField(
  name: (typeof immutableFields)[number],
  value: string | number | undefined,
): FieldErrorValue {
  if (name === 'creationTimestamp') return goTime(String(value ?? '0001-01-01T00:00:00Z'));
  if (name === 'deletionTimestamp') return value === undefined ? null : goTime(String(value));
  return value ?? (name === 'deletionGracePeriodSeconds' ? null : '');
}

const goTime = (time: string): FieldErrorValue => ({
  ...goText(goTimeText(time)),
  toJson: () => time,
});

/** Returns a "field is immutable" error if the two values differ. */
export const validateImmutable = (
  next: Json | undefined,
  previous: Json | undefined,
  path: string,
): readonly FieldError[] =>
  isDeepEqual(next, previous) ? none : [invalid(path, next, immutableMessage)];

/** Validates label keys and values. Go iterates maps in random order; this sorts by key. */
export function validateLabels(labels: Labels | undefined, path: string): readonly FieldError[] {
  return checkEntries(labels, path, checkLabel);
}

/** Checks a map's entries, and returns the errors by sorted key. Only failing keys are sorted. */
function checkEntries(
  map: Labels | undefined,
  path: string,
  check: (key: string, value: string, path: string) => Findings,
): readonly FieldError[] {
  const failures: [key: string, findings: Findings][] = [];
  for (const key in map) {
    const findings = check(key, map[key] ?? '', path);
    if (findings) failures.push([key, findings]);
  }
  if (failures.length === 0) return none;
  return collectErrors(failures.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, found]) => found));
}

function checkLabel(key: string, value: string, path: string): Findings {
  const inKey = reject(key, isQualifiedName(key), path);
  const inValue = reject(value, isLabelValue(value), path);
  return inValue ? [inKey, collectErrors(inValue).map(withLengthUnit)] : inKey;
}

/** Adds the wording of newer releases, which give a label value's maximum length in bytes. */
const withLengthUnit = (error: FieldError): FieldError => ({
  ...error,
  messageIn: (release) =>
    releaseHas(release, 'labelKeyErrors')
      ? error.message.replace(/characters$/, 'bytes')
      : error.message,
});

export const validateLabelName = (name: string, path: string): readonly FieldError[] =>
  isQualifiedName(name).map((message) => invalid(path, name, message));

export function validateAnnotations(
  annotations: Labels | undefined,
  path: string,
): readonly FieldError[] {
  const errors = checkEntries(annotations, path, checkAnnotation);
  let bytes = 0;
  for (const key in annotations) bytes += byteLength(key) + byteLength(annotations[key] ?? '');
  return bytes > annotationsSizeLimit ? [...errors, tooLong(path, annotationsSizeLimit)] : errors;
}

const checkAnnotation = (key: string, _value: string, path: string): Findings =>
  reject(key, isQualifiedName(key.toLowerCase()), path);

/** Matches the usual managers, which need no further check. */
const plainManager = /^[ -~]{0,128}$/;
const unprintable = /[^ \p{L}\p{M}\p{N}\p{P}\p{S}]/gu;

/** Validates a request's `fieldManager`: printable, and at most 128 bytes. */
export function validateFieldManager(manager: string, path: string): readonly FieldError[] {
  if (plainManager.test(manager)) return none;
  const problems = [...manager.matchAll(unprintable)].map(({ index }) => {
    const code = (manager.codePointAt(index) ?? 0).toString(16).toUpperCase().padStart(4, '0');
    return `invalid character U+${code} (at position ${byteLength(manager.slice(0, index))})`;
  });
  return collectErrors([
    byteLength(manager) > 128 && tooLong(path, 128),
    reject(manager, problems, path),
  ]);
}
