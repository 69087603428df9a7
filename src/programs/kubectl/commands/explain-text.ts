/**
 * Formats an OpenAPI schema for `kubectl explain`. The rules are those of kubectl
 * pkg/explain/v2/templates/plaintext.tmpl.
 */
import { compactJson } from '../../../lib/go/json.ts';
import type { Json } from '../../../lib/json.ts';
import { sortByText } from '../describe/metadata.ts';

/** The parts of an OpenAPI schema that `explain` reads. */
export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly allOf?: readonly Schema[];
  readonly enum?: readonly Json[];
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string;
    readonly version: string;
    readonly kind: string;
  }[];
}

type Schemas = Readonly<Record<string, Schema>>;

interface ExplainOptions {
  readonly schemas: Schemas;
  readonly isRecursive: boolean;
  readonly maxDepth: number;
}

/** Returns the text for the field at a path, or undefined if there is no such field. */
export function explainField(
  root: Schema,
  path: readonly string[],
  options: ExplainOptions,
): string | undefined {
  const { schemas } = options;
  const field = findField(schemas, root, path);
  if (field === undefined) return undefined;
  const values = field.enum?.map((value) => `\n    ${value === '' ? '""' : String(value)}`);
  const title = `FIELD: ${path.at(-1)} <${typeName(schemas, field)}>\n`;
  const layers = flatten(schemas, targetOf(schemas, field) ?? field, []);
  const description = layers
    .map(({ schema }) => (schema.description ? `${schema.description}\n` : ''))
    .join('');
  const fields = listFields(layers, 1, options);
  return [
    path.length === 0 ? '' : `${title}${values ? `ENUM:${values.join('')}` : ''}\n\n`,
    `DESCRIPTION:\n${indent(wrap(description || '<empty>', 76), 4)}\n`,
    fields && `FIELDS:\n${fields}`,
  ].join('');
}

const targetOf = (schemas: Schemas, { $ref }: Schema): Schema | undefined =>
  $ref === undefined ? undefined : schemas[$ref.replace('#/components/schemas/', '')];

const mapValuesOf = ({ additionalProperties: values }: Schema): Schema | undefined =>
  typeof values === 'object' ? values : undefined;

/** A schema, with the references that were followed to reach it. */
interface Layer {
  readonly schema: Schema;
  readonly refs: readonly string[];
}

const allParts = (schema: Schema): readonly Schema[] =>
  [...(schema.allOf ?? []), schema.items, mapValuesOf(schema)].filter((part) => part !== undefined);

/** Lists a schema and its parts at any depth, parents first. Stops at a cycle of references. */
function flatten(
  schemas: Schemas,
  start: Schema,
  followed: readonly string[],
  partsOf = allParts,
): readonly Layer[] {
  const { $ref } = start;
  if ($ref !== undefined && followed.includes($ref)) return [];
  const schema = targetOf(schemas, start) ?? start;
  const refs = $ref === undefined ? followed : [...followed, $ref];
  return [
    { schema, refs },
    ...partsOf(schema).flatMap((part) => flatten(schemas, part, refs, partsOf)),
  ];
}

/** Follows a path of field names, through lists, maps and `allOf`. Returns the first match. */
function findField(schemas: Schemas, root: Schema, path: readonly string[]): Schema | undefined {
  let matches = [root];
  for (const name of path) {
    const partsToSearch = (schema: Schema): readonly Schema[] => {
      if (schema.properties?.[name] !== undefined) return [];
      const element = schema.items ?? mapValuesOf(schema);
      return element === undefined ? (schema.allOf ?? []) : [element];
    };
    matches = matches
      .flatMap((match) => flatten(schemas, match, [], partsToSearch))
      .flatMap(({ schema }) => schema.properties?.[name] ?? []);
  }
  return matches[0];
}

function listFields(layers: readonly Layer[], level: number, options: ExplainOptions): string {
  const { schemas, isRecursive, maxDepth } = options;
  if (level > maxDepth) return '';
  const margin = '  '.repeat(level);
  let text = '';
  for (const { schema, refs } of layers) {
    for (const [name, field] of sortByText(
      Object.entries(schema.properties ?? {}),
      ([key]) => key,
    )) {
      const mark = schema.required?.includes(name) ? ' -required-' : '';
      text += `${margin}${name}\t<${typeName(schemas, field)}>${mark}\n`;
      if (field.enum) text += `${margin}enum: ${shownValues(field.enum, 4)}\n`;
      text += isRecursive
        ? listFields(flatten(schemas, field, refs), level + 1, options)
        : formatParagraph(field.description || '<no description>', margin.length + 2);
    }
  }
  return text;
}

const formatParagraph = (text: string, margin: number): string =>
  `${indent(wrap(text, 80 - margin), margin)}\n\n`;

function typeName(schemas: Schemas, schema: Schema): string {
  const { items, allOf, properties, $ref } = schema;
  const wrappers = [
    ['[]', items],
    ['map[string]', mapValuesOf(schema)],
    ['', allOf?.length === 1 && properties === undefined ? allOf[0] : undefined],
  ] as const;
  for (const [prefix, inner] of wrappers) if (inner) return prefix + typeName(schemas, inner);
  const type = ($ref === undefined ? schema : targetOf(schemas, schema))?.type ?? 'object';
  return type === 'object' ? ($ref?.split(/[/.]/).at(-1) ?? 'Object') : type;
}

function shownValues(values: readonly Json[], limit: number): string {
  const shown = values
    .slice(0, limit)
    .map((value) => (value === '' ? '""' : typeof value === 'string' ? value : compactJson(value)));
  return shown.join(', ') + (values.length > limit ? ', ....' : '');
}

const indent = (text: string, by: number): string =>
  ' '.repeat(by) + text.replaceAll('\n', `\n${' '.repeat(by)}`);

/**
 * Breaks lines at spaces so that none is longer than `width`; the spaces of a break are dropped, all
 * others stay. Follows mitchellh/go-wordwrap (WrapString).
 */
function wrap(text: string, width: number): string {
  return text
    .split('\n')
    .map((line) => wrapLine(line, width))
    .join('\n');
}

function wrapLine(line: string, width: number): string {
  let out = '';
  let column = 0;
  for (const [, space = '', word = ''] of line.matchAll(/( *)([^ ]*)/g)) {
    const begin = column + space.length;
    const isTooLong = begin + word.length > width;
    // Do not break before the first word of a line.
    if (isTooLong && word !== '' && begin > 1) {
      out += `\n${word}`;
      column = word.length;
    } else if (!isTooLong || word !== '') {
      out += space + word;
      column = begin + word.length;
    }
  }
  return out;
}
