/** nano's key bindings. Its messages are in English, like every program's output. */
import type { Key } from '../key-mode.ts';
import { isText } from '../terminal-keys.ts';
import { NanoBuffer, type TextArea } from './buffer.ts';
import { NanoFiles, type NanoHost } from './files.ts';
import { nameOf, StatusLine } from './prompt.ts';
import { NanoSearch } from './search.ts';
import { type NanoFlag, type NanoSettings, readSettings } from './settings.ts';

/** Actions by the names of their keys, which are separated by spaces. */
type Bindings = Readonly<Record<string, (nano: Nano) => void>>;

const COMMANDS: Bindings = {
  'ArrowLeft ^B': ({ buffer }) => buffer.moveTo(buffer.beside(-1)),
  ArrowRight: ({ buffer }) => buffer.moveTo(buffer.beside(1)),
  'ArrowUp ^P': ({ buffer }) => buffer.moveLines(-1),
  'ArrowDown ^N': ({ buffer }) => buffer.moveLines(1),
  '^ArrowLeft M-ArrowLeft': ({ buffer }) => buffer.moveTo(buffer.wordStart(-1)),
  '^ArrowRight M-ArrowRight': ({ buffer }) => buffer.moveTo(buffer.wordStart(1)),
  'Home ^A': ({ buffer }) => buffer.moveTo(buffer.lineStart()),
  'End ^E': ({ buffer }) => buffer.moveTo(buffer.lineEnd()),
  'PageUp ^Y': ({ buffer }) => buffer.moveLines(2 - buffer.area.rows),
  'PageDown ^V': ({ buffer }) => buffer.moveLines(buffer.area.rows - 2),
  '^Home M-\\': ({ buffer }) => buffer.goTo(1),
  '^End M-/': ({ buffer }) => buffer.goTo(-1),
  '^_ ^/ M-G': ({ search }) => search.askForLine(),
  '^W ^F': ({ search }) => search.ask('forward'),
  '^Q': ({ search }) => search.ask('backward'),
  'M-W M-F': ({ search }) => search.next(1),
  'M-Q M-B': ({ search }) => search.next(-1),
  'M-A ^6 ^^': ({ buffer, status }) => {
    buffer.isMarked = !buffer.isMarked;
    buffer.area.select(buffer.area.cursor, buffer.area.cursor);
    status.message = buffer.isMarked ? 'Mark Set' : 'Mark Unset';
  },
  'M-6 M-^': ({ buffer }) => buffer.cut(true),
  '^C': (nano) => (nano.status.message = nano.location),
  '^G': (nano) => (nano.isHelpOpen = true),
  '^L': ({ buffer }) => buffer.moveTo(buffer.area.cursor),
  '^X': ({ files }) => files.exit(),
  'M-N M-#': (nano) => nano.toggle('linenumbers'),
  'M-I': (nano) => nano.toggle('autoindent'),
  'M-O': (nano) => nano.toggle('tabstospaces'),
  'M-C': (nano) => nano.toggle('constantshow'),
};

/** The keys that `nano -v` refuses. */
const EDITS: Bindings = {
  'Enter ^M': ({ buffer }) => buffer.breakLine(),
  'Tab ^I': ({ buffer }) => (buffer.isShifted ? buffer.unindent() : buffer.tab()),
  'Backspace ^H': ({ buffer }) => buffer.deleteTo(buffer.beside(-1)),
  'Delete ^D': ({ buffer }) => buffer.deleteTo(buffer.beside(1)),
  'M-Backspace ^Backspace': ({ buffer }) => buffer.deleteTo(buffer.wordStart(-1)),
  '^Delete': ({ buffer }) => buffer.deleteTo(buffer.wordStart(1)),
  '^K': ({ buffer }) => buffer.cut(false),
  '^U': ({ buffer, status }) => {
    if (buffer.cutText === '') status.message = 'Cutbuffer is empty';
    else buffer.insert(buffer.cutText);
  },
  'M-}': ({ buffer }) => buffer.indent(),
  'M-{': ({ buffer }) => buffer.unindent(),
  'M-3': ({ buffer }) => buffer.toggleComment(),
  'M-U': ({ buffer }) => buffer.area.undo(),
  'M-E': ({ buffer }) => buffer.area.redo(),
  '^\\ M-R': ({ search }) => search.ask('replace'),
  '^O': ({ files }) => files.askToWrite(),
  '^S': ({ files }) => files.save(),
  '^R': ({ files, buffer }) => files.askToInsert(buffer),
};

