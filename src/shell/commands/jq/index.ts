/**
 * The jq 1.6 command line.
 *
 * Simplified (Text tools): `jq` has no modules, streaming or colours, and few mathematical and date
 * functions. `debug` prints nothing.
 */
import { formatNote } from '../../../lib/notes/format.ts';
import { checkDepth } from '../../../lib/depth.ts';
import { checkWhole } from './limits.ts';
import { type Json, isObject, isList } from '../../../lib/json.ts';
import type { Process } from '../../../host/index.ts';
import {
  splitLines,
  readInput,
  readOperand,
  command,
  notSimulatedError,
  type ParsedArgs,
} from '../../command.ts';
import { countSteps, throttle } from '../../limits/step-limits.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { readScriptFile } from '../script-file.ts';
import { UsageError } from '../../numbers.ts';
import { jqSyntax, unsimulatedBuiltins } from './unsimulated.ts';
import { JqInterpreter, UnknownFunctionError } from './run.ts';
import type { Scope } from './scope.ts';
import type { Filter } from './filter.ts';
import { parseFilter } from './parser.ts';
import { JqError, compare, isTrue } from './values.ts';
import { FilterError } from './tokens.ts';
import { isStdinTerminal, isStdoutTerminal } from '../../../host/terminals/terminal.ts';
import { gapNote } from '../../../lib/language-subset.ts';

interface Options {
  readonly flags: ReadonlySet<string>;
  readonly operands: readonly string[];
  readonly scope: Scope | undefined;
  readonly indent: number;
}

const spec = {
  simulated: `arg= argjson= args c,compact-output e,exit-status f,from-file indent= j,join-output jsonargs
    n,null-input r,raw-output R,raw-input rawfile= s,slurp S,sort-keys slurpfile= tab`,
  noEffect: 'M,monochrome-output unbuffered',
  noted: 'C,color-output',
  normalize: joinBindings,
  unknown: (written: string) =>
    `jq: Unknown option ${written}\nUse jq --help for help with command-line options,\n` +
    'or see the jq manpage, or online docs  at https://stedolan.github.io/jq',
};

const bindings = ['arg', 'argjson', 'slurpfile', 'rawfile'];

/** Rewrites `--arg NAME VALUE` as `--arg=NAME=VALUE`. */
function joinBindings(args: readonly string[]): readonly string[] {
  const words = [...args];
  for (let at = 0; at + 2 < words.length; at++)
    if (bindings.some((name) => words[at] === `--${name}`))
      words.splice(at, 3, words.slice(at, at + 3).join('='));
  return words;
}

/** Reads the value of `--rawfile` or `--slurpfile`. Throws a UsageError. */
function* readVariableFile(
  process: Process,
  kind: string,
  name: string,
  path: string,
): Coroutine<Json> {
  const prefix = `Bad JSON in --${kind} ${name} ${path}`;
  const describe = (why: string): string => `${prefix}: Could not open ${path}: ${why}`;
  const text = yield* readScriptFile(process, path, describe, 2);
  try {
    return kind === 'rawfile' ? text : parseDocuments(text);
  } catch (problem) {
    throw problem instanceof SyntaxError
      ? new UsageError(`${prefix}: Invalid literal`, 2)
      : problem;
  }
}

/** Reads the variables and the output format. Throws a SyntaxError for invalid JSON. */
function* parseOptions(process: Process, given: ParsedArgs): Coroutine<Options> {
  const flags = new Set(given.given);
  const operands = [...given.operands];
  let scope: Scope | undefined;
  const indent = Number(given.value('indent') ?? 2);
  const named: Record<string, Json> = {};
  const bind = (name: string, value: Json) => {
    named[name] = value;
    scope = { name: `$${name}`, value, outer: scope };
  };
  for (const kind of bindings) {
    for (const word of given.values(kind)) {
      const [key = '', value = ''] = word.split(/=(.*)/s);
      if (kind.endsWith('file')) bind(key, yield* readVariableFile(process, kind, key, value));
      else bind(key, kind === 'argjson' ? (JSON.parse(value) as Json) : value);
    }
  }
  const words = flags.has('args') || flags.has('jsonargs') ? operands.splice(1) : [];
  const positional = flags.has('args') ? words : words.flatMap(parseDocuments);
  bind('ARGS', { positional, named: { ...named } });
  return { flags, operands, scope, indent: flags.has('tab') ? -1 : flags.has('c') ? 0 : indent };
}

/** Parses a sequence of JSON documents. Throws a SyntaxError. */
function parseDocuments(text: string): readonly Json[] {
  if (text.trim() === '') return [];
  try {
    return [JSON.parse(text) as Json];
  } catch {
    const found: Json[] = [];
    const piece = /\s*(?:("(?:[^"\\]|\\.)*")|([[{])|([^\s"[\]{},]+))/y;
    const { length } = text.trimEnd();
    for (let at = 0; at < length;) {
      piece.lastIndex = at;
      const match = piece.exec(text);
      if (match === null) throw new SyntaxError('Invalid literal');
      const end = match[2] === undefined ? piece.lastIndex : closing(text, piece.lastIndex - 1);
      found.push(JSON.parse(text.slice(at, end)) as Json);
      at = end;
    }
    return found;
  }
}

