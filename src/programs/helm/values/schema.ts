/**
 * Validates values against values.schema.json, with the messages of santhosh-tekuri/jsonschema 6.
 *
 * Simplified (Helm): In `values.schema.json`, `$ref` must point into the same file, and
 * `unevaluatedProperties`, `unevaluatedItems` and `$dynamicRef` fail as not simulated. Of the formats,
 * only `email`, `uri` and `ipv4` are checked.
 */
import { goPattern } from '../../../api/crd/go-pattern.ts';
import { Nesting, StepBudget } from '../../../kernel/limits.ts';
import { parseJsonWithinDepth } from '../../../lib/depth.ts';
import { getKey, isMap } from '../../../lib/go-template/value.ts';
import { goJsonError } from '../../../lib/go/json-syntax.ts';
import { compactJson, keysOf } from '../../../lib/go/json.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';
import { type Chart, ChartError } from '../chart/chart.ts';
import { type Values, valuesToJson } from './values.ts';

/** Throws a ChartError if the values do not fit the schema of the chart or of a subchart. */
export function validateValues(chart: Chart, values: Values): void {
  const report = chartProblems(chart, values);
  if (report !== '')
    throw new ChartError(
      `values don't meet the specifications of the schema(s) in the following chart(s):\n${report}`,
    );
}

function chartProblems({ metadata, schema, subcharts }: Chart, values: Values): string {
  const own = schema && schemaProblems(schema.data, values);
  const below = subcharts.map((sub) => {
    const subValues = getKey(values, sub.metadata.name);
    return isMap(subValues) ? chartProblems(sub, subValues) : '';
  });
  return (own ? `${metadata.name}:\n${own}` : '') + below.join('');
}

/** Returns the problems of the values or of the schema itself, or '' if there are none. */
export function schemaProblems(text: string, values: Values): string {
  try {
    const problems = new Validator(parseJsonWithinDepth(text)).run(valuesToJson(values));
    return problems.map((problem) => formatProblem(problem, '')).join('');
  } catch (error) {
    if (error instanceof ChartError) return error.message;
    if (!(error instanceof SyntaxError)) throw error;
    // Go names the first byte of a byte order mark.
    return text.trim() === ''
      ? 'EOF'
      : goJsonError(text.replace(/^\ufeff/, '\xef')).replace('end of JSON input', 'EOF');
  }
}

interface Problem {
  /** A JSON pointer into the values. */
  readonly at: string;
  readonly message: string;
  readonly causes?: readonly Problem[];
}

const formatProblem = ({ at, message, causes = [] }: Problem, indent: string): string =>
  `${indent}- at ${quote(at)}: ${message}\n${causes.map((cause) => formatProblem(cause, `${indent}  `)).join('')}`;

