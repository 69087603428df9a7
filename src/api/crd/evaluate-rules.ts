/**
 * Evaluates a schema's CEL rules on a value. The errors are those of apiextensions-apiserver
 * pkg/apiserver/schema/cel/validation.go.
 */
import { Optional } from '@marcbachmann/cel-js';
import { showValue } from '../../lib/go/text.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { asResource, toCel } from '../cel/index.ts';
import { isDeepEqual } from '../equal.ts';
import { type FieldError, child, invalid } from '../field.ts';
import { type Findings, collectErrors } from '../validation/findings.ts';
import { type CompiledRule, compileRules, hasOwnRules } from './compile-rules.ts';
import { readFieldPath } from './field-path.ts';
import { type JsonSchema, type ValidationRule, cacheBySchema } from './json-schema.ts';
import { type ValueNode, createNodeSelector, pathOf } from './value-tree.ts';

const nodesWithRules = createNodeSelector(hasOwnRules);
const rulesOf = cacheBySchema(compileRules);
const resourceSchemaOf = cacheBySchema(asResource);

/** Whether a schema has a rule at any depth. */
export const hasRules = nodesWithRules.occursIn;

/**
 * Returns the errors of all rules in a value.
 * @param isResource whether the rules at the top can also read apiVersion, kind and the name.
 */
export const ruleErrors = (top: ValueNode, isResource = false): readonly FieldError[] =>
  collectErrors(
    nodesWithRules
      .select(top)
      .map((node) =>
        checkNode(node, isResource && node === top ? resourceSchemaOf(top.schema) : node.schema),
      ),
  );

function checkNode(node: ValueNode, selfSchema: JsonSchema): Findings {
  const { value, old = null } = node;
  if (value === null) return false;
  const isChanged = !isDeepEqual(value, old);
  const applicable = rulesOf(selfSchema).filter(({ isTransition, source }) =>
    isTransition ? old !== null || source.optionalOldSelf === true : isChanged,
  );
  if (applicable.length === 0) return false;
  const self = toCel(selfSchema, value);
  const plain = toCel(selfSchema, old);
  const optional = old === null ? Optional.none() : Optional.of(plain);
  return applicable.map((rule) =>
    evaluate(node, rule, {
      self,
      oldSelf: rule.source.optionalOldSelf === true ? optional : plain,
    }),
  );
}

function evaluate(
  node: ValueNode,
  { source, condition, message }: CompiledRule,
  variables: Readonly<Record<string, unknown>>,
): Findings {
  const result = condition.program?.run(variables);
  if (result?.value === true) return false;
  if (result !== undefined && result.problem === undefined) {
    return violationError(
      node,
      source,
      violationText(source, message?.program?.run(variables).value),
    );
  }
  const detail =
    result === undefined
      ? `rule compile error: ${condition.problem}`
      : `${describeProblem(result.problem)} rule: ${source.message ?? source.rule}`;
  return invalid(pathOf(node) || '<nil>', node.schema.type ?? '', detail);
}

const describeProblem = (problem: string): string =>
  problem === 'no such overload'
    ? `'${problem}': call arguments did not match a supported operator, function or macro signature for`
    : `${problem} evaluating`;

/** Returns the result of `messageExpression` if it is one line of text, or else a fixed text. */
function violationText({ rule, message }: ValidationRule, computed: unknown): string {
  if (typeof computed === 'string' && computed.trim() && !computed.includes('\n')) return computed;
  return message ? message.trim() : `failed rule: ${rule.trim()}`;
}

const messageByReason = {
  FieldValueDuplicate: (_text, shown) => `Duplicate value${shown}`,
  FieldValueForbidden: (text) => `Forbidden: ${text}`,
  FieldValueInvalid: (text, shown) => `Invalid value${shown}: ${text}`,
  FieldValueRequired: (text) => `Required value: ${text}`,
} satisfies Record<string, (text: string, shown: string) => string>;

/** The values that a rule's `reason` may have, sorted. */
export const ruleReasons = Object.keys(messageByReason) as (keyof typeof messageByReason)[];

function violationError(
  node: ValueNode,
  { reason, fieldPath }: ValidationRule,
  text: string,
): FieldError {
  const { schema, value } = node;
  const type = ruleReasons.find((known) => known === reason) ?? 'FieldValueInvalid';
  const target = readFieldPath(fieldPath ?? '', schema);
  const message = messageByReason[type](text, `: "${schema.type ?? ''}"`);
  const withValue = messageByReason[type](
    text,
    typeof value === 'object' ? '' : `: ${showValue(value)}`,
  );
  return {
    type,
    field:
      target.problem === undefined ? child(pathOf(node), target.path) : pathOf(node) || '<nil>',
    message,
    messageIn: (release) => (releaseHas(release, 'ruleErrorsShowValue') ? withValue : message),
  };
}
