/** Parses the options of `node`, from its arguments and from NODE_OPTIONS. */
import { normalizePath, type Process } from '../../host/index.ts';
import { formatNote } from '../../lib/notes/format.ts';
import type { CommandLine } from './process-start.ts';

export const usage = `Usage: node [options] [ script.js | - ] [arguments]

Options:
  -c, --check           check the script's syntax, and do not run it
  -e, --eval=CODE       run this code
  -p, --print CODE      run this code, and print its value
  -i, --interactive     start the REPL, also without a terminal
  -r, --require=MODULE  load a CommonJS module first
  --import=MODULE       load an ES module first
  --input-type=TYPE     treat code from -e or stdin as commonjs or module
  --env-file=FILE       add the environment variables of a file
  --no-warnings         print no warnings
  -v, --version         print the version
`;

const longNames: ReadonlyMap<string, string> = new Map([
  ['-c', '--check'],
  ['-e', '--eval'],
  ['-h', '--help'],
  ['-i', '--interactive'],
  ['-p', '--print'],
  ['-pe', '--print'],
  ['-r', '--require'],
  ['-v', '--version'],
]);
const actions: ReadonlyMap<string, CommandLine['action']> = new Map([
  ['--check', 'check'],
  ['--help', 'help'],
  ['--interactive', 'repl'],
  ['--print', 'print'],
  ['--version', 'version'],
]);

const withValue =
  /^--(eval|require|import|input-type|env-file.*|title|dns-result-order|disable-warning|unhandled-rejections|inspect-port|max-http-header-size)$/;
/** Options that ask for what happens anyway. */
const defaults =
  /^--(no-deprecation|harmony|experimental-(fetch|modules|json-modules|detect-module|require-module))$/;
/** Real options without which the command would do something else. */
const refused =
  /^(-C|--(test.*|run|permission|allow-.*|conditions|(experimental-)?loader|v8-options))$/;
/** Real options without which the program still runs. */
const ineffective =
  /^--(no-)?(abort|cpu|disable|disallow|dns|enable|experimental|expose|force|frozen|gc|harmony|heap|heapsnapshot|icu|insecure|inspect|jitless|lazy|max|min|network|openssl|optimize|pending|perf|preserve|prof|redirect|report|secure|stack|throw|title|tls|trace|unhandled|use|v8|watch|zero)(-|$)/;
const ineffectiveVariables = ['NODE_DEBUG', 'NODE_V8_COVERAGE', 'NODE_PRESERVE_SYMLINKS'];

function warnIneffective(process: Process, what: string): void {
  process.printError(`node: ${formatNote('notSimulated', { what })}\n`);
}

/** Returns the error message, if there is one. */
function applyOption(
  process: Process,
  command: CommandLine,
  name: string,
  value: string,
): string | undefined {
  if (name === '--eval') command.source = { name: '[eval]', text: value };
  else if (name === '--require') command.requires.push(value);
  else if (name === '--import') command.imports.push(value);
  else if (name === '--no-warnings') command.hidesWarnings = true;
  else if (name === '--input-type') {
    if (!/^(commonjs|module)$/.test(value)) return '--input-type must be "commonjs" or "module"';
    command.inputType = value;
  } else if (name === '--env-file' || name === '--env-file-if-exists') {
    const path = normalizePath(value, process.cwd);
    const text = process.files.isUnreadable(path) ? undefined : process.files.read(path);
    if (text === undefined && name === '--env-file') return `${value}: not found`;
    command.envFiles.push(text ?? '');
  } else if (refused.test(name)) return formatNote('notSimulated', { what: name });
  else if (defaults.test(name)) return undefined;
  else if (ineffective.test(name)) warnIneffective(process, name);
  else return `bad option: ${name}`;
  return undefined;
}

const isOption = (word = ''): boolean => /^-./.test(word);

/** Removes the options from the start of `words`. Returns the error message, if there is one. */
function takeOptions(process: Process, command: CommandLine, words: string[]): string | undefined {
  while (isOption(words[0])) {
    const [typed = '', ...rest] = (words.shift() ?? '').split('=');
    if (typed === '--') break;
    let name = longNames.get(typed) ?? typed.replaceAll('_', '-');
    if (words !== command.args && (actions.has(name) || name === '--eval'))
      return `${typed} is not allowed in NODE_OPTIONS`;
    command.action = actions.get(name) ?? command.action;
    if (name === '--print' && words.length > 0 && !isOption(words[0])) name = '--eval';
    if (actions.has(name)) continue;
    const value = rest.length === 0 && withValue.test(name) ? words.shift() : rest.join('=');
    if (value === undefined) return `${typed} requires an argument`;
    const problem = applyOption(process, command, name, value);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Returns the command, or an error message. Prints a warning for each setting without effect. */
export function parseCommandLine(process: Process): CommandLine | string {
  const { args, env } = process;
  const command: CommandLine = {
    action: 'run',
    args: args.slice(1),
    execArgv: [],
    requires: [],
    imports: [],
    envFiles: [],
  };
  const inherited = (env['NODE_OPTIONS']?.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) =>
    word.replaceAll('"', ''),
  );
  const problem =
    takeOptions(process, command, inherited)?.replace(
      /^bad option: (.*)/,
      '$1 is not allowed in NODE_OPTIONS',
    ) ?? takeOptions(process, command, command.args);
  if (problem !== undefined) return problem;
  for (const name of ineffectiveVariables) if (env[name]) warnIneffective(process, name);
  if (!/^((Etc\/)?(UTC|GMT)0?)?$/.test(env['TZ'] ?? ''))
    warnIneffective(process, `TZ=${env['TZ']}`);
  return { ...command, execArgv: args.slice(1, args.length - command.args.length) };
}
