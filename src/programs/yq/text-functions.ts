/** yq's functions for strings, encodings, files and environment variables. */
import { checkListLength, checkTextLength } from '../../kernel/limits.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { decodeBase64, encodeBase64 } from '../../lib/formats/base64.ts';
import { YqError } from './errors.ts';
import type { FunctionCall, FunctionTable, YqFunction } from './function-call.ts';
import { writeJson } from './json.ts';
import {
  collection,
  isNull,
  isNumber,
  keyText,
  type Node,
  pathText,
  scalar,
  stringNode,
  valueNode,
} from './node.ts';
import { readYamlDocuments } from './read-yaml.ts';
import { writeYamlDocument } from './write-yaml.ts';

export const toText = (node: Node): string =>
  node.kind === 'scalar' ? node.value : writeYamlDocument(node, { indent: 2 }).trimEnd();

function parse(text: string): Node {
  const [first = scalar('')] = readYamlDocuments(text);
  return first;
}

/** Returns a string's text. @param problem the error for another type, with `%` for its tag. */
function textOf({ tag, value }: Node, problem: string): string {
  if (tag !== '!!str') throw new YqError(problem.replace('%', tag));
  return value;
}

const hint = "Hint: Most often you'll want to use '|=' over '=' for this operation";

/** Compiles a pattern in Go's syntax. */
function compile(pattern = '', flags = ''): RegExp {
  const [, own = '', source = ''] = /^(?:\(\?([ims]+)\))?(.*)$/s.exec(pattern) ?? [];
  try {
    return linearRegExp(source.replaceAll('(?P<', '(?<'), own + flags);
  } catch (problem) {
    if (!(problem instanceof SyntaxError)) throw problem;
    throw new YqError(`error parsing regexp: \`${pattern}\``);
  }
}

function substitute(node: Node, call: FunctionCall): Node {
  const text = textOf(node, `cannot substitute with %, can only substitute strings. ${hint}`);
  const template = call.text(1) ?? '';
  let [result, end] = ['', 0];
  for (const match of text.matchAll(compile(call.text(), 'g'))) {
    const expand = (_: string, braced?: string, bare?: string) => {
      const name = braced ?? bare;
      return name === undefined ? '$' : (match.groups?.[name] ?? match[Number(name)] ?? '');
    };
    result +=
      text.slice(end, match.index) + template.replaceAll(/\$(?:\{(\w+)\}|(\w+)|\$)/g, expand);
    end = match.index + match[0].length;
    checkTextLength(result.length);
  }
  return stringNode(result + text.slice(end));
}

function join(texts: readonly string[], separator: string): string {
  checkTextLength(texts.reduce((sum, { length }) => sum + length + separator.length, 0));
  return texts.join(separator);
}