const quote = (text: string): string =>
  `'${goQuote(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
const display = (value: Json): string =>
  typeof value === 'string' ? quote(value) : String(value ?? '<nil>');
const grouped = (number: number): string =>
  String(number).replace(/(?<!\.\d*)\B(?=(\d{3})+(?!\d))/g, ',');
const pointer = (at: string, key: string | number): string =>
  `${at}/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`;

const typeNames = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object'];

const typeOf = (value: Json): string =>
  value === null ? 'null' : isList(value) ? 'array' : typeof value;

const listOf = (value: Json | undefined): readonly Json[] => (isList(value) ? value : []);
const entriesOf = (value: Json | undefined) =>
  isObject(value) ? (Object.entries(value) as [string, Json][]) : [];
const ownKey = (map: Json | undefined, key: string): Json | undefined =>
  typeof map === 'object' && map !== null && Object.hasOwn(map, key)
    ? (map as JsonObject)[key]
    : undefined;

function invalidSchema(keyword: string, problem: string): ChartError {
  return new ChartError(
    `"file:///values.schema.json#" is not valid against metaschema: ${keyword}: ${problem}`,
  );
}

function compile(source: string): RegExp {
  const pattern = goPattern(source);
  if (pattern === undefined) throw invalidSchema('pattern', `${quote(source)} is not valid regex`);
  return pattern;
}

/** Checks `type`, `const` and `enum`. After a problem with these, the other keywords are skipped. */
function basicProblem(schema: JsonObject, value: Json): string | undefined {
  const { type } = schema;
  if (type !== undefined) {
    const wanted = isList(type) ? type : [type];
    if (!wanted.every((name) => typeNames.includes(name as string)))
      throw invalidSchema(
        'type',
        `value must be one of ${typeNames.toSorted().map(quote).join(', ')}`,
      );
    if (!wanted.includes(typeOf(value)) && !(wanted.includes('integer') && Number.isInteger(value)))
      return `got ${typeOf(value)}, want ${typeNames.filter((name) => wanted.includes(name)).join(' or ')}`;
  }
  const allowed = schema['const'] === undefined ? schema['enum'] : [schema['const']];
  if (!isList(allowed) || allowed.some((each) => compactJson(each) === compactJson(value)))
    return undefined;
  if (allowed.some((each) => typeof each === 'object' && each !== null))
    return `'${schema['const'] === undefined ? 'enum' : 'const'}' failed`;
  return `value must be ${allowed.length === 1 ? '' : 'one of '}${allowed.map(display).join(', ')}`;
}

function formatProblemOf(format: Json | undefined, text: string): string | undefined {
  if (format === 'email') return text.includes('@') ? undefined : 'missing @';
  if (format === 'uri') return /^[a-z][a-z\d+.-]*:/i.test(text) ? undefined : 'relative url';
  return format !== 'ipv4' || /^\d{1,3}(\.\d{1,3}){3}$/.test(text)
    ? undefined
    : 'expected four decimals';
}

/** Checks the keywords that compare a number or a size with a bound. */
function boundProblems(schema: JsonObject, value: Json): string[] {
  const check = (keyword: string, actual: number, holds: (bound: number) => boolean) => {
    const bound = schema[keyword];
    return typeof bound !== 'number' || holds(bound)
      ? []
      : [`${keyword}: got ${grouped(actual)}, want ${grouped(bound)}`];
  };
  const checkSize = (noun: string, size: number) => [
    ...check(`min${noun}`, size, (bound) => size >= bound),
    ...check(`max${noun}`, size, (bound) => size <= bound),
  ];
  if (typeof value === 'string') return checkSize('Length', [...value].length);
  if (isList(value)) return checkSize('Items', value.length);
  if (isObject(value)) return checkSize('Properties', keysOf(value).length);
  if (typeof value !== 'number') return [];
  return [
    ...check('minimum', value, (bound) => value >= bound),
    ...check('maximum', value, (bound) => value <= bound),
    ...check('exclusiveMinimum', value, (bound) => value > bound),
    ...check('exclusiveMaximum', value, (bound) => value < bound),
    ...check('multipleOf', value, (bound) =>
      Number.isInteger(Number((value / bound).toPrecision(15))),
    ),
  ];
}

class Validator {
  private readonly root: Json;
  /** Up to draft 7, `$ref` hides the keywords beside it, and `format` is checked. */
  private readonly isOldDraft: boolean;
  private readonly nesting = new Nesting();
  private readonly budget = new StepBudget(1_000_000, "steps in a chart's schema");

  constructor(root: Json) {
    this.root = root;
    this.isOldDraft = /draft-0\d/.test(String(ownKey(root, '$schema')));
  }

  run(values: Json): Problem[] {
    const found = this.problems(this.root, values, '');
    const [first] = found;
    return found.length === 1 && first?.message === 'validation failed'
      ? [...(first.causes ?? [])]
      : found;
  }

  /** Returns no problem or one, which may group several. */
  private check(schema: Json | undefined, value: Json, at: string): Problem[] {
    const causes = this.nesting.within(() => this.problems(schema ?? true, value, at));
    return causes.length > 1 ? [{ at, message: 'validation failed', causes }] : causes;
  }

  private problems(schema: Json, value: Json, at: string): Problem[] {
    this.budget.spend();
    if (typeof schema === 'boolean') return schema ? [] : [{ at, message: 'false schema' }];
    if (!isObject(schema))
      throw invalidSchema('schema', `got ${typeOf(schema)}, want boolean or object`);
    const refused = ['unevaluatedProperties', 'unevaluatedItems', '$dynamicRef'].find(
      (key) => key in schema,
    );
    if (refused !== undefined) throw notSimulated(`the keyword ${refused}`);
    const reference = schema['$ref'];
    const referred =
      typeof reference === 'string' ? this.check(this.resolve(reference), value, at) : [];
    if (reference !== undefined && this.isOldDraft) return referred;
    const basic = basicProblem(schema, value);
    if (basic !== undefined) return [{ at, message: basic }];
    const messages = [
      ...boundProblems(schema, value),
      ...(typeof value === 'string' ? this.stringProblems(schema, value) : []),
    ];
    return [
      ...referred,
      ...messages.map((message) => ({ at, message })),
      ...(isObject(value) ? this.objectProblems(schema, value, at) : []),
      ...(isList(value) ? this.listProblems(schema, value, at) : []),
      ...this.combinedProblems(schema, value, at),
    ];
  }

  private resolve(reference: string): Json {
    if (reference.startsWith('urn:')) return true;
    if (!/^#(\/|$)/.test(reference)) throw notSimulated(`the reference ${reference}`);
    const keys = reference
      .split('/')
      .slice(1)
      .map((key) => key.replaceAll('%24', '$').replaceAll('~1', '/').replaceAll('~0', '~'));
    const target = keys.reduce<Json | undefined>(ownKey, this.root);
    if (target === undefined)
      throw new ChartError(`json-pointer in "file:///values.schema.json${reference}" not found`);
    return target;
  }

  private stringProblems({ pattern, format }: JsonObject, text: string): string[] {
    const problem = this.isOldDraft ? formatProblemOf(format, text) : undefined;
    if (problem !== undefined) return [`${quote(text)} is not valid ${String(format)}: ${problem}`];
    return typeof pattern !== 'string' || compile(pattern).test(text)
      ? []
      : [`${quote(text)} does not match pattern ${quote(pattern)}`];
  }

  private objectProblems(schema: JsonObject, value: JsonObject, at: string): Problem[] {
    const {
      required = [],
      properties,
      patternProperties,
      additionalProperties,
      propertyNames,
    } = schema;
    if (!isList(required)) throw invalidSchema('required', `got ${typeOf(required)}, want array`);
    const missingOf = (names: readonly Json[]) =>
      names
        .map(String)
        .filter((name) => !Object.hasOwn(value, name))
        .map(quote);
    const found: Problem[] = [];
    const missing = missingOf(required);
    if (missing.length > 0)
      found.push({
        at,
        message: `missing ${missing.length === 1 ? 'property' : 'properties'} ${missing.join(', ')}`,
      });
    for (const [key, needs] of ['dependencies', 'dependentRequired', 'dependentSchemas'].flatMap(
      (name) => entriesOf(schema[name]),
    )) {
      if (!Object.hasOwn(value, key)) continue;
      if (!isList(needs)) found.push(...this.check(needs, value, at));
      else if (missingOf(needs).length > 0)
        found.push({
          at,
          message: `properties ${missingOf(needs).join(', ')} required, if ${quote(key)} exists`,
        });
    }
    const unknown: string[] = [];
    for (const [key, item] of entriesOf(value)) {
      const matching = entriesOf(patternProperties).filter(([source]) => compile(source).test(key));
      const schemas = [ownKey(properties, key), ...matching.map(([, each]) => each)].filter(
        (each) => each !== undefined,
      );
      if (schemas.length === 0 && additionalProperties === false) unknown.push(quote(key));
      else
        for (const each of schemas.length === 0 ? [additionalProperties] : schemas)
          found.push(...this.check(each, item, pointer(at, key)));
      const causes = this.check(propertyNames, key, '');
      if (causes.length > 0)
        found.push({ at: '', message: `invalid propertyName ${quote(key)}`, causes });
    }
    if (unknown.length > 0)
      found.push({ at, message: `additional properties ${unknown.join(', ')} not allowed` });
    return found;
  }

  private listProblems(schema: JsonObject, list: readonly Json[], at: string): Problem[] {
    const { items, prefixItems, additionalItems, contains, uniqueItems } = schema;
    const [first, rest] = isList(items) ? [items, additionalItems] : [listOf(prefixItems), items];
    const found: Problem[] = [];
    const seen = new Map<string, number>();
    for (const [i, text] of (uniqueItems === true ? list.map(compactJson) : []).entries()) {
      if (seen.has(text) && found.length === 0)
        found.push({ at, message: `items at ${seen.get(text)} and ${i} are equal` });
      seen.set(text, i);
    }
    const failures = list.flatMap((item, i) => this.check(contains, item, pointer(at, i)));
    if (contains !== undefined && failures.length === list.length)
      found.push({ at, message: 'no items match contains schema', causes: failures });
    return [
      ...found,
      ...list.flatMap((item, i) => this.check(first[i] ?? rest, item, pointer(at, i))),
    ];
  }

  private combinedProblems(schema: JsonObject, value: Json, at: string): Problem[] {
    const check = (each: Json | undefined) => this.check(each, value, at);
    const [all = [], any = [], one = []] = ['allOf', 'anyOf', 'oneOf'].map((name) =>
      listOf(schema[name]).map(check),
    );
    const found: Problem[] = [];
    const add = (message: string, results: readonly Problem[][] = []) =>
      found.push({ at, message, causes: results.flat() });
    if (schema['not'] !== undefined && check(schema['not']).length === 0) add("'not' failed");
    if (all.flat().length > 0) add("'allOf' failed", all);
    if (any.length > 0 && any.flat().length === any.length) add("'anyOf' failed", any);
    const matched = one.flatMap((result, i) => (result.length === 0 ? [i] : []));
    if (one.length > 0 && matched.length === 0) add("'oneOf' failed, none matched", one);
    if (matched.length > 1) add(`'oneOf' failed, subschemas ${matched[0]}, ${matched[1]} matched`);
    if (schema['if'] === undefined) return found;
    return [...found, ...check(schema[check(schema['if']).length === 0 ? 'then' : 'else'])];
  }
}

const notSimulated = (what: string): ChartError =>
  new ChartError(`${what} is not simulated in Kubarium. Use --skip-schema-validation`);
