import type { VimContext } from './context.ts';
import { NotSimulatedError, VimError } from './errors.ts';
import type { ExCall, ExCommands } from './ex.ts';
import { type Autocommand, detectFileType, readAutocommand, readVimrc } from './vimrc.ts';

/** The settings that vim takes from defaults.vim, which it reads only if there is no ~/.vimrc. */
const DEFAULT_VIMRC = 'filetype plugin indent on | set incsearch scrolloff=5';

/** The commands that map, map without recursion, and unmap, with their modes. */
const MAP_COMMANDS = [
  ['nvo', 'map', 'no[remap]', 'unm[ap]'],
  ['n', 'nm[ap]', 'nn[oremap]', 'nun[map]'],
  ['v', 'vm[ap]', 'vn[oremap]', 'vu[nmap]'],
  ['v', 'xm[ap]', 'xn[oremap]', 'xu[nmap]'],
  ['o', 'om[ap]', 'ono[remap]', 'ou[nmap]'],
  ['i', 'im[ap]', 'ino[remap]', 'iu[nmap]'],
  ['c', 'cm[ap]', 'cno[remap]', 'cu[nmap]'],
] as const;

const wordsOf = (argument: string): string[] =>
  argument.replace(/".*/, '').match(/(\\.|\s+(?=[=?])|\S)+/g) ?? [];

/** The ex commands that a vimrc has. */
export class Configuration {
  readonly #vim: VimContext;
  readonly #autocommands: Autocommand[] = [];

  constructor(vim: VimContext) {
    this.#vim = vim;
  }

  /** Yields the vimrc's commands. After they have run, it yields those that set up the file. */
  *startup(rc: string | undefined, name: string): Generator<string> {
    yield* readVimrc(rc ?? DEFAULT_VIMRC);
    yield `set filetype=${detectFileType(name)}`;
    yield* this.#matching('name', name);
  }

  commands(): ExCommands {
    const vim = this.#vim;
    const { features, mappings } = vim;
    const mapCommands = MAP_COMMANDS.map(([modes, map, noremap, unmap]): ExCommands => ({
      [map]: ({ argument, isForced }: ExCall) =>
        mappings.add(isForced ? 'ic' : modes, argument, true),
      [noremap]: ({ argument, isForced }: ExCall) =>
        mappings.add(isForced ? 'ic' : modes, argument, false),
      [unmap]: ({ argument, isForced }: ExCall) =>
        mappings.remove(isForced ? 'ic' : modes, argument),
    }));
    return {
      ...(Object.assign({}, ...mapCommands) as ExCommands),
      'se[t]': ({ argument }) => this.#set(argument),
      'setl[ocal]': ({ argument }) => this.#set(argument),
      'setf[iletype]': ({ argument }) => this.#set(`filetype=${argument}`),
      'sy[ntax]'({ argument }) {
        if (!/^(on|enable|off)\b/.test(argument))
          throw new NotSimulatedError(`:syntax ${argument}`);
        features.syntax = !argument.startsWith('off');
      },
      'filet[ype]'({ argument }) {
        const words = wordsOf(argument);
        const isOn = words.at(-1) === 'on';
        if (!isOn && words.at(-1) !== 'off') throw new NotSimulatedError(`:filetype ${argument}`);
        for (const part of ['plugin', 'indent'] as const) {
          if (words.includes(part) || words[0] === 'off') features[part] = isOn;
        }
      },
      let({ argument }) {
        const leader = /^(?:g:)?mapleader\s*=\s*(["'])\\?(.+?)\1/.exec(argument)?.[2];
        if (leader === undefined) throw new NotSimulatedError(`:let ${argument}`);
        mappings.leader = leader;
      },
      // A group, and `:autocmd!` in it, only keep a second `:source` from adding its commands twice.
      'aug[roup]': () => {},
      'au[tocmd]': ({ argument }) => {
        if (argument !== '') this.#autocommands.push(readAutocommand(argument));
      },
      'so[urce]': ({ argument }) =>
        /\/defaults\.vim\s*$/.test(argument)
          ? vim.runEx(DEFAULT_VIMRC)
          : this.#source(argument.trim()),
      'h[elp]': () => vim.say(vim.texts.help),
    };
  }

  async #source(argument: string): Promise<void> {
    const host = this.#vim.host();
    const { text } = await host.read(
      argument.replace('$MYVIMRC', '~/.vimrc').replace('%', host.file.name ?? ''),
    );
    if (text === undefined) throw new VimError(`E484: Can't open file ${argument}`);
    this.#vim.runScript(readVimrc(text), argument);
  }

  #set(argument: string): void {
    const vim = this.#vim;
    const { options, features } = vim;
    const before = options.values.filetype;
    const words = wordsOf(argument);
    const answers = words.flatMap(
      (word) => vim.guard(() => options.set(word.replace(/\s/g, ''))) ?? [],
    );
    if (words.length === 0) answers.push(...options.listChanged());
    if (answers.length > 0) vim.say(answers.join('  '));
    const { filetype } = options.values;
    if (filetype === before) return;
    if (filetype === 'yaml' && features.plugin) this.#set('expandtab shiftwidth=2 softtabstop=2');
    for (const command of this.#matching('type', filetype)) vim.runEx(command);
  }

  #matching(subject: Autocommand['subject'], value: string): string[] {
    return this.#autocommands
      .filter((each) => each.subject === subject && each.pattern.test(value))
      .map(({ command }) => command);
  }
}
