/** The file that an editor's process has open, and the page's requests about it. */
import type {
  EditorState,
  EditReply,
  EditRequest,
  OpenEditor,
} from '../../host/terminals/editing.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import { Inbox, type Process, normalizePath, select } from '../../host/index.ts';
import { processGroupOf } from '../../host/terminals/terminal.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { argvFor, findProgram } from '../processes/find-program.ts';
import { ShellState } from '../state.ts';
import { Collector } from '../streams/streams.ts';

const pathOf = (process: Process, name: string): string =>
  normalizePath(
    name.startsWith('~/') ? (process.env['HOME'] ?? '') + name.slice(1) : name,
    process.cwd,
  );

/** Reads a file with the user's permissions. Its name may start with `~/`. */
export function readFile(process: Process, name: string): EditReply {
  const path = pathOf(process, name);
  if (process.files.isUnreadable(path)) return { error: errnoMessage('EACCES') };
  const entry = process.files.stat(path);
  if (entry?.type === 'file') return { text: entry.text };
  return { error: errnoMessage(entry === undefined ? 'ENOENT' : 'EISDIR') };
}

/** Returns a standard input that has this text and then ends. */
export function inputOf(text: string): Inbox<string> {
  const stdin = new Inbox<string>();
  if (text !== '') stdin.push(text);
  stdin.close();
  return stdin;
}

export class EditorFile implements OpenEditor {
  readonly requests = new Inbox<EditRequest>();
  readonly pid: number;
  name: string | undefined;
  /** The text that was last read or written. */
  text = '';
  /** The same, without the changes of ex commands. */
  private onDisk = '';
  private openedAt = 0;
  private readonly process: Process;

  constructor(process: Process, name: string | undefined) {
    this.process = process;
    this.pid = process.pid;
    this.open(name);
  }

  get path(): string {
    return pathOf(this.process, this.name ?? 'noname');
  }

  get state(): Pick<EditorState, 'pid' | 'name' | 'text' | 'openedAt' | 'isNew' | 'problem'> {
    const { pid, name, text, openedAt, problem } = this;
    const isNew = this.process.files.stat(this.path) === undefined;
    return { pid, name, text, openedAt, isNew, problem };
  }

  private get problem(): EditorState['problem'] {
    const { files } = this.process;
    if (this.name === undefined) return undefined;
    const entry = files.stat(this.path);
    if (entry?.type === 'directory') return 'directory';
    if (files.isUnreadable(this.path)) return 'unreadable';
    const parent = normalizePath('..', this.path);
    if (files.stat(parent)?.type !== 'directory') return 'no-directory';
    return files.mayWrite(entry === undefined ? parent : this.path) ? undefined : 'unwritable';
  }

  /** Performs a request that leaves the editor open. */
  *handle({
    action,
    target = this.name,
    text = '',
    stdin = '',
    keepsChanges,
  }: EditRequest): Coroutine<EditReply> {
    if (action === 'open') {
      this.open(target);
      return {};
    }
    if (action === 'interrupt') return { error: 'Interrupted' };
    if (target === undefined) return { error: 'No file name' };
    if (action === 'read') return readFile(this.process, target);
    if (action === 'run') return yield* this.run(target, stdin);
    const path = pathOf(this.process, target);
    if (keepsChanges && path === this.path && this.hasChanged(text)) return { hasChanged: true };
    const error = this.process.files.write(path, text);
    if (error !== undefined) return { error: errnoMessage(error) };
    if (action === 'save-as' || this.name === undefined) this.name = target;
    if (path === this.path) this.text = this.onDisk = text;
    return {};
  }

  /** Whether the file has a text that this editor has not seen, and would not write. */
  private hasChanged(next: string): boolean {
    const { text } = readFile(this.process, this.path);
    return text !== undefined && ![this.onDisk, this.text, next].includes(text);
  }

  private open(name: string | undefined): void {
    this.name = name;
    this.onDisk = readFile(this.process, this.path).text ?? '';
    this.replaceText(this.onDisk);
  }

  /** Makes the page start over with this text. */
  replaceText(text: string): void {
    this.text = text;
    this.openedAt = this.process.site.now;
  }

  /** Runs a shell command without a terminal, until it exits or the next request arrives. */
  private *run(line: string, stdin: string): Coroutine<EditReply> {
    const { process } = this;
    const shell = process.env['SHELL'] || 'sh';
    const found = findProgram(process, new ShellState(process.env, []), shell);
    if (typeof found === 'string') return { text: `${shell}: ${found}\n`, status: 127 };
    const stdout = new Collector();
    const child = process.machine.spawn({
      program: found.program,
      args: argvFor(found, [shell, '-c', line]),
      parent: process,
      stdin: inputOf(stdin),
      stdout,
    });
    const ended = yield* select([child.exit, this.requests]);
    if (ended?.index === 1) {
      for (const each of processGroupOf([child])) each.kill('SIGKILL');
      const request = ended.value as EditRequest;
      if (request.action !== 'interrupt') this.requests.push(request);
    }
    // `:w !sudo tee %` has saved the text.
    if (process.files.read(this.path) === stdin) this.text = stdin;
    return { text: stdout.text, status: child.exitCode ?? 1 };
  }
}
