/** The ex commands that write, read and leave files, and run shell commands. */
import type { VimContext } from './context.ts';
import { NotSimulatedError, VimError } from './errors.ts';
import type { ExCall, ExCommands } from './ex.ts';

const splitLines = (text: string): string[] =>
  text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/);

export const formatSize = (text: string): string =>
  `${splitLines(text).length}L, ${new TextEncoder().encode(text).length}B`;

export function fileCommands(vim: VimContext): ExCommands {
  const { buffer, options } = vim;
  const { file } = vim.host();
  let { name, isNew } = file;
  let hasWarnedOfMore = false;

  const textOf = ({ first, last, hasRange }: ExCall): string =>
    hasRange ? `${buffer.lines.slice(first, last + 1).join('\n')}\n` : vim.host().text();

  /** Replaces `%` with the file's name. */
  const expand = (text: string): string =>
    text.trim().replace(/\\?%/g, (token) => {
      if (token !== '%') return '%';
      if (name === undefined) throw new VimError('E32: No file name');
      return name;
    });

  const pathOf = (argument: string): string => expand(argument || '%').replaceAll('\\ ', ' ');

  function requireSaved({ isForced }: ExCall): void {
    if (!isForced && vim.host().isModified())
      throw new VimError('E37: No write since last change (add ! to override)');
  }

  async function showOutput(command: string, input?: string): Promise<void> {
    const { output, status } = await vim.host().run(expand(command), input);
    vim.say(
      [...splitLines(output), ...(status === 0 ? [] : [`shell returned ${status}`])].join('\n'),
    );
  }

  async function write(call: ExCall): Promise<void> {
    const { argument, isForced } = call;
    if (argument.startsWith('!')) return showOutput(argument.slice(1), textOf(call));
    if (/^(>>|\+\+)/.test(argument)) throw new NotSimulatedError(`:w ${argument}`);
    const [host, path, text] = [vim.host(), pathOf(argument), textOf(call)];
    const isOwn = path === name;
    const isWhole = text === host.text();
    const creates = isOwn ? isNew : (await host.read(path)).text === undefined;
    if (!isForced) {
      if (isOwn && options.values.readonly)
        throw new VimError("E45: 'readonly' option is set (add ! to override)");
      if (isOwn && !isWhole) throw new VimError('E140: Use ! to write partial buffer');
      if (!isOwn && !creates) throw new VimError('E13: File exists (add ! to override)');
    }
    const error = await host.write({ ...(isOwn ? {} : { path }), ...(isWhole ? {} : { text }) });
    if (error !== undefined)
      throw new VimError(`"${path}" E212: Can't open file for writing: ${error}`);
    name ??= path;
    if (path === name) isNew = options.values.readonly = false;
    return vim.say(`"${path}" ${creates ? '[New] ' : ''}${formatSize(text)} written`);
  }

  async function update(call: ExCall): Promise<void> {
    if (vim.host().isModified()) await write(call);
  }

  function exit(status = 0): void {
    vim.host().quit(status);
    vim.fail();
  }

  function quit({ isForced }: ExCall): void {
    const more = file.names.length - file.index - 1;
    if (more <= 0 || isForced || hasWarnedOfMore) return exit();
    hasWarnedOfMore = true;
    throw new VimError(`E173: ${more} more file${more === 1 ? '' : 's'} to edit`);
  }

  function open(call: ExCall, path: string): void {
    requireSaved(call);
    vim.host().open(path);
  }

  function openNeighbour(call: ExCall, step: number): void {
    const path = file.names[file.index + step];
    if (path !== undefined) return open(call, path);
    throw new VimError(
      step > 0 ? 'E165: Cannot go beyond last file' : 'E164: Cannot go before first file',
    );
  }

  async function read({ argument, isForced, isAtTop, last }: ExCall): Promise<void> {
    const isCommand = isForced || argument.startsWith('!');
    const text = isCommand
      ? (await vim.host().run(expand(argument.replace(/^!/, '')))).output
      : (await vim.host().read(pathOf(argument))).text;
    if (text === undefined) throw new VimError(`E484: Can't open file ${pathOf(argument)}`);
    if (text === '') return;
    const below = isAtTop ? -1 : last;
    buffer.insertLines(below, splitLines(text));
    if (!isCommand) buffer.setCursor(buffer.textStart(below + 1));
  }

  async function filter(call: ExCall): Promise<void> {
    const { output, status } = await vim.host().run(expand(call.argument), textOf(call));
    if (output !== '') buffer.insertLines(call.last, splitLines(output));
    buffer.deleteLines(call.first, call.last);
    if (status !== 0) vim.say(`shell returned ${status}`);
  }

  return {
    'w[rite]': write,
    'up[date]': update,
    'wa[ll]': update,
    wq: (call) => write(call).then(() => quit(call)),
    'x[it]': (call) => update(call).then(() => quit(call)),
    'exi[t]': (call) => update(call).then(() => quit(call)),
    'wqa[ll]': (call) => update(call).then(() => exit()),
    'xa[ll]': (call) => update(call).then(() => exit()),
    'q[uit]'(call) {
      if (call.argument !== '') throw new VimError(`E488: Trailing characters: ${call.argument}`);
      requireSaved(call);
      quit(call);
    },
    'qa[ll]'(call) {
      requireSaved(call);
      exit();
    },
    'cq[uit]': () => exit(1),
    'e[dit]': (call) => open(call, pathOf(call.argument)),
    'n[ext]': (call) => openNeighbour(call, 1),
    'wn[ext]': (call) => write(call).then(() => openNeighbour(call, 1)),
    'N[ext]': (call) => openNeighbour(call, -1),
    'prev[ious]': (call) => openNeighbour(call, -1),
    'ar[gs]': () =>
      vim.say(file.names.map((each) => (each === name ? `[${each}]` : each)).join(' ')),
    'r[ead]': read,
    '!': (call) => (call.hasRange ? filter(call) : showOutput(call.argument)),
    'pw[d]': () => showOutput('pwd'),
    'f[ile]'({ argument }) {
      if (argument !== '') throw new NotSimulatedError(`:file ${argument}`);
      vim.say(
        `"${name ?? '[No Name]'}" ${vim.host().isModified() ? '[Modified] ' : ''}${buffer.lineCount()} lines`,
      );
    },
  };
}
