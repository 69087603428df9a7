/**
 * `has()` on any expression. The library's macro takes only a chain of names, but cel-go also accepts
 * `has(self.items[0].name)`. Such calls are renamed to a macro of our own.
 */
import type { ASTNode, Environment } from '@marcbachmann/cel-js';

/** As long as `has`, so that positions in error messages stay right. */
const macroName = '_hs';

interface PresenceMacro {
  readonly operand: ASTNode;
  readonly field: string;
}

interface Checker {
  check(node: ASTNode, context: unknown): unknown;
  getType(name: string): unknown;
}

interface Evaluator {
  run(node: ASTNode, context: unknown): unknown;
}

export function registerPresence(environment: Environment): void {
  const expand = ({ args: [selection] }: { readonly args: readonly ASTNode[] }) => {
    const [operand, field] = selection?.args as [ASTNode, string];
    return {
      operand,
      field,
      typeCheck(checker: Checker, macro: PresenceMacro, context: unknown) {
        checker.check(macro.operand, context);
        return checker.getType('bool');
      },
      evaluate(evaluator: Evaluator, macro: PresenceMacro, context: unknown) {
        const value = evaluator.run(macro.operand, context);
        if (value instanceof Map) return value.has(macro.field);
        return typeof value === 'object' && value !== null && Object.hasOwn(value, macro.field);
      },
    };
  };
  environment.registerFunction(`${macroName}(ast): bool`, expand);
}

/** Returns the expression, with each `has` that the library would refuse renamed. */
export function renamePresenceTests(expression: string, node: unknown): string {
  if (Array.isArray(node)) return node.reduce<string>(renamePresenceTests, expression);
  if (typeof node !== 'object' || node === null || !('op' in node)) return expression;
  const call = node as ASTNode;
  const inner = renamePresenceTests(expression, call.args);
  if (call.op !== 'call' || call.args[0] !== 'has') return inner;
  const [selection] = call.args[1];
  if (selection?.op !== '.' || isChainOfNames(selection)) return inner;
  const at = inner.indexOf('has', call.start);
  return inner.slice(0, at) + macroName + inner.slice(at + macroName.length);
}

const isChainOfNames = (node: ASTNode): boolean =>
  node.op === '.' || node.op === '.?' ? isChainOfNames(node.args[0]) : node.op === 'id';
