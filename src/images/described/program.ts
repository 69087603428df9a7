/** The program of a described image. It checks its command line, and then starts the rows. */
import { normalizePath, type Process, type Program } from '../../host/index.ts';
import { formatNote } from '../../lib/notes/format.ts';
import { type ImageFields, sigtermActions } from './description.ts';
import { DescribedServer } from './server.ts';

const baseNameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Whether an argument names a program's code, such as `app.js` or `Web.dll`. */
export const isCodeFile = (word: string): boolean =>
  /^[^-].*\.(dll|jar|[cm]?js|php|py|rb|ts)$/.test(word);

/** @param line the command line that starts it, such as `node app.js`. */
export function describedProgram(
  image: string,
  tag: string,
  fields: ImageFields,
  line: readonly string[],
): Program {
  return {
    name: baseNameOf(line[0] ?? ''),
    onSigterm: fields.stop === undefined ? sigtermActions[fields.sigterm ?? 'exit'] : 'handler',
    start(process) {
      const options = interpreterOptionsOf(process.args, line);
      const args = process.args.toSpliced(1, options.length);
      const problem = commandLineProblem(process, args, line);
      if (problem !== undefined) {
        process.printError(`${problem}\n`);
        process.end(1);
        return {};
      }
      readFlags(process, image, {}, options);
      const words = args.slice(line.length);
      const given = { tag, args: words.join(' '), ...fields.defaults, ...process.env };
      const shared = new Map([
        ...Object.entries(given),
        ...readFlags(process, image, fields, words),
      ]);
      return new DescribedServer(process, image, fields, shared);
    },
  };
}

/** Leaves other code than the described, such as a probe's `node -e`, to the base's interpreter. */
export const withInterpreter = (
  described: Program,
  interpreter: Program,
  [, ...words]: readonly string[],
): Program => ({
  ...described,
  start(process) {
    const given = process.args.map(baseNameOf);
    if (words.every((word) => !isCodeFile(word) || given.includes(baseNameOf(word))))
      return described.start?.(process) ?? {};
    process.program = interpreter;
    process.start();
    return {};
  },
});

/** Returns the options before the code file, as in `node --cpu-prof app.js`. */
function interpreterOptionsOf(args: readonly string[], line: readonly string[]): readonly string[] {
  const end = args.findIndex((word, index) => index > 0 && !word.startsWith('-'));
  return isCodeFile(line[1] ?? '') && isCodeFile(args[end] ?? '') ? args.slice(1, end) : [];
}

/** A code file may be misspelt, or hidden by a volume. */
function commandLineProblem(
  { files, cwd, program }: Process,
  args: readonly string[],
  line: readonly string[],
): string | undefined {
  for (const [index, wanted] of line.entries()) {
    const given = args[index] ?? '';
    const path = normalizePath(given, cwd);
    if (index > 0 && isCodeFile(wanted) && /^[^-]/.test(given) && files.stat(path) === undefined)
      return `${program.name}: cannot open ${path}: no such file or directory`;
    if (index > 0 && baseNameOf(given) !== baseNameOf(wanted))
      return `${formatNote('notSimulated', { what: `"${args.join(' ').slice(0, 100)}"` })}\nThis image runs "${line.join(' ')}".`;
  }
  return undefined;
}

/** Returns the variables that the arguments set. A flag without a value sets `true`. */
export function readFlags(
  process: Process,
  image: string,
  { flags = {} }: ImageFields,
  words: readonly string[],
): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  const left = [...words];
  let position = 0;
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    const isFlag = word.startsWith('-');
    const [name = '', attached] = isFlag ? word.split(/=(.*)/s) : [String((position += 1)), word];
    const value = attached ?? (left[0]?.startsWith('-') ? undefined : left.shift()) ?? 'true';
    const variable = flags[name];
    const setting = isFlag ? name : JSON.stringify(word);
    if (variable !== undefined) values.set(variable, value);
    else
      process.printError(`${formatNote('noEffect', { kind: 'flag', setting, program: image })}\n`);
  }
  return values;
}
