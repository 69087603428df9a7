/**
 * The keywords that a definition's schema may use, and their allowed combinations. The rules are
 * those of apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go.
 */
import { type FieldError, forbidden, invalid, notSupported, required } from '../field.ts';
import { type Findings, collectErrors } from '../validation/findings.ts';
import { ruleReasons } from './evaluate-rules.ts';
import { readFieldPath } from './field-path.ts';
import { shownStrings } from './go-structs.ts';
import { type JsonSchema, type ValidationRule, declaredSchema } from './json-schema.ts';
import {
  type SchemaNode,
  isResourceField,
  isRootResourceField,
  lineageOf,
  requireType,
} from './schema-tree.ts';

/** Appends the errors of a node and its descendants to `errors`, and returns that list. */
export function keywordErrors(node: SchemaNode, errors: FieldError[] = []): readonly FieldError[] {
  applyRules(rulesBeforeChildren, node, errors);
  for (const next of node.children) keywordErrors(next, errors);
  applyRules(rulesAfterChildren, node, errors);
  return errors;
}

/** A check of the nodes that set a keyword. `field` is the keyword's path. */
type Rule = readonly [
  keyword: string,
  check: (schema: JsonSchema, field: string, node: SchemaNode) => Findings,
];

function applyRules(rules: readonly Rule[], node: SchemaNode, errors: FieldError[]): void {
  const { schema, path } = node;
  for (const [keyword, check] of rules) {
    if (schema[keyword as keyof JsonSchema] === undefined) continue;
    collectErrors(check(schema, `${path}.${keyword}`, node), errors);
  }
}

const embedded = 'x-kubernetes-embedded-resource';
const preserving = 'x-kubernetes-preserve-unknown-fields';
const listType = 'x-kubernetes-list-type';
const mapType = 'x-kubernetes-map-type';
const mapKeys = 'x-kubernetes-list-map-keys';
const validations = 'x-kubernetes-validations';

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const unsupported = [
  'id',
  'additionalItems',
  'patternProperties',
  'definitions',
  'dependencies',
  '$ref',
];

const forbid = (
  keyword: string,
  detail: string,
  when: (schema: JsonSchema, node: SchemaNode) => boolean = () => true,
): Rule => [keyword, (schema, field, node) => when(schema, node) && forbidden(field, detail)];

/** Defines a check of the items' schema in lists of one type. */
const forItemsOf = (
  type: string,
  check: (items: JsonSchema, field: string, list: SchemaNode) => Findings,
): Rule => [
  listType,
  (schema, _, list) =>
    schema[listType] === type && schema.items && check(schema.items, `${list.path}.items`, list),
];

const checkChoice = (
  field: string,
  value: string | undefined,
  choices: readonly string[],
): Findings =>
  value !== undefined && !choices.includes(value) && notSupported(field, value, choices);

const rulesBeforeChildren: readonly Rule[] = [
  ['type', ({ type }, field) => !!type && checkChoice(field, type, types)],
  ['default', (_, field, node) => checkDefaultPosition(lineageOf(node), field)],
  ...unsupported.map((keyword) => forbid(keyword, `${keyword} is not supported`)),
  forbid(
    'type',
    'type cannot be set to null, use nullable as an alternative',
    ({ type }) => type === 'null',
  ),
  forbid('items', 'items must be a schema object and not an array', ({ items }) =>
    Array.isArray(items),
  ),
  forbid(
    embedded,
    'must not be used inside of resource meta',
    (schema, node) => schema[embedded] === true && isInMeta(node),
  ),
  forbid(
    'uniqueItems',
    'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
    ({ uniqueItems }) => uniqueItems === true,
  ),
  forbid(
    'additionalProperties',
    'additionalProperties and properties are mutual exclusive',
    (schema) =>
      schema.additionalProperties !== true && Object.keys(schema.properties ?? {}).length > 0,
  ),
];

