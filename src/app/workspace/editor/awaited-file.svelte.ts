/** A file that a program has opened and waits for: its text, and the requests to that program. */
import type { Input, OpenFile } from '../../../worker/protocol.ts';
import { saver } from '../../state/sessions/saver.ts';
import { world } from '../../state/world.svelte.ts';
import { askToConfirm } from '../../ui/ask-to-confirm.ts';
import { guide } from '../guide.ts';
import { AwaitedDraft } from './awaited-draft.ts';
import type { KeyModeFile, KeyModeHost } from './key-mode.ts';
import { messages } from './messages.ts';
import { typeAheadOf } from './type-ahead.ts';

type Request = Omit<Extract<Input, { type: 'edited' }>, 'type' | 'machine' | 'path'>;
type Reply = NonNullable<OpenFile['reply']>;
export type Keys = NonNullable<Request['keys']>;

const BOM = '\uFEFF';
const withLineFeeds = (text: string): string =>
  text.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n');

export class AwaitedFile {
  file: OpenFile;
  keys: Keys;
  /** The whole text with LF line breaks. Undefined until the draft has been looked for. */
  text = $state<string>();
  /** Whether the text came from a draft. */
  isRestored = $state(false);
  readonly draft: AwaitedDraft;
  #pending: { readonly request: Request; readonly resolve: (reply: Reply) => void } | undefined;
  /** Resolves when the last request has its reply. */
  #last: Promise<unknown> = Promise.resolve();
  #requests = 0;
  #isClosing = false;

  constructor(file: OpenFile) {
    const fallback = guide.current.hasPlainVim ? 'vim' : 'ordinary';
    this.file = $state.raw(file);
    this.keys = $state(file.program === 'default' ? fallback : file.program);
    this.draft = new AwaitedDraft(file);
    void this.draft.load(file).then((draft) => {
      this.text = withLineFeeds(draft ?? file.text);
      this.isRestored = this.isModified;
    });
  }

  get isBusy(): boolean {
    return this.#requests > 0 || this.#isClosing;
  }

  /** Returns a text as the editor shows it. vim hides the last line break, and nano adds a missing one. */
  #shown(text: string): string {
    if (this.keys === 'nano') return text.replace(/[^\n]$/, '$&\n');
    return this.keys === 'vim' ? text.replace(/\n$/, '') : text;
  }

  get shownText(): string {
    return this.#shown(this.text ?? '');
  }

  set shownText(text: string) {
    this.text = withLineFeeds(this.keys === 'vim' && text !== '' ? `${text}\n` : this.#shown(text));
    this.#storeDraft();
  }

  get isModified(): boolean {
    return this.text !== undefined && this.shownText !== this.#shown(withLineFeeds(this.file.text));
  }

  get forKeyMode(): KeyModeFile {
    const { name, names, problem, text } = this.file;
    return {
      ...this.file,
      text: withLineFeeds(text),
      isReadable: problem !== 'unreadable',
      isWritable: problem === undefined || problem === 'no-directory',
      index: Math.max(0, names.indexOf(name ?? '')),
    };
  }

  /** Takes the program's new state, which may have the reply to a request. */
  update(file: OpenFile): void {
    this.file = file;
    if (file.reply && file.reply.id === this.#pending?.request.id)
      this.#pending?.resolve(file.reply);
    this.#storeDraft();
  }

  /** Stops waiting for the program, because going back in time has taken the request away. */
  cancelRequest(): void {
    this.#isClosing = false;
    this.#pending?.resolve({ error: 'Interrupted' });
  }

  /** Writes with the file's own byte order mark and line breaks. */
  write: KeyModeHost['write'] = async ({ path, text = this.text ?? '', renames } = {}) => {
    const saved = this.file.text;
    const isCrlf = saved.includes('\r\n') && !/(^|[^\r])\n/.test(saved);
    const request: Request = {
      action: renames ? 'save-as' : 'write',
      text: (saved.startsWith(BOM) ? BOM : '') + (isCrlf ? text.replaceAll('\n', '\r\n') : text),
      ...(path !== undefined && path !== this.file.name && { target: path }),
    };
    const { replaceFile, askToReplaceFile, keptChangedFile } = messages.current;
    const reply = await this.#ask({ ...request, keepsChanges: true });
    let { error } = reply;
    if (reply.hasChanged) {
      const isWanted = await askToConfirm(replaceFile, askToReplaceFile(this.file.name ?? ''));
      error = isWanted ? (await this.#ask(request)).error : keptChangedFile;
    }
    this.isRestored &&= this.isModified;
    // The draft is gone, so only the session has the text now.
    void saver.saveNow();
    return error;
  };

  read: KeyModeHost['read'] = async (target) => {
    const reply = await this.#ask({ action: 'read', target });
    return reply.text === undefined ? reply : { text: withLineFeeds(reply.text) };
  };

  run: KeyModeHost['run'] = async (target, stdin) => {
    const reply = await this.#ask({ action: 'run', target, ...(stdin !== undefined && { stdin }) });
    return { output: reply.text ?? reply.error ?? '', status: reply.status ?? 1 };
  };

  open = (target = this.file.name): void =>
    this.#close({ action: 'open', ...(target !== undefined && { target }) });

  quit = (status = 0): void => this.#close({ action: 'quit', status });

  /** Stops the command that `run` has started. Returns false if there is none. */
  interrupt(): boolean {
    const { action, id = 0 } = this.#pending?.request ?? {};
    if (action === 'run') this.#send({ action: 'interrupt', id });
    return action === 'run';
  }

  #close(request: Request): void {
    if (this.#isClosing) return;
    this.#isClosing = true;
    this.draft.set(this.file, undefined);
    typeAheadOf(this.file.terminal).expect();
    this.interrupt();
    void this.#last.then(() => this.#send(request));
  }

  #storeDraft(): void {
    if (this.text !== undefined && !this.#isClosing)
      this.draft.set(this.file, this.isModified ? this.text : undefined);
  }

  #send(request: Request): void {
    const { machine, path, pid } = this.file;
    void world.act({ type: 'edited', machine, path, pid, keys: this.keys, ...request });
  }

  async #ask(asked: Request): Promise<Reply> {
    const send = (resolve: (reply: Reply) => void): void => {
      const request = { ...asked, id: (this.file.reply?.id ?? 0) + 1 };
      this.#pending = { request, resolve };
      this.#send(request);
    };
    this.#requests += 1;
    const replied = this.#last
      .then(() => new Promise(send))
      .finally(() => (this.#pending = undefined));
    this.#last = replied;
    const reply = await replied;
    // The caller acts on the reply before the next key: `:wq` quits.
    setTimeout(() => {
      this.#requests -= 1;
      typeAheadOf(this.file.terminal).flush();
    });
    return reply;
  }
}
