/** Runs kubectl's JSONPath templates on data. */
import { type Json } from '../../../lib/json.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { prettyJson } from './json.ts';
import { compactJson } from '../../../lib/go/json.ts';
import { JsonPathError } from './json-path-parse.ts';
import { goPlain, goSyntax } from '../../../lib/go/text.ts';
import { type StepBudget, checkNesting } from '../../../kernel/limits.ts';
import { type Block, compileBlocks } from './json-path-compile.ts';
import { newBudget } from './json-path-steps.ts';

/** Evaluates a template. Returns one list of values for each piece of output. */
export type PathFinder = (data: Json) => readonly (readonly Json[])[];

/** Compiles a template. Throws a JsonPathError. */
export function compileJsonPath(template: string, allowMissingKeys: boolean): PathFinder {
  const blocks = compileBlocks(template, allowMissingKeys);
  return (data) => {
    const run: Run = { budget: newBudget(), results: [] };
    runBlocks(run, blocks, data, 0);
    return run.results;
  };
}

interface Run {
  readonly budget: StepBudget;
  readonly results: (readonly Json[])[];
}

function runBlocks(run: Run, blocks: readonly Block[], data: Json, depth: number): void {
  const input = [data];
  for (const { find, body } of blocks) {
    const values = find(input, run.budget);
    if (body === undefined) run.results.push(values);
    else for (const value of values) runBlocks(run, body, value, checkNesting(depth + 1));
  }
}

/** `-o jsonpath=…`. */
export const jsonPath = (template: string, allowMissingKeys: boolean): ((data: Json) => string) =>
  jsonPathPrinter(template, allowMissingKeys, (results) =>
    results.map((values) => values.map(printed).join(' ')).join(''),
  );

/** `-o jsonpath-as-json=…`. */
export const jsonPathAsJson = (
  template: string,
  allowMissingKeys: boolean,
): ((data: Json) => string) =>
  jsonPathPrinter(template, allowMissingKeys, (results) =>
    results.map((values) => `${prettyJson(values)}\n`).join(''),
  );

function jsonPathPrinter(
  template: string,
  allowMissingKeys: boolean,
  print: (results: readonly (readonly Json[])[]) => string,
): (data: Json) => string {
  let find: PathFinder;
  try {
    find = compileJsonPath(template, allowMissingKeys);
  } catch (error) {
    if (!(error instanceof JsonPathError)) throw error;
    throw cmdError(`error parsing jsonpath ${template}, ${error.message}`);
  }
  return (data) => {
    try {
      return print(find(data));
    } catch (error) {
      if (!(error instanceof JsonPathError)) throw error;
      throw new CommandError(
        `error: error executing jsonpath ${JSON.stringify(template)}: ` +
          `Error executing template: ${error.message}. Printing more information for debugging the ` +
          `template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n` +
          `\t\t${goSyntax(data)}\n\n\n`,
      );
    }
  };
}

/** Formats objects and arrays as JSON, and other values as Go prints them. */
const printed = (value: Json): string =>
  value !== null && typeof value === 'object'
    ? compactJson(value)
    : value === null
      ? 'null'
      : goPlain(value);

/** Turns `metadata.name`, `.metadata.name` or `{.metadata.name}` into a template. */
export function relaxedJsonPath(path: string): string {
  if (path === '') return path;
  const parts = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(path);
  if (parts === null) {
    throw cmdError(
      "unexpected path string, expected a 'name1.name2' or '.name1.name2' or " +
        "'{name1.name2}' or '{.name1.name2}'",
    );
  }
  return `{.${parts[1] ?? parts[2] ?? ''}}`;
}
