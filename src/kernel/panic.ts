import { AssertionError } from './assert.ts';

/**
 * Whether an error ends only the current program or request, like a Go panic. That covers runtime
 * errors on unexpected input, and a program's own uncaught error classes. A failed assertion or a
 * plain `Error` is not a panic: it stops the whole world.
 */
export const isPanic = (problem: unknown): problem is Error =>
  problem instanceof Error && problem.constructor !== Error && !(problem instanceof AssertionError);
