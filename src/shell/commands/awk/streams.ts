/** Input and output of an awk program: records, files, and commands, which run after it ends. */
import { normalizePath, type Process, type OutputSink } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { posixToRegExpSource } from '../../../lib/posix-regexp.ts';
import { fileSink, inboxOf } from '../../streams/streams.ts';
import { runCommand } from '../wrappers.ts';

/** Splits a text into records by RS. An empty RS splits it into paragraphs. */
export function splitRecords(text: string, separator: string): string[] {
  const records =
    separator === ''
      ? text.replaceAll(/^\n+|\n+$/g, '').split(/\n\n+/)
      : text.split(
          separator.length === 1 ? separator : linearRegExp(posixToRegExpSource(separator, true)),
        );
  if (records.at(-1) === '') records.pop();
  return records;
}

export class AwkStreams {
  private readonly process: Process;
  private readonly read = new Map<string, Iterator<string, undefined>>();
  private readonly written = new Map<string, OutputSink>();
  /** The text piped to each command so far. */
  private readonly pipes = new Map<string, string>();
  /** The commands to run, and the output printed after the first of them. */
  private readonly queue: (string | { command: string; input: string })[] = [];

  constructor(process: Process) {
    this.process = process;
  }

  print(text: string): void {
    if (this.queue.length === 0) this.process.print(text);
    else this.queue.push(text);
  }

  /** `print > name`, `>> name`, `| name`. */
  write(operator: string, name: string, text: string): void {
    if (operator === '|') return void this.pipes.set(name, (this.pipes.get(name) ?? '') + text);
    const sink = this.written.get(name) ?? fileSink(this.process, name, operator === '>>');
    if (typeof sink === 'string')
      throw new SyntaxError(`cannot open "${name}" for output (${sink})`);
    this.written.set(name, sink);
    sink.write(text);
  }

  /** Returns the records for `getline < name`, or undefined if there is no such file. */
  open(name: string, separator: string): Iterator<string, undefined> | undefined {
    const text = this.read.has(name)
      ? undefined
      : this.process.files.read(normalizePath(name, this.process.cwd));
    if (text !== undefined) this.read.set(name, splitRecords(text, separator).values());
    return this.read.get(name);
  }

  start(command: string, input = ''): void {
    this.queue.push({ command, input });
  }

  close(name: string): void {
    if (this.pipes.has(name)) this.start(name, this.pipes.get(name));
    for (const open of [this.read, this.written, this.pipes]) open.delete(name);
  }

  *finish(): Coroutine {
    for (const name of this.pipes.keys()) this.close(name);
    for (const next of this.queue) {
      if (typeof next === 'string') this.process.print(next);
      else
        yield* runCommand(this.process, ['sh', '-c', next.command], { stdin: inboxOf(next.input) });
    }
  }
}
