/** Runs yq's commands `eval` and `eval-all`. Follows mikefarah/yq cmd/utils.go. */
import { isAllowed, normalizePath, type Process, readBit } from '../../host/index.ts';
import { refuseNotSimulated } from '../../host/processes/options.ts';
import { isStdinTerminal } from '../../host/terminals/terminal.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { checkTextLength, StepBudget } from '../../kernel/limits.ts';
import { YamlError } from '../../lib/yaml/errors.ts';
import { readInput, reportError } from '../../shell/command.ts';
import { countMatches, countSize, countSteps, throttle } from '../../shell/limits/step-limits.ts';
import { errnoMessage } from '../../shell/streams/streams.ts';
import {
  type CommandLine,
  type Format,
  formatOfFile,
  helpText,
  parseCommandLine,
  parseFormat,
} from './command-line.ts';
import { NotSimulatedError, YqError } from './errors.ts';
import { evaluate } from './evaluate.ts';
import { parseExpression } from './expression.ts';
import { lookupFunction } from './functions.ts';
import { readJsonDocuments } from './json.ts';
import { type Node, scalar } from './node.ts';
import { ResultPrinter } from './printer.ts';
import { readYamlDocuments } from './read-yaml.ts';

const maxSteps = 2_000_000;
/** The steps of an expression that cost as much as one shell command. */
const stepsPerCommand = 50;

export function* runYq(process: Process): Coroutine<number> {
  try {
    const { operands, values } = parseCommandLine(process.args.slice(1));
    if (operands[0] === 'completion') throw new NotSimulatedError('completion');
    if (values.has('help') || operands[0] === 'help') process.print(helpText());
    else if (values.has('version'))
      process.print('yq (https://github.com/mikefarah/yq/) version v4.53.2\n');
    else yield* runCommand(process, { operands, values });
    return 0;
  } catch (problem) {
    if (problem instanceof NotSimulatedError) return refuseNotSimulated(process, problem.message);
    if (!(problem instanceof YqError || problem instanceof YamlError))
      return reportError(process, problem);
    process.printError(`Error: ${problem.message}\n`);
    return 1;
  }
}

function readFile({ files, cwd, identity, machine }: Process, path: string): string {
  if (path === '/dev/null') return '';
  const entry = files.open(normalizePath(path, cwd));
  if (entry === undefined) throw new YqError(`open ${path}: no such file or directory`);
  if (entry.type !== 'file') throw new YqError(`read ${path}: is a directory`);
  // The laptop records no owner for its user's files.
  const own = machine.description.role === 'workstation' ? { owner: identity.uid } : {};
  if (!isAllowed({ ...own, ...entry }, identity, readBit))
    throw new YqError(`open ${path}: permission denied`);
  return entry.text;
}

/** Returns the expression and the files. The first operand is a file if one has that name. */
function splitOperands(process: Process, { operands, values }: CommandLine) {
  const paths = operands.slice(/^(e|ea|eval|eval-all)$/.test(operands[0] ?? '') ? 1 : 0);
  const script = values.get('from-file');
  const given = script === undefined ? values.get('expression') : readFile(process, script);
  const [first = '-'] = paths;
  const isFile =
    first === '-' || process.files.stat(normalizePath(first, process.cwd))?.type === 'file';
  return { source: given ?? (isFile ? '' : (paths.shift() ?? '')), paths };
}

function* runCommand(process: Process, line: CommandLine): Coroutine {
  const { values } = line;
  const has = (flag: string) => values.get(flag) === 'true';
  const isTogether = /^(ea|eval-all)$/.test(line.operands[0] ?? '');
  const { source, paths } = splitOperands(process, line);
  const [first = '-'] = paths;
  const indent = Number(values.get('indent') ?? 2);
  if (has('inplace') && first === '-')
    throw new YqError(
      'write in place flag only applicable when giving an expression and at least one file',
    );
  if (has('null-input') && paths.length > 0)
    throw new YqError('cannot pass files in when using null-input flag');
  if (indent < 0) throw new YqError('indent must not be negative');
  const named = parseFormat(values.get('input-format'));
  const input = named ?? formatOfFile(first);
  if (input === 'csv' || input === 'tsv') throw new NotSimulatedError(`reading ${input}`);
  const format = parseFormat(values.get('output-format')) ?? (named === undefined ? input : 'yaml');
  if (paths.length === 0 && !has('null-input')) {
    if (isStdinTerminal(process)) return process.print(helpText());
    paths.push('-');
  }
  const expression = parseExpression(source, lookupFunction);
  const printer = new ResultPrinter({
    format,
    indent,
    isCompact: has('yaml-compact-seq-indent'),
    isPretty: has('prettyPrint'),
    printsSeparators: !has('no-doc'),
    unwrapsScalars: values.has('unwrapScalar') ? has('unwrapScalar') : format === 'yaml',
  });
  let written = '';
  function* apply(nodes: readonly Node[]): Coroutine {
    const budget = new StepBudget(maxSteps);
    const context = {
      variables: new Map(),
      isReadOnly: false,
      budget,
      env: process.env,
      readFile: (path: string) => readFile(process, path),
      evaluate,
    };
    let text = '';
    for (const node of countMatches(process, () => evaluate(expression, nodes, context)))
      checkTextLength((text += printer.format(node, budget)).length);
    if (has('inplace')) checkTextLength((written += text).length);
    else process.print(text);
    countSize(process, text.length);
    if (countSteps(process, budget.spent / stepsPerCommand)) yield* throttle(process);
  }
  const all: Node[] = [];
  let count = 0;
  for (const [fileIndex, filename] of paths.entries()) {
    const isStdin = filename === '-' || filename === '/dev/stdin';
    const text = isStdin ? yield* readInput(process) : readFile(process, filename);
    countSize(process, text.length);
    let document = 0;
    for (const node of documentsOf(text, input, filename)) {
      node.origin = { document: document++, fileIndex, filename, isTogether };
      count += 1;
      if (isTogether) all.push(node);
      else yield* apply([node]);
    }
  }
  if (count === 0) all.push(scalar(''));
  if (all.length > 0) yield* apply(all);
  if (has('exit-status') && !printer.hasMatch) throw new YqError('no matches found');
  if (!has('inplace')) return;
  const error = process.files.write(normalizePath(first, process.cwd), written);
  if (error !== undefined) throw new YqError(`open ${first}: ${errnoMessage(error).toLowerCase()}`);
}

function* documentsOf(text: string, format: Format, path: string): Iterable<Node> {
  try {
    yield* format === 'json' ? readJsonDocuments(text) : readYamlDocuments(text);
  } catch (problem) {
    if (!(problem instanceof YqError || problem instanceof YamlError)) throw problem;
    throw new YqError(`bad file '${path}': ${problem.message}`);
  }
}