/** Formats a list as one row, and a list of lists or maps as a table. */
export function writeTable(node: Node, separator: string): string {
  if (node.kind === 'scalar') return node.value;
  if (node.kind !== 'seq')
    throw new YqError(`csv encoding only works for arrays, got: ${node.tag}`);
  const cell = (one: Node | undefined) => {
    if (one === undefined) return '';
    if (one.kind !== 'scalar')
      throw new YqError(`csv encoding only works for arrays of scalars (string/numbers/booleans)`);
    const needsQuotes = one.value.includes(separator) || /^\s|["\r\n]/.test(one.value);
    return needsQuotes ? `"${one.value.replaceAll('"', '""')}"` : one.value;
  };
  const line = (cells: readonly (Node | undefined)[]) => join(cells.map(cell), separator);
  const [first] = node.items;
  if (first === undefined || first.kind === 'scalar') return line(node.items);
  if (first.kind !== 'map')
    return join(
      node.items.map(({ items }) => line(items)),
      '\n',
    );
  const names = first.items.map(keyText);
  checkListLength(names.length * node.items.length);
  const rows = node.items.map(({ items }) => {
    const byName = new Map(items.map((item) => [keyText(item), item]));
    return line(names.map((name) => byName.get(name)));
  });
  return join([line(names.map(stringNode)), ...rows], '\n');
}

const variable = ({ context: { env } }: FunctionCall, name = ''): string =>
  Object.hasOwn(env, name) ? (env[name] ?? '') : '';

const changeText =
  (problem: string, change: (text: string) => string): YqFunction =>
  (node) => ({ ...stringNode(change(textOf(node, problem))), style: node.style });

const caseProblem = 'cannot change case with %, can only operate on strings. ';

function toJson(node: Node, indent: number, { context }: FunctionCall): Node {
  return stringNode(writeJson(node, indent, context.budget) + (indent === 0 ? '' : '\n'));
}

function load(call: FunctionCall): string {
  const path = call.text() ?? '';
  try {
    return call.context.readFile(path);
  } catch (problem) {
    if (!(problem instanceof YqError)) throw problem;
    throw new YqError(`failed to load ${path}: ${problem.message}`);
  }
}

/** Returns the functions by name. A name ends with its number of arguments, if it has any. */
export const textFunctions = (): FunctionTable => ({
  upcase: changeText(caseProblem, (text) => text.toUpperCase()),
  downcase: changeText(caseProblem, (text) => text.toLowerCase()),
  trim: changeText('cannot trim %, can only operate on strings. ', (text) => text.trim()),
  'sub/2': substitute,
  'test/1': (node, call) => {
    const text = textOf(node, `cannot match with %, can only match strings. ${hint}`);
    return valueNode(compile(call.text()).test(text));
  },
  'split/1': (node, call) => {
    if (isNull(node)) return [];
    const text = textOf(node, 'cannot split %, can only split strings');
    const pieces = text === '' ? [] : text.split(call.text() ?? '');
    call.context.budget.spend(pieces.length);
    return collection('seq', pieces.map(stringNode));
  },
  'join/1': ({ kind, tag, items }, call) => {
    if (kind !== 'seq')
      throw new YqError(`cannot join with ${tag}, can only join arrays of scalars`);
    const texts = items.map((item) => (isNull(item) ? '' : item.value));
    return stringNode(join(texts, call.text() ?? ''));
  },
  tostring: (node) => ({ ...stringNode(toText(node)), style: 'double' }),
  tonumber: (node) => {
    const number = scalar(node.value);
    if (isNumber(number)) return number;
    throw new YqError(
      `cannot convert node value [${node.value}] at path ${pathText(node)} of tag ${node.tag} to number`,
    );
  },
  '@base64': (node) => {
    const text = textOf(node, 'cannot encode % as base64, can only operate on strings');
    checkTextLength(text.length * 2);
    return stringNode(encodeBase64(text));
  },
  '@base64d': ({ value }) => {
    const letters = value.trim().replaceAll(/[\r\n]/g, '');
    const text = decodeBase64(letters.padEnd(Math.ceil(letters.length / 4) * 4, '='));
    if (text !== undefined) return stringNode(text);
    const at = Math.max(0, letters.search(/[^A-Za-z\d+/]/));
    throw new YqError(`illegal base64 data at input byte ${at}`);
  },
  '@csv': (node) => stringNode(writeTable(node, ',')),
  '@tsv': (node) => stringNode(writeTable(node, '\t')),
  '@json': (node, call) => toJson(node, 0, call),
  tojson: (node, call) => toJson(node, Math.max(0, Number(call.text() ?? 2) || 0), call),
  toyaml: (node, call) => stringNode(writeYamlDocument(node, { indent: Number(call.text()) || 2 })),
  fromyaml: ({ value }) => parse(value),
  'load/1': (_, call) => [parse(load(call))],
  'loadstr/1': (_, call) => [stringNode(load(call))],
  'strenv/1': (_, call) => [stringNode(variable(call, call.text()))],
  'env/1': (_, call) => {
    const text = variable(call, call.text());
    if (text !== '') return [parse(text)];
    throw new YqError(`value for env variable '${call.text()}' not provided in env()`);
  },
  envsubst: (node, call) => {
    const text = textOf(node, `cannot substitute with %, can only substitute strings. ${hint}`);
    const pattern = /\$(?:\{(\w+)(?::?[-=]([^}]*))?\}|(\w+))/g;
    const expand = (_: string, braced?: string, otherwise = '', bare?: string) =>
      variable(call, braced ?? bare) || otherwise;
    return stringNode(text.replaceAll(pattern, expand));
  },
});