const rulesAfterChildren: readonly Rule[] = [
  [
    preserving,
    (schema, field) =>
      schema[preserving] === false && invalid(field, false, 'must be true or undefined'),
  ],
  [mapType, (_schema, _field, node) => requireType(node, 'object', `${mapType} is specified`)],
  [mapType, (schema, field) => checkChoice(field, schema[mapType], ['atomic', 'granular'])],
  [listType, (_schema, _field, node) => requireType(node, 'array', `${listType} is specified`)],
  forItemsOf(
    'set',
    (items, field, list) => list.schema.type === 'array' && checkAtomic(items, field),
  ),
  [listType, (schema, field) => checkChoice(field, schema[listType], ['atomic', 'set', 'map'])],
  [
    mapKeys,
    ({ [mapKeys]: keys, [listType]: type }, _, { path }) => {
      if (!keys?.length || type === 'map') return false;
      const [field, detail] = [`${path}.${listType}`, `must be map if ${mapKeys} is non-empty`];
      return type === undefined ? required(field, detail) : invalid(field, type, detail);
    },
  ],
  [
    listType,
    (schema, _, { path }) =>
      schema[listType] === 'map' && [
        !schema[mapKeys]?.length &&
          required(`${path}.${mapKeys}`, `must not be empty if ${listType} is map`),
        !schema.items && required(`${path}.items`, `must have a schema if ${listType} is map`),
      ],
  ],
  forItemsOf(
    'map',
    ({ type = '' }, field) =>
      type !== 'object' &&
      invalid(`${field}.type`, type, `must be object if parent array's ${listType} is map`),
  ),
  forItemsOf('map', (items, _, list) => items.type === 'object' && checkKeyNames(items, list)),
  ...['map', 'set'].map((type) =>
    forItemsOf(
      type,
      ({ nullable }, field) =>
        nullable === true &&
        forbidden(`${field}.nullable`, `cannot be nullable when ${listType} is ${type}`),
    ),
  ),
  forItemsOf('map', (items, field, list) =>
    list.schema[mapKeys]?.map((key) => checkKeyHasValue(items, key, `${field}.properties[${key}]`)),
  ),
  [
    validations,
    (schema, field) =>
      schema[validations]?.map((rule, i) => checkRuleFields(rule, `${field}[${i}]`, schema)),
  ],
];

/** Whether a node describes a resource's apiVersion, kind or metadata, or a part of them. */
const isInMeta = (node: SchemaNode): boolean => lineageOf(node).some(isResourceField);

function checkDefaultPosition(lineage: readonly SchemaNode[], field: string): Findings {
  if (lineage.some((node) => node.step === 'additionalProperties' && isInMeta(node))) {
    return forbidden(
      field,
      'must not be set inside additionalProperties applying to object metadata',
    );
  }
  const top = lineage.find(isRootResourceField);
  return top && forbidden(field, `must not be set in top-level ${top.key}`);
}

/** Checks the items of a set. The real error shows their list type even if it is about a map. */
function checkAtomic(
  { type, [listType]: list, [mapType]: map }: JsonSchema,
  path: string,
): Findings {
  const detail = `must be atomic as item of a list with ${listType}=set`;
  return [
    type === 'array' &&
      (list ?? 'atomic') !== 'atomic' &&
      invalid(`${path}.${listType}`, list, detail),
    type === 'object' && map !== 'atomic' && invalid(`${path}.${mapType}`, list ?? null, detail),
  ];
}

const checkKeyNames = (items: JsonSchema, { schema, path }: SchemaNode): Findings =>
  schema[mapKeys]?.map((key, index, keys) => {
    const property = declaredSchema(items, key);
    const reject = (detail: string) => invalid(`${path}.${mapKeys}`, shownStrings(keys), detail);
    return [
      !property && reject('entries must all be names of item properties'),
      (property?.type === 'array' || property?.type === 'object') &&
        invalid(
          `${path}.items.properties[${key}].type`,
          'object',
          `must be a scalar type if parent array's ${listType} is map`,
        ),
      keys.indexOf(key) < index && reject('must not contain duplicate entries'),
    ];
  });

function checkKeyHasValue(items: JsonSchema, key: string, path: string): Findings {
  const property = declaredSchema(items, key);
  const cause = `this property is in ${mapKeys}, so it`;
  return (
    property && [
      property.default === undefined &&
        !items.required?.includes(key) &&
        required(`${path}.default`, `${cause} must have a default or be a required property`),
      property.nullable === true && forbidden(`${path}.nullable`, `${cause} cannot be nullable`),
    ]
  );
}

const onlySpaces = /^\s+$/;
const lineBreak = /[\n\r]/;

function checkRuleFields(source: ValidationRule, path: string, schema: JsonSchema): Findings {
  const text = (name: 'rule' | 'message' | 'messageExpression' | 'fieldPath') => source[name] ?? '';
  const reject = (name: keyof ValidationRule, detail: string) =>
    invalid(`${path}.${name}`, source[name], `${name} ${detail}`);
  const demand = (name: keyof ValidationRule, detail: string) =>
    required(`${path}.${name}`, `${name} ${detail}`);
  const [rule, message, fieldPath] = [text('rule').trim(), text('message'), text('fieldPath')];
  const [nonEmpty, oneLine] = ['must be non-empty if specified', 'must not contain line breaks'];
  return [
    [
      !rule && demand('rule', 'is not specified'),
      onlySpaces.test(message) && reject('message', nonEmpty),
      lineBreak.test(message.trim()) && reject('message', oneLine),
      lineBreak.test(rule) &&
        !message &&
        demand('message', 'must be specified if rule contains line breaks'),
    ].find(Boolean),
    onlySpaces.test(text('messageExpression')) && demand('messageExpression', nonEmpty),
    checkChoice(`${path}.reason`, source.reason, ruleReasons),
    onlySpaces.test(fieldPath) && reject('fieldPath', nonEmpty),
    lineBreak.test(fieldPath) && reject('fieldPath', oneLine),
    fieldPath !== '' &&
      readFieldPath(fieldPath, schema).problem !== undefined &&
      reject('fieldPath', 'must be a valid path'),
  ];
}
