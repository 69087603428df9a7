/** Parses the options of an openssl command, and reads and writes the files that they name. */
import { normalizePath, type Process } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { readInput } from '../../command.ts';

/** Ends the command with this message and exit code 1. */
export class OpensslError extends Error {}

/** A command's options, separated by spaces. A trailing `=` marks one that takes a value. */
export interface OpensslOptions {
  readonly simulated: string;
  readonly notSimulated: string;
  readonly takesArguments?: true;
}

export const notSimulated = (what: string): OpensslError =>
  new OpensslError(`openssl ${what} is not simulated in Kubarium`);

/** The options of all commands, and the names of ciphers and digests, which are options too. */
const commonOptions = ' help engine= rand= writerand= provider-path= provider= propquery= ';
const algorithmName = /^(aes|des|aria|camellia|sha|md5|blake2|sm3)/;

export class Invocation {
  readonly process: Process;
  /** The options without their dash, in the order given. */
  readonly options: [name: string, value: string][] = [];
  readonly args: string[] = [];

  constructor(process: Process, declared: OpensslOptions) {
    this.process = process;
    const [, command, ...words] = process.args;
    const usageError = (text: string) =>
      new OpensslError(`${text && `${command}: ${text}\n`}${command}: Use -help for summary.`);
    const has = (list: string, word: string) =>
      ` ${list} `.replaceAll('\n', ' ').includes(` ${word} `);
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
      const [, name, inline] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
      if (name === undefined) {
        if (!declared.takesArguments) throw usageError('');
        this.args.push(word);
      } else if (has(declared.simulated, name)) this.options.push([name, '']);
      else if (has(declared.simulated, `${name}=`)) {
        const value = inline ?? words.shift();
        if (value === undefined) throw usageError(`Option -${name} needs a value`);
        this.options.push([name, value]);
      } else if (/^(in|out|key)form$/.test(name) && /^pem$/i.test(words[0] ?? '')) words.shift();
      else {
        const others = declared.notSimulated + commonOptions;
        throw has(others, name) || has(others, `${name}=`) || algorithmName.test(name)
          ? notSimulated(`${command} -${name}`)
          : usageError(`Unknown option: -${name}`);
      }
    }
  }

  has(name: string): boolean {
    return this.value(name) !== undefined;
  }

  value(name: string): string | undefined {
    return this.options.findLast(([given]) => given === name)?.[1];
  }

  /** The name of the input in messages. */
  get inputName(): string {
    return this.value('in') ?? '<stdin>';
  }

  /** Writes to the file that the option names, or to standard output. */
  write(text: string, option = 'out'): void {
    const { files, cwd } = this.process;
    const path = this.value(option);
    const mode = text.includes('PRIVATE KEY') ? 0o600 : undefined;
    if (path === undefined || path === '-' || path === '/dev/stdout') this.process.print(text);
    else if (files.write(normalizePath(path, cwd), text, mode) !== undefined)
      throw new OpensslError(`Can't open "${path}" for writing, No such file or directory`);
  }

  /** @param what the expected content, for the error message. */
  read(path: string, what: string): string {
    const { files, cwd } = this.process;
    const at = normalizePath(path, cwd);
    const text = files.read(at);
    if (text !== undefined && !files.isUnreadable(at)) return text;
    const why =
      text === undefined && !files.isRefused(at)
        ? 'No such file or directory'
        : 'Permission denied';
    throw new OpensslError(`Could not open file or uri for loading ${what} from ${path}: ${why}`);
  }

  /** Reads the file that `-in` names, or standard input. */
  *input(what: string): Coroutine<string> {
    const path = this.value('in');
    return path === undefined || path === '-'
      ? yield* readInput(this.process)
      : this.read(path, what);
  }
}
