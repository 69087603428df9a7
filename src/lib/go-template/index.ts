/** Go's text/template on decoded JSON, as kubectl, crictl and CoreDNS use it. */
import { Nesting, StepBudget } from '../../kernel/limits.ts';
import { decodeBase64 } from '../formats/base64.ts';
import { type Json, isList } from '../json.ts';
import { builtins } from './builtins.ts';
import { fail, fn } from './function.ts';
import { parse } from './parser.ts';
import { execute } from './runner.ts';
import type { Template } from './tree.ts';
import { type FunctionTable, type GoMap, type Value, integerOf, setKey } from './value.ts';

export { TemplateError } from './errors.ts';

export interface ParsedTemplate {
  readonly name: string;
  readonly templates: ReadonlyMap<string, Template>;
  readonly functions: FunctionTable;
}

/** The functions that kubectl adds. */
const kubectlFunctions: FunctionTable = {
  exists: fn('aa*', (value, keys) => keys.reduce(itemAt, value) !== undefined),
  base64decode: fn(
    's',
    (text) =>
      decodeBase64(text) ?? fail('base64 decode failed: illegal base64 data at input byte 0'),
  ),
};

function itemAt(value: Value, key: Value): Value {
  const name = String(integerOf(key) ?? key);
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? (value as GoMap)[name]
    : undefined;
}

/**
 * Parses a template. Throws a TemplateError.
 * @param name the template's name in errors.
 * @param added the program's functions, declared with `fn`.
 */
export function parseTemplate(
  text: string,
  name = 'output',
  added = kubectlFunctions,
): ParsedTemplate {
  const functions = { ...builtins, ...added };
  return { name, functions, templates: parse({ name, text }, functions) };
}

/** Converts JSON as Kubernetes decodes it: a whole number is an int64. */
export function valueOfJson(json: Json): Value {
  if (typeof json === 'number')
    return Number.isInteger(json) && Math.abs(json) < 2 ** 63 ? BigInt(json) : json;
  if (typeof json !== 'object' || json === null) return json;
  if (isList(json)) return json.map(valueOfJson);
  const map: GoMap = {};
  for (const [key, item] of Object.entries(json))
    if (item !== undefined) setKey(map, key, valueOfJson(item));
  return map;
}

const maxSteps = 1_000_000;

export class TemplateRunner {
  private readonly parsed: ParsedTemplate;
  private readonly allowMissingKeys: boolean;

  constructor(parsed: ParsedTemplate, allowMissingKeys: boolean) {
    this.parsed = parsed;
    this.allowMissingKeys = allowMissingKeys;
  }

  /** Returns the output. Throws a TemplateError or a LimitError. */
  run(data: Json): string {
    const { name, templates, functions } = this.parsed;
    return execute(templates.get(name) as Template, valueOfJson(data), {
      functions,
      findTemplate: (wanted) => templates.get(wanted),
      missingKey: this.allowMissingKeys ? 'invalid' : 'error',
      nesting: new Nesting(),
      budget: new StepBudget(maxSteps),
    });
  }
}
