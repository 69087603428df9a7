/** Runs kubectl's JSONPath templates on data. Follows client-go util/jsonpath/jsonpath.go. */
import { checkNesting, StepBudget } from '../../../kernel/limits.ts';
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { pushAll } from '../../../kernel/lists.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { prettyJson } from './json.ts';
import { compactJson, keysOf } from '../../../lib/go/json.ts';
import { type Bounds, type PathNode, JsonPathError, parseJsonPath } from './json-path-parse.ts';
import { goPlain, goSyntax } from '../../../lib/go/text.ts';

/** Evaluates a template. Returns one list of values for each piece of output. */
export type PathFinder = (data: Json) => readonly (readonly Json[])[];

/** Compiles a template. Throws a JsonPathError. */
export function compileJsonPath(template: string, allowMissingKeys: boolean): PathFinder {
  const nodes = parseJsonPath(template);
  return (data) => new PathWalker(allowMissingKeys).template(nodes, data);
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

const isIdentifier = (node: PathNode | undefined, name: string): boolean =>
  node?.type === 'list' && node.nodes.some((n) => n.type === 'identifier' && n.name === name);

const maxSteps = 5_000_000;

class PathWalker {
  private readonly budget = new StepBudget(maxSteps);
  private readonly allowMissingKeys: boolean;

  constructor(allowMissingKeys: boolean) {
    this.allowMissingKeys = allowMissingKeys;
  }

  template(nodes: readonly PathNode[], data: Json, depth = 0): readonly (readonly Json[])[] {
    checkNesting(depth);
    const found: (readonly Json[])[] = [];
    for (let i = 0; i < nodes.length; i += 1) {
      const node = nodes[i] as PathNode;
      if (isIdentifier(node, 'end') && depth === 0)
        throw new JsonPathError('not in range, nothing to end');
      const results = this.walk([data], node);
      if (!isIdentifier(node, 'range')) {
        found.push(results);
        continue;
      }
      const end = endOf(nodes, i);
      const body = nodes.slice(i + 1, end);
      for (const value of results) pushAll(found, this.template(body, value, depth + 1));
      i = end;
    }
    return found;
  }

  private walk(input: readonly Json[], node: PathNode): readonly Json[] {
    this.budget.spend(1 + input.length);
    switch (node.type) {
      case 'text':
        return [node.text];
      case 'value':
        return input.map(() => node.value);
      case 'list':
        return node.nodes.reduce((values, next) => this.walk(values, next), input);
      case 'union':
        return node.nodes.flatMap((next) => this.walk(input, next));
      case 'field':
        return this.field(input, node.name);
      case 'wildcard':
        return input.flatMap(childrenOf);
      case 'recursive':
        return recurse(input, this.budget);
      case 'array':
        return input.flatMap((value) => sliced(value, node.bounds));
      case 'filter':
        return this.filtered(input, node);
      case 'identifier':
        if (node.name === 'range') return input;
        if (node.name === 'end') return [];
        throw new JsonPathError(`unrecognized identifier ${node.name}`);
    }
  }

  private field(input: readonly Json[], name: string): readonly Json[] {
    if (input.length === 0) return [];
    const found = input.flatMap((value) => {
      if (value === null || typeof value !== 'object' || isList(value)) return [];
      const child = value[name];
      return child === undefined ? [] : [child];
    });
    if (found.length === 0 && !this.allowMissingKeys)
      throw new JsonPathError(`${name} is not found`);
    return found;
  }

  private filtered(input: readonly Json[], node: PathNode & { type: 'filter' }): readonly Json[] {
    return input.flatMap((list) => {
      if (!isList(list)) {
        throw new JsonPathError(`${goPlain(list)} is not array or slice and cannot be filtered`);
      }
      return list.filter((item) => this.passes(item, node));
    });
  }

  private passes(item: Json, { left, right, operator }: PathNode & { type: 'filter' }): boolean {
    if (operator === 'exists') return this.lenient(item, left).length > 0;
    const lefts = this.walk([item], left);
    if (lefts.length === 0) return false;
    const rights = this.walk([item], right);
    if (rights.length === 0) return false;
    if (lefts.length > 1 || rights.length > 1) {
      throw new JsonPathError('can only compare one element at a time');
    }
    return compares(lefts[0] ?? null, rights[0] ?? null, operator);
  }

  private lenient(item: Json, node: PathNode): readonly Json[] {
    return new PathWalker(true).walk([item], node);
  }
}

function endOf(nodes: readonly PathNode[], from: number): number {
  let depth = 0;
  for (let i = from; i < nodes.length; i += 1) {
    if (isIdentifier(nodes[i], 'range')) depth += 1;
    if (isIdentifier(nodes[i], 'end')) depth -= 1;
    if (depth === 0) return i;
  }
  return nodes.length;
}

/** Returns a value's children. Go iterates over maps in random order; here keys are sorted. */
function childrenOf(value: Json): readonly Json[] {
  if (typeof value === 'string') return [...value];
  if (value === null || typeof value !== 'object') return [];
  return isList(value) ? value : keysOf(value).map((key) => (value as JsonObject)[key] ?? null);
}

function recurse(input: readonly Json[], budget: StepBudget): readonly Json[] {
  budget.spend(input.length);
  return input.flatMap((value) => {
    const children = typeof value === 'string' ? [] : childrenOf(value);
    return children.length === 0 ? [] : [value, ...recurse(children, budget)];
  });
}

function sliced(value: Json, bounds: Bounds): readonly Json[] {
  if (value === null) return [];
  if (!isList(value)) throw new JsonPathError(`${goTypeName(value)} is not array or slice`);
  const { length } = value;
  let from = bounds.from ?? 0;
  if (from < 0) from += length;
  let to = bounds.to ?? length;
  if (to < 0 || (to === 0 && bounds.isSingle)) to += length;
  if (from === to) return [];
  if (from >= length || from < 0) {
    throw new JsonPathError(`array index out of bounds: index ${from}, length ${length}`);
  }
  if (to > length || to < 0) {
    throw new JsonPathError(`array index out of bounds: index ${to - 1}, length ${length}`);
  }
  if (from > to)
    throw new JsonPathError(`starting index ${from} is greater than ending index ${to}`);
  const { step = 1 } = bounds;
  if (step <= 0) throw new JsonPathError('step must be > 0');
  return value.slice(from, to).filter((_, i) => i % step === 0);
}

function goTypeName(value: Json): string {
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return 'map[string]interface {}';
}

function compares(left: Json, right: Json, operator: string): boolean {
  if (typeof left !== typeof right || left === null || typeof left === 'object') {
    throw new JsonPathError('incompatible types for comparison');
  }
  const other = right as typeof left;
  switch (operator) {
    case '==':
      return left === other;
    case '!=':
      return left !== other;
    case '<':
      return left < other;
    case '<=':
      return left <= other;
    case '>':
      return left > other;
    case '>=':
      return left >= other;
    default:
      throw new JsonPathError(`unrecognized filter operator ${operator}`);
  }
}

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
