/** Validates the literal arguments of the functions that have a notation of their own. */
import type { ASTNode } from '@marcbachmann/cel-js';
import { ParseError } from '../../lib/parse-error.ts';
import type { LessonFunction } from '../goals/functions/lesson-function.ts';

/** Returns an error message for each malformed string. */
export function argumentProblems(
  { name, parsers = [] }: LessonFunction,
  args: readonly ASTNode[],
): string[] {
  return parsers.flatMap((parse, i) =>
    literalsIn(args[i]).flatMap((text) => {
      try {
        parse(text);
        return [];
      } catch (error) {
        if (error instanceof ParseError) return `${name} cannot read "${text}": ${error.message}`;
        throw error;
      }
    }),
  );
}

function literalsIn(node: ASTNode | undefined): string[] {
  if (node?.op === 'list') return node.args.flatMap(literalsIn);
  return node?.op === 'value' && typeof node.args === 'string' ? [node.args] : [];
}
