/**
 * Compiles the CEL rules in `x-kubernetes-validations`. The variables and messages are those of
 * apiextensions-apiserver pkg/apiserver/schema/cel/compilation.go.
 */
import { type CelCompileResult, CelScope, declareSchema } from '../cel/index.ts';
import type { JsonSchema, ValidationRule } from './json-schema.ts';

export interface CompiledRule {
  readonly source: ValidationRule;
  readonly condition: CelCompileResult;
  readonly message: CelCompileResult | undefined;
  /** Whether the condition uses `oldSelf`. */
  readonly isTransition: boolean;
}

/** The result type of each of a rule's expressions, and the texts for its problems. */
const expressions = {
  rule: {
    type: 'bool',
    failed: 'compilation failed',
    mistyped: 'cel expression must evaluate to a bool',
  },
  messageExpression: {
    type: 'string',
    failed: 'messageExpression compilation failed',
    mistyped: 'messageExpression must evaluate to a string',
  },
};

export const hasOwnRules = (schema: JsonSchema): boolean =>
  !!schema['x-kubernetes-validations']?.length;

/** Compiles a schema's own rules. They share their scopes, which are expensive to create. */
export function compileRules(schema: JsonSchema): readonly CompiledRule[] {
  const scopes: { plain?: CelScope; optional?: CelScope } = {};
  return (schema['x-kubernetes-validations'] ?? []).map((source) => {
    const variant = source.optionalOldSelf === true ? 'optional' : 'plain';
    const scope = (scopes[variant] ??= new CelScope((environment) => {
      const self = declareSchema(environment, 'selfType', schema);
      return { self, oldSelf: variant === 'optional' ? `optional<${self}>` : self };
    }));
    const condition = compileField(scope, source, 'rule');
    const hasMessage = condition.program && source.messageExpression !== undefined;
    const message = hasMessage ? compileField(scope, source, 'messageExpression') : undefined;
    return { source, condition, message, isTransition: !!condition.program?.uses('oldSelf') };
  });
}

function compileField(
  scope: CelScope,
  source: ValidationRule,
  field: keyof typeof expressions,
): CelCompileResult {
  const { type, failed, mistyped } = expressions[field];
  const { program, problem } = scope.compile(source[field] ?? '');
  if (program === undefined) return { problem: `${failed}: ${problem}` };
  return [type, 'dyn'].includes(program.type) ? { program } : { problem: mistyped };
}
