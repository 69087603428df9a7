/** nano's questions and messages for writing a file, inserting one, and exiting. */
import type { KeyModeHost } from '../key-mode.ts';
import type { NanoBuffer } from './buffer.ts';
import { counted, type StatusLine } from './prompt.ts';

export interface NanoHost extends Pick<
  KeyModeHost,
  'file' | 'text' | 'isModified' | 'write' | 'read' | 'open' | 'quit'
> {
  /** Shows the title, the status line and the help lines anew. */
  redraw(): void;
}

const linesOf = (text: string): string => counted(text.match(/.*\n|.+/g)?.length ?? 0, 'line');

export class NanoFiles {
  name: string | undefined;
  readonly #host: NanoHost;
  readonly #status: StatusLine;

  constructor(host: NanoHost, status: StatusLine) {
    this.#host = host;
    this.#status = status;
    this.name = host.file.name;
  }

  get openingMessage(): string {
    const { name, text, isNew, isReadable, isWritable } = this.#host.file;
    if (name === undefined) return '';
    if (!isReadable) return `Error reading ${name}: Permission denied`;
    if (!isWritable) return `File '${name}' is unwritable`;
    return isNew ? 'New File' : `Read ${linesOf(text)}`;
  }

  save(): void {
    if (this.name === undefined) this.askToWrite();
    else void this.#write(this.name, false);
  }

  askToWrite(exits = false, text = this.name): void {
    const submit = (name: string): void => {
      if (name === '') this.#status.message = 'Cancelled';
      else void (name === this.name ? this.#write(name, exits) : this.#writeOther(name, exits));
    };
    this.#status.ask({ label: 'File Name to Write:', submit }, text);
  }

  askToInsert(buffer: NanoBuffer): void {
    const insert = async (name: string): Promise<void> => {
      const { text, error } = await this.#host.read(name);
      if (text !== undefined) buffer.insert(text);
      this.#status.message =
        text === undefined ? `Error reading ${name}: ${error}` : `Read ${linesOf(text)}`;
      this.#host.redraw();
    };
    this.#status.ask({ label: 'File to insert [from ./]:', submit: (name) => void insert(name) });
  }

  exit(): void {
    if (!this.#host.isModified()) return this.#close();
    const choices = { 'Y Yes': () => this.askToWrite(true), 'N No': () => this.#close() };
    this.#status.ask({ label: 'Save modified buffer?', choices });
  }

  #close(): void {
    const { names, index } = this.#host.file;
    const next = names[index + 1];
    if (next === undefined) this.#host.quit();
    else this.#host.open(next);
  }

  async #writeOther(name: string, exits: boolean): Promise<void> {
    const exists = (await this.#host.read(name)).text !== undefined;
    if (!exists && this.name === undefined) return this.#write(name, exits);
    this.#status.ask({
      label: exists ? `File "${name}" exists; OVERWRITE?` : 'Save file under DIFFERENT NAME?',
      choices: {
        'Y Yes': () => void this.#write(name, exits),
        'N No': () => this.askToWrite(exits, name),
      },
    });
    this.#host.redraw();
  }

  async #write(path: string, exits: boolean): Promise<void> {
    const error = await this.#host.write({ path, renames: true });
    this.#status.message = error
      ? `Error writing ${path}: ${error}`
      : `Wrote ${linesOf(this.#host.text())}`;
    if (!error) this.name = path;
    if (!error && exits) this.#close();
    this.#host.redraw();
  }
}