function closing(text: string, from: number): number {
  const token = /"(?:[^"\\]|\\.)*"|[[\]{}]/g;
  token.lastIndex = from;
  let depth = 0;
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    if (match[0] === '[' || match[0] === '{') depth += 1;
    else if ((match[0] === ']' || match[0] === '}') && (depth -= 1) === 0) return token.lastIndex;
  }
  return text.length;
}

const withSortedKeys = (value: Json): Json => {
  if (isList(value)) return value.map(withSortedKeys);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.keys(value)
      .toSorted(compare)
      .map((key) => [key, withSortedKeys(value[key] as Json)]),
  );
};

function formatOutput(value: Json, { flags, indent }: Options): string {
  if (typeof value === 'string' && (flags.has('r') || flags.has('j'))) return value;
  checkWhole(value);
  const shown = flags.has('S') ? withSortedKeys(value) : value;
  return JSON.stringify(shown, undefined, indent < 0 ? '\t' : indent);
}

/** The steps of a filter that cost as much as one shell command, and that are counted at once. */
const stepsPerCommand = 50;
const stepsPerPause = 50_000;

export const jq = command('jq', spec, function* (process, words) {
  const fail = (text: string, status: number) => {
    process.printError(`jq: ${text}\n`);
    return status;
  };
  let script = '';
  let options: Options;
  let filter: Filter;
  let paths: readonly string[];
  try {
    options = yield* parseOptions(process, words);
    const needsFilter =
      options.flags.has('f') || (isStdinTerminal(process) && isStdoutTerminal(process));
    const [given = needsFilter ? undefined : '.', ...files] = options.operands;
    if (given === undefined) {
      process.printError(
        'Usage:\tjq [OPTIONS] FILTER [FILES...]\n\tjq [OPTIONS] --args FILTER [ARGUMENTS...]\n\n',
      );
      return 2;
    }
    paths = files;
    script = options.flags.has('f')
      ? yield* readScriptFile(process, given, (why) => `Could not open ${given}: ${why}`, 2)
      : given;
    filter = parseFilter(script);
  } catch (problem) {
    if (problem instanceof SyntaxError) return fail('invalid JSON text passed to --argjson', 2);
    if (!(problem instanceof FilterError)) throw problem;
    return fail(
      `error: ${problem.message} at <top-level>, line 1:\n${process.args.find((arg, at) => at > 0 && !arg.startsWith('-')) ?? ''}\njq: 1 compile error${gapNote(jqSyntax, script)}`,
      3,
    );
  }
  const { flags, scope } = options;
  let text = '';
  let status = 0;
  if (!flags.has('n') || /\binputs?\b/.test(process.args.join(' '))) {
    if (paths.length === 0) text = yield* readInput(process);
    for (const path of paths) {
      const one = yield* readOperand(process, path);
      if (one === undefined) status = 2;
      else text += one;
    }
  }
  let inputs: Json[];
  try {
    inputs = flags.has('R')
      ? flags.has('s')
        ? [text]
        : splitLines(text)
      : [...parseDocuments(text)];
    if (flags.has('s') && !flags.has('R')) inputs = [inputs];
  } catch {
    const column = (/^\s*\S*/.exec(text)?.[0].length ?? 0) + 1;
    process.printError(`parse error: Invalid literal at line 1, column ${column}\n`);
    if (text.startsWith('Stand-in for '))
      process.printError(`kubarium: ${formatNote('standInPageNotJson')}\n`);
    return 4;
  }
  let taken = 0;
  const next = () => inputs[taken++];
  const runner = new JqInterpreter({ env: process.env, nowMs: process.site.clock, next });
  let lines: number | undefined;
  let last: Json | undefined;
  let steps = 0;
  /** Counts a long computation, so that it pauses between two outputs and can be interrupted. */
  function* pause(): Coroutine {
    steps += runner.takeSteps();
    if (steps < stepsPerPause) return;
    const isDue = countSteps(process, steps / stepsPerCommand);
    steps = 0;
    if (isDue) yield* throttle(process);
  }
  function* one(input: Json): Coroutine {
    try {
      for (const value of runner.results(filter, input, scope)) {
        last = value;
        process.print(formatOutput(value, options) + (flags.has('j') ? '' : '\n'));
        yield* pause();
      }
    } catch (problem) {
      if (!(problem instanceof JqError)) throw problem;
      status = fail(
        `error (at ${paths.at(-1) ?? '<stdin>'}:${(lines ??= splitLines(text).length)}): ${problem.message}${/is not (defined|a valid format)$/.test(problem.message) ? gapNote(jqSyntax, script) : ''}`,
        5,
      );
    }
    yield* pause();
  }
  try {
    if (flags.has('n')) yield* one(null);
    else
      for (let input = next(); input !== undefined; input = next()) {
        if (countSteps(process)) yield* throttle(process);
        yield* one(checkDepth(input));
      }
  } catch (problem) {
    if (!(problem instanceof UnknownFunctionError)) throw problem;
    if (unsimulatedBuiltins.includes(problem.message)) throw notSimulatedError(problem.message, 3);
    return fail(
      `error: ${problem.message} is not defined at <top-level>, line 1:\n${options.operands[0]}\njq: 1 compile error`,
      3,
    );
  }
  if (status !== 0 || !flags.has('e')) return status;
  return last === undefined ? 4 : isTrue(last) ? 0 : 1;
});
