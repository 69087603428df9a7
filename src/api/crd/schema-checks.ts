/**
 * Validates the schema of a CustomResourceDefinition. The rules are those of apiextensions-apiserver
 * pkg/apis/apiextensions/validation/validation.go and pkg/apiserver/schema/defaulting/validation.go.
 */
import { asResource } from '../cel/index.ts';
import { isDeepEqual } from '../equal.ts';
import { type FieldError, forbidden, invalid } from '../field.ts';
import { type Findings, collectErrors } from '../validation/findings.ts';
import { compileRules, hasOwnRules } from './compile-rules.ts';
import { embeddedResourceErrors } from './embedded-resources.ts';
import { ruleErrors } from './evaluate-rules.ts';
import { shownRule } from './go-structs.ts';
import type { JsonSchema } from './json-schema.ts';
import { topNode } from './value-tree.ts';
import { pruneValue } from './prune.ts';
import { ruleCostProblem } from './rule-cost.ts';
import { keywordErrors } from './schema-keywords.ts';
import { structureErrors } from './schema-structure.ts';
import {
  type SchemaNode,
  buildSchemaTree,
  isRootResourceField,
  lineageOf,
  pathBelow,
} from './schema-tree.ts';
import { validateValue } from './validate-value.ts';

export function definitionSchemaErrors(schema: JsonSchema, path: string): readonly FieldError[] {
  const root = buildSchemaTree(schema, path);
  const keywords = keywordErrors(root);
  const blocking =
    ifAny(structureErrors(root)) ?? ifAny(collectErrors(fieldsBelow(root).map(checkDefault)));
  if (blocking) return [...blocking, ...keywords];
  // Compiling the rules of a node with a keyword error would only repeat that error.
  const sound = nodesWithRules(root).filter(
    (node) => keywords.length === 0 || keywordErrors(node).length === 0,
  );
  return collectErrors([keywords, sound.map(checkExpressions)]);
}

const ifAny = (errors: readonly FieldError[]): readonly FieldError[] | undefined =>
  errors.length > 0 ? errors : undefined;

/** Lists the nodes whose defaults are checked, parents first. */
function fieldsBelow({ children }: SchemaNode, found: SchemaNode[] = []): readonly SchemaNode[] {
  for (const step of ['items', 'properties']) {
    for (const node of children) {
      if (node.step !== step || isRootResourceField(node)) continue;
      found.push(node);
      fieldsBelow(node, found);
    }
  }
  return found;
}

function checkDefault({ schema, path }: SchemaNode): Findings {
  const value = schema.default;
  if (value === undefined) return false;
  const field = `${path}.default`;
  const top = topNode(schema, value, undefined, field);
  return [
    !isDeepEqual(pruneValue(schema, value), value) &&
      invalid(field, value, 'must not have unknown fields'),
    ifAny(embeddedResourceErrors(top)) ??
      ifAny(validateValue(schema, value, undefined, field)) ??
      ruleErrors(top),
  ];
}

/** Lists the nodes that have CEL rules, children first. A structural schema has none in branches. */
function nodesWithRules(node: SchemaNode, found: SchemaNode[] = []): readonly SchemaNode[] {
  for (const next of node.children) nodesWithRules(next, found);
  if (hasOwnRules(node.schema)) found.push(node);
  return found;
}

function checkExpressions(node: SchemaNode): Findings {
  const lineage = lineageOf(node);
  const occurrences = lineage.reduce((product, one) => product * maxCountInParent(one), 1);
  const uncorrelatable = lineage.find(losesOldValue)?.parent;
  const rules = compileRules(node.parent ? node.schema : asResource(node.schema));
  return rules.map(({ source, condition, message, isTransition }, index) => {
    const path = pathBelow(node, 'x-kubernetes-validations', index);
    if (!condition.program) return invalid(`${path}.rule`, shownRule(source), condition.problem);
    const costProblem = ruleCostProblem(condition.program.ast, node.schema, occurrences);
    return [
      costProblem !== undefined && forbidden(`${path}.rule`, costProblem),
      message?.problem !== undefined &&
        invalid(`${path}.messageExpression`, shownRule(source), message.problem),
      isTransition &&
        uncorrelatable &&
        invalid(
          `${path}.rule`,
          source.rule,
          `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatable.path}`,
        ),
      !isTransition &&
        source.optionalOldSelf !== undefined &&
        invalid(
          `${path}.optionalOldSelf`,
          source.optionalOldSelf,
          'may not be set if oldSelf is not used in rule',
        ),
    ];
  });
}

function maxCountInParent({ step, parent }: SchemaNode): number {
  if (step === 'items') return parent?.schema.maxItems ?? Infinity;
  return step === 'additionalProperties' ? (parent?.schema.maxProperties ?? Infinity) : 1;
}

/** Whether a node's old value cannot be identified within the old value of its parent. */
const losesOldValue = ({ step, parent }: SchemaNode): boolean =>
  (step === 'items' && parent?.schema['x-kubernetes-list-type'] !== 'map') ||
  (step === 'properties' && parent?.schema['x-kubernetes-map-type'] === 'atomic');
