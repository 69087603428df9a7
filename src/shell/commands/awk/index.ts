/**
 * POSIX awk.
 *
 * Simplified (Text tools): `awk` runs `system()` and output pipes after its program ends, and
 * cannot read a command's output. In `BEGIN`, `getline` reads only named files.
 */
import type { Process } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { failWith, forEachLine, readOperand, command } from '../../command.ts';
import { readScriptFile } from '../script-file.ts';
import { AwkInterpreter } from './interpreter.ts';
import type { Script } from './ast.ts';
import { parseAwk } from './parser.ts';
import { AwkSyntaxError } from './tokens.ts';
import { anyWordOf, gapNote, type LanguageSubset } from '../../../lib/language-subset.ts';

/** The extensions of gawk, the awk of Ubuntu's and Red Hat's servers. */
const gawk: LanguageSubset = {
  language: 'gawk',
  literals: /"(?:\\.|[^"\\\n])*"|#.*|(?<=(?:^|[\n(,~!&|{};])[ \t]{0,9})\/(?:\\.|[^/\\\n])+\//g,
  lacking: new RegExp(
    String.raw`${anyWordOf(
      'and asorti? compl gensub isarray [lr]shift mktime or patsplit strftime strtonum systime typeof xor',
    )}(?=\()|${anyWordOf('BEGINFILE ENDFILE func switch')}|\]\[|\|&|@\w+`,
  ),
};

const usage = 'usage: awk [-F fs][-v var=value][prog | -f progfile][file ...]\n';
const unescaped = (text: string) => text.replaceAll('\\t', '\t').replaceAll('\\n', '\n');

export const awk = command(
  'awk',
  {
    simulated: 'f= F= v=',
    stopsAtOperand: true,
    unknown: (written) => `awk: not an option: ${written}`,
  },
  function* (process, { operands, value, values }) {
    const assignments = values('v').map((word): readonly [string, string] => [
      word.split('=')[0] ?? '',
      unescaped(word.slice(word.indexOf('=') + 1)),
    ]);
    const separator = value('F');
    if (separator !== undefined)
      assignments.unshift(['FS', separator === 't' ? '\t' : unescaped(separator)]);
    const programs: string[] = [];
    for (const path of values('f'))
      programs.push(
        yield* readScriptFile(process, path, (why) => `cannot open ${path} (${why})`, 2),
      );
    const rest = [...operands];
    if (programs.length === 0) {
      const program = rest.shift();
      if (program === undefined) {
        process.printError(usage);
        return 2;
      }
      programs.push(program);
    }
    let script: Script;
    try {
      script = parseAwk(programs.join('\n'));
    } catch (problem) {
      if (!(problem instanceof AwkSyntaxError || problem instanceof SyntaxError)) throw problem;
      return failWith(
        process,
        `line 1: ${problem.message}${gapNote(gawk, programs.join('\n'))}`,
        2,
      );
    }
    const machine = new AwkInterpreter(process, script);
    for (const [name, value] of assignments) machine.set(name, { given: value });
    try {
      machine.run('BEGIN');
      let status = 0;
      const readsLines = script.rules.some(({ when }) => when !== 'BEGIN');
      if (readsLines && !machine.hasExited) {
        const needsAll = /\b(getline|RS)\b|-vRS/.test([...programs, ...process.args].join(' '));
        const read = (paths: readonly string[]) => feed(process, machine, paths, needsAll);
        // An operand `name=value` assigns a variable for the files that follow it.
        const isFile = (word: string) => !/^[A-Za-z_]\w*=/.test(word);
        for (const word of rest) {
          if (!isFile(word))
            machine.set(word.split('=')[0] ?? '', {
              given: unescaped(word.slice(word.indexOf('=') + 1)),
            });
          else if (!machine.hasExited) status = (yield* read([word])) || status;
        }
        if (!rest.some(isFile)) status = yield* read([]);
      }
      machine.run('END');
      yield* machine.streams.finish();
      return status === 0 ? machine.status : 2;
    } catch (problem) {
      if (!(problem instanceof SyntaxError)) throw problem;
      return failWith(process, problem.message + gapNote(gawk, programs.join('\n')), 2);
    }
  },
);

/** Feeds input line by line, or all at once if the program uses `getline` or RS. */
function* feed(
  process: Process,
  machine: AwkInterpreter,
  paths: readonly string[],
  needsAll: boolean,
): Coroutine<number> {
  if (!needsAll) {
    return yield* forEachLine(process, paths, (line, path) => {
      machine.feed(line, path);
      return !machine.hasExited;
    });
  }
  const [path = '-'] = paths;
  const text = yield* readOperand(process, path);
  if (text !== undefined) machine.feedAll(text, path);
  return Number(text === undefined);
}
