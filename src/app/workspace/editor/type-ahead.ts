/**
 * Keeps fast typing in order while a terminal changes between its shell and an editor. Keys are held
 * while an editor starts, writes or exits, and then go to whichever of the two reads next.
 */
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { shell } from '../console/console.svelte.ts';
import type { ConsoleTerminal, EditorInput } from '../console/terminal.svelte.ts';
import { isInputMethodKey } from '../layout/shortcuts.ts';
import { opensEditor } from './editor-command.ts';
import type { Key } from './key-mode.ts';
import { encodeKey, keyOf, parseKeys } from './terminal-keys.ts';

/** An editor, as far as keys are concerned. */
export interface KeyTarget {
  /** False while it loads, waits for its process, or exits. */
  readonly isReady: boolean;
  focus(): void;
  press(key: Key): void;
  /** Handles Ctrl+C while it is not ready. Returns whether that stopped a command. */
  interrupt(): boolean;
}

/** Real ms after which held keys go to the terminal, if neither an editor nor a prompt has appeared. */
const MAX_WAIT_MS = 8000;
/** After a command that was itself typed ahead, a prompt may be the one before it. It must last this long. */
const SETTLE_MS = 1000;
const POLL_MS = 25;

// oxlint-disable-next-line no-control-regex
const PROMPT = /[$#>] (?:\x1b\[[\d;?]*[A-Za-z])*$/;

class TypeAhead implements EditorInput {
  editor: KeyTarget | undefined;
  /** The keys since the last line or prompt, in case that line opens an editor through an alias. */
  #recent: Key[] = [];
  /** Keys, and pasted or composed texts. */
  #held: (Key | string)[] = [];
  #timer: ReturnType<typeof setInterval> | undefined;
  #transcriptAtLine: string | undefined;
  readonly terminal: ConsoleTerminal;

  constructor(terminal: ConsoleTerminal) {
    this.terminal = terminal;
    terminal.editorInput = this;
    terminal.feed.subscribe((_text, isWhole) => {
      if (isWhole || this.#hasPrompted) this.#recent = [];
    });
  }

  get #hasFile(): boolean {
    return this.terminal.file !== undefined;
  }

  get #transcript(): string {
    return this.terminal.feed.transcript;
  }

  /** Whether the shell, also a remote one, has prompted since the last line. */
  get #hasPrompted(): boolean {
    const text = this.#transcript;
    return (
      text !== this.#transcriptAtLine &&
      (this.terminal.feed.isAtPrompt || PROMPT.test(text.slice(-40)))
    );
  }

  /** Whether an editor has the terminal, or is expected to. */
  get isTaken(): boolean {
    return this.#hasFile || (this.#timer !== undefined && !this.terminal.pagerRows);
  }

  get isDone(): boolean {
    return this.#held.length === 0 && this.editor?.isReady !== false;
  }

  onLine(text: string): void {
    if (opensEditor(text)) this.expect(this.#hasPrompted ? 0 : SETTLE_MS);
    this.#transcriptAtLine = this.#transcript;
    this.#recent = [];
  }

  onShellKey(key: Key): void {
    if (!this.#hasPrompted && !this.terminal.pagerRows) this.#recent.push(key);
  }

  /** Holds the keys until an editor or a prompt appears. */
  expect(settleMs = 0): void {
    clearInterval(this.#timer);
    let [waited, settled] = [0, 0];
    this.#timer = setInterval(() => {
      if (lifecycle.isResuming) return;
      if (lifecycle.isOpening) this.#held = [];
      if (this.#hasFile) return;
      waited += POLL_MS;
      settled = this.#hasPrompted ? settled + POLL_MS : 0;
      if (settled > settleMs || waited > MAX_WAIT_MS) this.release();
    }, POLL_MS);
  }

  attach(editor: KeyTarget): void {
    this.editor = editor;
    // After a rewind, the last line is not the one that opened this editor.
    this.#transcriptAtLine = undefined;
    if (this.#recent.length > 0) this.terminal.editor.set('');
    this.#held.unshift(...this.#recent.splice(0));
    this.#stopExpecting();
  }

  detach(editor: KeyTarget): void {
    if (this.editor !== editor) return;
    this.editor = undefined;
    // Keys for an editor that was killed must not run as commands.
    if (!this.isTaken || lifecycle.isOpening) this.#held = [];
  }

  add(input: Key | string): void {
    const isInterrupt = (typeof input === 'string' ? input : encodeKey(input)) === '\x03';
    if (isInterrupt && this.editor?.interrupt()) return;
    if (isInterrupt && !this.#hasFile) {
      this.#held = [input];
      return this.release();
    }
    this.#held.push(input);
    this.flush();
  }

  /** Passes the held keys to the editor, for as long as it is ready. */
  flush(): void {
    while (this.editor?.isReady) {
      const next = this.#held.shift();
      if (next === undefined) return;
      if (typeof next === 'string') this.#held = [...parseKeys(next), ...this.#held];
      else this.editor.press(next);
    }
  }

  #stopExpecting(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  /** Passes the held keys to the shell, until they start another editor. */
  release(): void {
    this.#stopExpecting();
    while (!this.isTaken) {
      const next = this.#held.shift();
      if (next === undefined) return;
      const data = typeof next === 'string' ? next : encodeKey(next);
      if (data !== '\x1b') this.terminal.handleInput(data);
    }
  }
}

const queues = shell.all.map((terminal) => new TypeAhead(terminal));

/** Returns the queue of the terminal with this name, or else the active one's. */
export const typeAheadOf = (name?: string): TypeAhead =>
  queues.find(({ terminal }) => terminal.feed.terminal === name) ??
  (queues[shell.active.number - 1] as TypeAhead);

export const editorKeys = {
  /** Types into the editor that is open or about to open. Resolves when the keys have been handled. */
  async type(data: string): Promise<void> {
    const typeAhead = typeAheadOf(world.openFiles.at(-1)?.terminal);
    if (!typeAhead.isTaken) typeAhead.expect(SETTLE_MS);
    typeAhead.add(data);
    while (!typeAhead.isDone) await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  },
};

const isInTerminal = (target: Element): boolean =>
  target === document.body || target.closest('.xterm, .plain input') !== null;

/** Returns the queue that must get an event's input, because the focused element cannot handle it now. */
function queueFor(event: Event): TypeAhead | undefined {
  const target = event.target as Element;
  if (isInTerminal(target)) return typeAheadOf().isTaken ? typeAheadOf() : undefined;
  const terminal = target.closest<HTMLElement>('[data-editor-of]')?.dataset['editorOf'];
  return terminal === undefined || typeAheadOf(terminal).isDone ? undefined : typeAheadOf(terminal);
}

function hold(event: Event, input: Key | string): boolean {
  const queue = queueFor(event);
  if (queue === undefined) return false;
  event.preventDefault();
  event.stopPropagation();
  queue.add(input);
  return true;
}

function onKeyDown(event: KeyboardEvent): void {
  const key = keyOf(event);
  if (key === undefined || isInputMethodKey(event)) return;
  // Ctrl+Shift+V pastes.
  if ((key.ctrlKey && key.key === 'V') || hold(event, key)) return;
  if (isInTerminal(event.target as Element)) typeAheadOf().onShellKey(key);
}

// On the document, so that the keys that the page captures on the window come first.
document.addEventListener('keydown', onKeyDown, true);
document.addEventListener(
  'paste',
  (event) => hold(event, `\x1b[200~${event.clipboardData?.getData('text') ?? ''}\x1b[201~`),
  true,
);
