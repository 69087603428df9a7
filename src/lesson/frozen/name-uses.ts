/** Finds and renames a lesson's names in its goals, their texts, and other names. */
import { goalExpressions } from '../goals/expressions.ts';
import type { Expression, Goal, Lesson } from '../lesson.ts';

export type Rename = (name: string) => string;

const literal =
  /\b[rR](?:"""[^]*?"""|'''[^]*?'''|"[^"]*"|'[^']*')|\b[bB](?=["'])|"""[^]*?"""|'''[^]*?'''|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/;
const comment = /\/\/.*/;
const field = /\.\??\s*\w+/;
const indexOfStart = /(\bstart\[\??["'])(\w+)(["']\])/;
/** Matches `name` and `start.name`, but not a function. */
const variable = /(\bstart\s*\.\??\s*)?\b([a-z]\w*)\b(?!\s*\()/;
const token = new RegExp(
  [literal, comment, field, indexOfStart, variable].map(({ source }) => source).join('|'),
  'g',
);

/** Renames variables. A loop's variable is renamed with all its uses, so the meaning stays. */
export const renameInExpression = (expression: Expression, rename: Rename): Expression =>
  expression.replaceAll(token, (whole, ...groups: (string | undefined)[]) => {
    const [open, key, close, start = '', name] = groups;
    if (key !== undefined) return `${open}${rename(key)}${close}`;
    return name === undefined ? whole : start + rename(name);
  });

export function renameInGoal(goal: Goal, rename: Rename): Goal {
  const renamed = { ...goal };
  for (const key of ['cel', 'always', 'never', 'eventually', 'until'] as const) {
    const expression = goal[key];
    if (expression !== undefined) renamed[key] = renameInExpression(expression, rename);
  }
  const { answer } = goal;
  if (answer) renamed.answer = { ...answer, cel: renameInExpression(answer.cel, rename) };
  return renamed;
}

function variablesIn(expression: Expression): string[] {
  const found: string[] = [];
  renameInExpression(expression, (name) => {
    found.push(name);
    return name;
  });
  return found;
}

/**
 * Returns the variables that goals use, directly or through names.
 * @param inTexts the names that their texts have in braces.
 */
export function variablesOf(
  goals: readonly Goal[],
  inTexts: readonly string[],
  names: Lesson['names'],
): ReadonlySet<string> {
  const used = new Set([...goals.flatMap(goalExpressions).flatMap(variablesIn), ...inTexts]);
  const expressions = new Map(Object.entries(names));
  // The loop also visits the items that it adds.
  for (const name of used)
    for (const other of variablesIn(expressions.get(name) ?? '')) used.add(other);
  return used;
}
