/**
 * sed, following GNU sed 4.9.
 *
 * Simplified (Text tools): `sed` has no `e`, `F`, `R`, `v` or `W` command, no `s///e` or `s///w`, and
 * does not run `#!` scripts. With the flag `M`, a carriage return also ends a line.
 */
import { type Process, normalizePath } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { failWith, command, notSimulatedError } from '../../command.ts';
import { errnoMessage } from '../../streams/streams.ts';
import { isGnu, gnuOrBusybox } from '../gnu.ts';
import { readScriptFile } from '../script-file.ts';
import { SedInterpreter } from './interpreter.ts';
import { LineReader } from './lines.ts';
import { type Command, SedScriptError, parseScript } from './script.ts';
import { clearForRename } from '../file-helpers.ts';

const usage =
  'Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...\n\n' +
  '  -n, --quiet, --silent\n  -e script, --expression=script\n  -f script-file, --file=script-file\n' +
  '  -E, -r, --regexp-extended\n  -i[SUFFIX], --in-place[=SUFFIX]\n  -s, --separate\n';

export const sed = command(
  'sed',
  {
    simulated: `e,expression= E,r,regexp-extended f,file= i,in-place=? n,quiet,silent s,separate
    z,null-data`,
    noEffect: 'follow-symlinks u,unbuffered',
  },
  function* (process, words) {
    const scripts = [...words.values('e')];
    const suffix = words.value('i') ?? '';
    const end = words.has('z') ? '\0' : '\n';
    const operands = [...words.operands];
    for (const path of words.values('f')) {
      const describe = (why: string): string =>
        `${gnuOrBusybox(process, `couldn't open file ${path}`, `can't open '${path}'`)}: ${why}`;
      scripts.push(yield* readScriptFile(process, path, describe, isGnu(process) ? 4 : 1));
    }
    if (scripts.length === 0) {
      const first = operands.shift();
      if (first === undefined) {
        process.printError(usage);
        return 1;
      }
      scripts.push(first);
    }
    let commands: readonly Command[];
    try {
      commands = parseScript(scripts.join('\n'), words.has('E'));
    } catch (problem) {
      if (problem instanceof SedScriptError) return failWith(process, problem.message);
      throw problem;
    }
    // The parser accepts this flag for vim, in which it only hides "Pattern not found".
    if (commands.some(({ flags }) => flags.includes('e')))
      throw notSimulatedError("the flag `e' of `s'");
    const isQuiet = words.has('n');
    if (!words.has('i')) {
      const streams =
        words.has('s') && operands.length > 0 ? operands.map((path) => [path]) : [operands];
      let status = 0;
      for (const paths of streams) {
        const editor = new SedInterpreter(process, commands, isQuiet, (text) =>
          process.print(text),
        );
        const lines = new LineReader(process, paths, end);
        const isWhole = yield* editor.run(lines);
        status = lines.hasFailed ? 2 : editor.status || status;
        if (!isWhole) break;
      }
      return status;
    }
    if (operands.length === 0) return failWith(process, 'no input files');
    let status = 0;
    for (const path of operands) {
      let text = '';
      const editor = new SedInterpreter(process, commands, isQuiet, (piece) => (text += piece));
      const lines = new LineReader(process, [path], end);
      const isWhole = yield* editor.run(lines);
      for (
        let line = isWhole ? undefined : yield* lines.next();
        line !== undefined;
        line = yield* lines.next()
      ) {
        text += line + end;
      }
      if (lines.hasFailed) status = 2;
      else status = replaceInPlace(process, path, text, suffix) || editor.status || status;
    }
    return status;
  },
);

/** `-i` writes a temporary file and renames it over the original. Either step can fail. */
function replaceInPlace(process: Process, path: string, text: string, suffix: string): number {
  const { files, pid } = process;
  const at = normalizePath(path, process.cwd);
  const letters = (Math.imul(pid, 0x9e3779b1) >>> 0).toString(36).padEnd(6, 'X').slice(0, 6);
  const temporary =
    gnuOrBusybox(process, `${path.replace(/[^/]*$/, '') || './'}sed`, path) + letters;
  const refuse = (gnu: string, busybox: string, error: string) =>
    failWith(
      process,
      `${gnuOrBusybox(process, gnu, busybox)}: ${errnoMessage(error)}`,
      isGnu(process) ? 4 : 1,
    );
  const refusal = files.removalError(at);
  if (refusal !== undefined)
    return refuse(
      `couldn't open temporary file ${temporary}`,
      `can't create temp file '${temporary}'`,
      refusal,
    );
  if (suffix !== '') files.write(`${at}${suffix}`, files.read(at) ?? '');
  clearForRename(process, at);
  const error = files.isMountPoint(at) ? 'EBUSY' : files.write(at, text);
  return error === undefined
    ? 0
    : refuse(`cannot rename ${temporary}`, `can't move '${temporary}' to '${path}'`, error);
}

/** Applies a sed script to a text. Returns undefined if the script is invalid. */
export function* applySedScript(
  process: Process,
  text: string,
  script: string,
): Coroutine<string | undefined> {
  try {
    let result = '';
    const editor = new SedInterpreter(
      process,
      parseScript(script, false),
      false,
      (piece) => (result += piece),
    );
    yield* editor.run(LineReader.of(process, text));
    return result;
  } catch (problem) {
    if (problem instanceof SedScriptError) return undefined;
    throw problem;
  }
}