/** The help lines, column by column. A browser keeps ^W for itself. */
const HELP_ENTRIES =
  '^G Help,^X Exit,^O Write Out,^R Read File,^F Where Is,^\\ Replace,^K Cut,^U Paste,^C Location,^/ Go To Line,M-U Undo,M-E Redo,M-A Set Mark,M-6 Copy'.split(
    ',',
  );

const lookUp = (bindings: Bindings, name: string): Bindings[string] | undefined =>
  Object.entries(bindings).find(([names]) => names.split(' ').includes(name))?.[1];

export class Nano {
  readonly status = new StatusLine();
  readonly settings: NanoSettings;
  readonly buffer: NanoBuffer;
  readonly search: NanoSearch;
  readonly files: NanoFiles;
  isHelpOpen = false;
  readonly #host: NanoHost;
  /** The last key's name, or `text` if it typed a character. */
  #last = '';
  #isAfterEscape = false;

  constructor(host: NanoHost, area: TextArea) {
    this.#host = host;
    this.settings = readSettings(host.file);
    this.buffer = new NanoBuffer(area, this.settings);
    this.search = new NanoSearch(this.buffer, this.status);
    this.files = new NanoFiles(host, this.status);
    const ignored = this.settings.ignored.join(', ');
    this.status.message = ignored
      ? `.nanorc: not simulated in Kubarium: ${ignored}`
      : this.files.openingMessage;
    const start = host.file.args.find((word) => word.startsWith('+'));
    if (start !== undefined && host.file.index === 0) this.search.goTo(start.slice(1) || '-1');
  }

  get helpEntries(): readonly string[] {
    const { prompt } = this.status;
    if (prompt) return [...Object.keys(prompt.choices ?? {}), '^C Cancel'];
    return this.isHelpOpen ? ['^X Close'] : HELP_ENTRIES;
  }

  get location(): string {
    const { buffer } = this;
    const { text, cursor } = buffer.area;
    const { line, column } = buffer.position;
    const part = (at: number, of: number): string =>
      `${at}/${of} (${Math.floor((100 * at) / (of || 1))}%)`;
    return `line ${part(line, text.split('\n').length)}, col ${part(column, buffer.lineEnd() - buffer.lineStart() + 1)}, char ${part(cursor, text.length)}`;
  }

  toggle(flag: NanoFlag): void {
    this.settings[flag] = !this.settings[flag];
    this.status.message = `${flag} ${this.settings[flag] ? 'enabled' : 'disabled'}`;
  }

  press(pressed: Key): void {
    // Esc and then a character is the same as Alt with it.
    const key = this.#isAfterEscape && isText(pressed) ? { ...pressed, altKey: true } : pressed;
    this.#isAfterEscape = key.key === 'Escape' && !this.isHelpOpen;
    if (this.#isAfterEscape) return;
    const name = isText(key) ? 'text' : nameOf(key);
    const isRepeated = name === this.#last && /^(text|Backspace|Delete|\^K)$/.test(name);
    if (!isRepeated || this.status.prompt) this.buffer.area.endUndoGroup();
    if (name !== this.#last) this.buffer.cutAt = undefined;
    this.#last = name;
    this.buffer.isShifted = key.shiftKey === true && key.key.length > 1;
    this.status.message = '';
    if (this.isHelpOpen) this.isHelpOpen = !/^(\^[XGC]|Q|Escape)$/.test(nameOf(key));
    else if (this.status.prompt) this.status.press(nameOf(key), isText(key) ? key.key : '');
    else this.#run(name, key);
    if (this.settings.constantshow) this.status.message ||= this.location;
    this.#host.redraw();
  }

  #run(name: string, { key }: Key): void {
    const edit = name === 'text' ? () => this.buffer.insert(key) : lookUp(EDITS, name);
    const action = edit ?? lookUp(COMMANDS, name);
    if (edit && this.#host.file.isViewOnly) this.status.message = 'Key is invalid in view mode';
    else if (action) action(this);
    else this.status.message = `${name} is not simulated in Kubarium`;
  }
}
