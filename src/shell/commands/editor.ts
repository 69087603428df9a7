/**
 * `vi`, `vim`, `view`, `nano` and `editor`. The page shows the file and handles the keys: the trace
 * entry `editing` describes the file, and the input `edited` brings the page's requests. As lines on
 * standard input, a few ex commands work: `:wq`, `:q!`, and `sed` commands such as `:%s/a/b/`.
 */
import { type EditorState, type EditRequest, openEditors } from '../../host/terminals/editing.ts';
import { type Process, type Program, select } from '../../host/index.ts';
import type { Coroutine, TraceRecord } from '../../kernel/index.ts';
import { nanoOptions } from '../../lib/terminal/nano-options.ts';
import { command, type CommandOptions, failWith, type ParsedArgs } from '../command.ts';
import { EditorFile, readFile } from './editor-file.ts';
import { applySedScript } from './sed/index.ts';
import { hasCorrection } from '../../lib/corrections.ts';

type Invocation = Pick<EditorState, 'program' | 'args' | 'rc' | 'names' | 'isViewOnly'>;

function invocationOf(process: Process, { operands, has, value }: ParsedArgs): Invocation {
  const { env, parent } = process;
  const { name } = process.program;
  const isFallback = parent?.program.name === 'kubectl' && !env['KUBE_EDITOR'] && !env['EDITOR'];
  const keys = name === 'nano' ? name : 'vim';
  const hasRc = !has('I') && !has('clean');
  return {
    program: name === 'editor' || isFallback ? 'default' : keys,
    args: process.args.slice(1),
    rc: hasRc ? readFile(process, value('u') ?? `~/.${keys}rc`).text : undefined,
    names: [...new Set(operands)].filter((word) => !word.startsWith('+')),
    isViewOnly: name === 'view' || has('R') || has('v'),
  };
}

/** Shows the file in the page until the process exits. Returns a function that reports changes. */
function show(
  process: Process,
  file: EditorFile,
  invocation: Invocation,
): (change: Partial<EditorState>) => void {
  const { machine, site } = process;
  const record = (isOpen: boolean, change?: Partial<EditorState>): TraceRecord => {
    const state = { ...invocation, ...file.state, terminal: process.tty?.screen, ...change };
    return { type: 'editing', machine: machine.name, path: file.path, isOpen, file: state };
  };
  openEditors(machine).add(file);
  site.trace(record(true));
  process.onExit(() => {
    openEditors(machine).delete(file);
    site.trace(record(false));
  });
  return (change) => site.report(record(true, change));
}

function* edit(process: Process, words: ParsedArgs): Coroutine<number> {
  if (process.tty === undefined) {
    process.printError('Vim: Error reading input, exiting...\n');
    return 1;
  }
  if (!/^[1-9]\d?$/.test(words.value('T') ?? '8'))
    return failWith(process, `Requested tab size "${words.value('T')}" is invalid`);
  const invocation = invocationOf(process, words);
  const file = new EditorFile(process, invocation.names[0]);
  const report = show(process, file, invocation);
  const save = (whole: string): void => {
    if (process.files.write(file.path, whole) !== undefined)
      process.printError(`"${file.name}" E212: Can't open file for writing\n`);
  };
  process.print(
    `"${file.name ?? ''}" ${file.text.split('\n').length - 1}L, ${file.text.length}B\n`,
  );
  process.print(':');
  for (;;) {
    const found = yield* select([file.requests, process.stdin]);
    if (found?.index === 0) {
      const request = found.value as EditRequest;
      if (request.action === undefined || request.action === 'quit') {
        // `quit` erases the unused prompt.
        process.print(request.action === undefined ? '\n' : '\r \n');
        if (request.text !== undefined) save(request.text);
        return (request.status ?? 0) & 255;
      }
      report({ reply: { ...(yield* file.handle(request)), id: request.id } });
      continue;
    }
    const line = (found?.value as string | undefined)?.trim().replace(/^:/, '') ?? 'q';
    if (/^c?q!?$/.test(line)) return Number(line.startsWith('c'));
    if (!/^(wq?|x)!?$/.test(line)) file.replaceText(yield* runExCommand(process, line, file.text));
    else if (invocation.isViewOnly && !line.endsWith('!'))
      process.print("E45: 'readonly' option is set (add ! to override)\n");
    else {
      save(file.text);
      if (!/^w!?$/.test(line)) return 0;
    }
    report({});
    process.print(':');
  }
}

/** Rewrites `g/PATTERN/d`, and its inverses `v` and `g!`, for sed, whose `g` has another meaning. */
function globalAsSed(line: string): string {
  const [, name, pattern, rest] = /^(g!?|v)(\/(?:\\.|[^\\/])*\/)(.*)$/.exec(line) ?? [];
  return name === undefined ? line : `${pattern}${name === 'g' ? '' : '!'}${rest}`;
}

/** Runs one ex command. Without an address it applies to all lines, like `%`. */
function* runExCommand(process: Process, line: string, text: string): Coroutine<string> {
  if (line === '') return text;
  if (line === '%p' || line === 'p') {
    process.print(text);
    return text;
  }
  const typed = line.replace(/^%/, '');
  const script = hasCorrection(process.machine, 'exGlobal') ? globalAsSed(typed) : typed;
  const edited = yield* applySedScript(process, text, script);
  if (edited === undefined) process.print(`E492: Not an editor command: ${line}\n`);
  return edited ?? text;
}

const vimOptions: CommandOptions = {
  simulated: 'R c= u= clean',
  noEffect: 'N n X',
  unknown: (written) => `vim: ${written} is not simulated in Kubarium`,
};

export const editors: readonly Program[] = [
  ...['vi', 'vim', 'view'].map((name) => command(name, vimOptions, edit)),
  command('nano', nanoOptions, edit),
  command('editor', { simulated: '' }, edit),
];
