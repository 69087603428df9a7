import { LimitError } from './limits.ts';
import { AssertionError } from './assert.ts';

/**
 * Whether an error ends only the current program or request, like a Go panic. That covers runtime
 * errors on unexpected input, and a program's own uncaught error classes. A failed assertion or a
 * plain `Error` is not a panic: it stops the whole world.
 */
export const isPanic = (problem: unknown): problem is Error =>
  problem instanceof Error && problem.constructor !== Error && !(problem instanceof AssertionError);

/** Whether the engine ran out of stack or could not allocate. Firefox throws an InternalError. */
export const isOverflow = (problem: unknown): boolean =>
  problem instanceof RangeError || (problem instanceof Error && problem.name === 'InternalError');

/** Returns the text for a panic. It never has an engine's own message, because those differ. */
export function describePanic(problem: Error): string {
  if (problem instanceof LimitError) return problem.message;
  const cause = isOverflow(problem) ? 'a value is too large or nested too deeply' : problem.name;
  return `Kubarium cannot simulate this (${cause})`;
}
