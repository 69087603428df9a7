/** The functions that lesson expressions can use in addition to those of Kubernetes' CEL. */
import type { Environment } from '@marcbachmann/cel-js';
import type { FunctionContext, LessonFunction } from './lesson-function.ts';
import { permissionFunctions } from './permissions.ts';
import { textFunctions } from './text.ts';

const lessonFunctions: readonly LessonFunction[] = [...permissionFunctions, ...textFunctions];

/** @param contextOf returns the context of the expression being evaluated. */
export function addLessonFunctions(
  environment: Environment,
  contextOf?: () => FunctionContext,
): void {
  for (const { name, signatures, call } of lessonFunctions) {
    for (const signature of signatures) {
      environment.registerFunction(name + signature, (...args: unknown[]) =>
        call(contextOf?.() as FunctionContext, ...(args as never[])),
      );
    }
  }
}

/** Returns the kinds that the functions in an expression read. */
export const kindsOfCallsIn = (expression: string): string[] =>
  [...expression.matchAll(/(\w+)\(/g)].flatMap(
    ([, called]) => lessonFunctions.find(({ name }) => name === called)?.kinds ?? [],
  );
