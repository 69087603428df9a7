/**
 * Validates values against values.schema.json, with the messages of santhosh-tekuri/jsonschema 6.
 *
 * Simplified (Helm): In `values.schema.json`, `$ref` must point into the same file, and
 * `unevaluatedProperties`, `unevaluatedItems` and `$dynamicRef` fail as not simulated. Of the formats,
 * only `email`, `uri` and `ipv4` are checked.
 */
import { Nesting, StepBudget } from '../../../kernel/limits.ts';
import { parseJsonWithinDepth } from '../../../lib/depth.ts';
import { getKey, isMap } from '../../../lib/go-template/value.ts';
import { goJsonError } from '../../../lib/go/json-syntax.ts';
import { type Json, isObject } from '../../../lib/json.ts';
import { type Chart, ChartError } from '../chart/chart.ts';
import {
  type Problem,
  invalidSchema,
  keywordProblems,
  mismatchOf,
  ownKey,
  quote,
  typeOf,
} from './schema-keywords.ts';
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
    const problems = findProblems(parseJsonWithinDepth(text), valuesToJson(values));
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

const formatProblem = ({ at, message, causes = [] }: Problem, indent: string): string =>
  `${indent}- at ${quote(at)}: ${message}\n${causes.map((cause) => formatProblem(cause, `${indent}  `)).join('')}`;

const groupMessage = 'validation failed';
const unsupportedKeywords = ['unevaluatedProperties', 'unevaluatedItems', '$dynamicRef'];

function findProblems(root: Json, values: Json): readonly Problem[] {
  const isOldDraft = /draft-0\d/.test(String(ownKey(root, '$schema')));
  const nesting = new Nesting();
  const budget = new StepBudget(1_000_000, "steps in a chart's schema");

  function evaluate(schema: Json, value: Json, at: string): readonly Problem[] {
    if (typeof schema === 'boolean') return schema ? [] : [{ at, message: 'false schema' }];
    if (!isObject(schema))
      throw invalidSchema('schema', `got ${typeOf(schema)}, want boolean or object`);
    const unsupported = unsupportedKeywords.find((keyword) => keyword in schema);
    if (unsupported !== undefined) throw notSimulated(`the keyword ${unsupported}`);
    const { $ref } = schema;
    const referred = typeof $ref === 'string' ? apply(targetOf($ref, root), value, at) : [];
    if (isOldDraft && $ref !== undefined) return referred;
    const subject = { schema, value, at, isOldDraft, apply };
    const message = mismatchOf(subject);
    return message === undefined ? [...referred, ...keywordProblems(subject)] : [{ at, message }];
  }

  function apply(schema: Json | undefined, value: Json, at: string): readonly Problem[] {
    budget.spend();
    if (schema === undefined) return [];
    const causes = nesting.within(() => evaluate(schema ?? true, value, at));
    return causes.length > 1 ? [{ at, message: groupMessage, causes }] : causes;
  }

  const problems = evaluate(root, values, '');
  const only = problems.length === 1 ? problems[0] : undefined;
  return only?.message === groupMessage ? (only.causes ?? []) : problems;
}

function targetOf(reference: string, root: Json): Json {
  if (reference.startsWith('urn:')) return true;
  const [start, ...segments] = reference.split('/');
  if (start !== '#') throw notSimulated(`the reference ${reference}`);
  const target = segments
    .map((segment) => segment.replaceAll('%24', '$').replaceAll('~1', '/').replaceAll('~0', '~'))
    .reduce<Json | undefined>(ownKey, root);
  if (target !== undefined) return target;
  throw new ChartError(`json-pointer in "file:///values.schema.json${reference}" not found`);
}

const notSimulated = (what: string): ChartError =>
  new ChartError(`${what} is not simulated in Kubarium. Use --skip-schema-validation`);
