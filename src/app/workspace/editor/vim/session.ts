import type { CodeMirrorV, Pos, Vim } from '@replit/codemirror-vim-core';
import type { KeyModeHost } from '../key-mode.ts';
import { Adapter, createEngine, type Viewport } from './adapter.ts';
import { comparePositions } from './buffer.ts';
import { Configuration } from './configuration.ts';
import type { Features, Texts, VimContext } from './context.ts';
import { NotSimulatedError, VimError } from './errors.ts';
import { defineCommands, missingCommands, simplifyRange, splitCommands } from './ex.ts';
import { fileCommands, formatSize } from './file-commands.ts';
import { lineCommands } from './line-commands.ts';
import { Macros } from './macros.ts';
import { Mappings, startsWith } from './mappings.ts';
import { correctMotions } from './motions.ts';
import { correctActions } from './normal-keys.ts';
import { correctOperators } from './operators.ts';
import { Options } from './options.ts';
import { patternCommands } from './pattern-commands.ts';
import { Prompt, type PromptRequest } from './prompt.ts';
import { Search } from './search.ts';
import { StepRunner } from './step-runner.ts';
import { Typing } from './typing.ts';
import { argumentCommands } from './vimrc.ts';

/** The page, as a session sees it. */
export interface Screen extends Viewport {
  showText(text: string): void;
  draw(session: VimSession): void;
}

/** A count that only line motions may have, since no key could interrupt a long command. */
const HUGE_COUNT = /\d{5}$/;

/** One running vim. It passes each key through the mappings to the prompt, insert mode or the engine. */
export class VimSession implements VimContext {
  readonly engine: Vim;
  readonly buffer: Adapter;
  readonly cm: CodeMirrorV;
  readonly options = new Options();
  readonly features: Features = { syntax: true, plugin: false, indent: false };
  readonly mappings = new Mappings();
  readonly search: Search;
  readonly macros: Macros;
  prompt: Prompt | undefined;
  message = { text: '', isError: false };

  readonly #host: KeyModeHost;
  readonly #screen: Screen;
  readonly #texts: { readonly current: Texts };
  readonly #typing = new Typing(this);
  readonly #runner = new StepRunner(
    (error) => this.#report(error),
    () => this.#settle(),
  );
  /** Typed keys that may still become a mapping. */
  #held: string[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The keys of the unfinished command. */
  #command = '';
  /** The errors of a vimrc or of `:silent!`, which are collected and not shown. */
  #collected: unknown[] | undefined;

  constructor(host: KeyModeHost, screen: Screen, texts: { readonly current: Texts }) {
    this.#host = host;
    this.#screen = screen;
    this.#texts = texts;
    this.buffer = new Adapter(host.editor.getValue(), {
      options: this.options.values,
      viewport: screen,
      repeatKey: (key) => this.#typing.edit(key),
      repeatText: (text) => this.#typing.insert(text),
      notify: (message) => this.#notify(message),
      askPattern: (jump) => this.search.ask(jump),
    });
    this.cm = this.buffer as unknown as CodeMirrorV;
    this.engine = createEngine(this.buffer);
    this.engine.enterVimMode(this.cm);
    this.search = new Search(this);
    this.macros = new Macros(this);
    correctMotions(this);
    correctActions(this, this.#typing);
    correctOperators(this, this.#typing);
    const configuration = new Configuration(this);
    defineCommands(this, {
      ...missingCommands(this),
      ...lineCommands(this),
      ...patternCommands(this, this.search),
      ...fileCommands(this),
      ...configuration.commands(),
      'sil[ent]': ({ argument, isForced }) =>
        isForced ? void this.#collectErrors(argument) : this.runEx(argument),
    });
    this.#runner.start(() => this.#open(configuration));
  }

  get texts(): Texts {
    return this.#texts.current;
  }

  /** The keys that wait for more, for 'showcmd'. */
  get pendingKeys(): string {
    return this.#command + this.#held.join('');
  }

  /** Whether a character would be text: in insert mode, in a prompt, or after `f` or `r`. */
  get expectsText(): boolean {
    const { insertMode, expectLiteralNext } = this.buffer.state.vim;
    return (
      insertMode ||
      this.prompt !== undefined ||
      expectLiteralNext === true ||
      /[fr]$/.test(this.#command)
    );
  }

  /** Handles a key that the user has pressed. */
  press(key: string): void {
    clearTimeout(this.#timer);
    const dismisses = this.message.text.includes('\n');
    if (dismisses || this.buffer.state.vim.insertMode) this.say('');
    if (dismisses && key === '<CR>') return this.#settle();
    this.macros.recording?.keys.push(key);
    this.#held.push(key);
    this.#releaseHeld(true);
    if (this.#held.length > 0)
      this.#timer = setTimeout(() => this.#releaseHeld(false), this.options.values.timeoutlen);
  }

  /** Inserts the clipboard's text as it is, in any mode, as a terminal's bracketed paste does. */
  paste(pasted: string): void {
    const text = pasted.replace(/\r\n?/g, '\n');
    this.#releaseHeld(false);
    this.#runner.start(() => {
      const { insertMode, visualMode } = this.buffer.state.vim;
      if (this.prompt || insertMode) return this.#insert(text);
      this.feed(
        visualMode ? ['c'] : ['<Esc>', this.buffer.getCursor().ch === 0 ? 'i' : 'a'],
        false,
      );
      this.#typing.finish();
      this.#insert(text);
      return this.#dispatch('<Esc>');
    });
  }

  /** Follows the mouse. A selection starts visual mode. */
  select(anchor: Pos, head: Pos): void {
    const { buffer } = this;
    const order = comparePositions(anchor, head);
    this.#runner.start(() => {
      if (order === 0 && buffer.state.vim.insertMode) return this.#typing.moveTo(head);
      // A click may only be meant to bring the focus back to the prompt.
      if (this.prompt) return undefined;
      this.#dispatch('<Esc>');
      buffer.state.vim.lastMotion = null;
      if (order === 0) return buffer.setCursor(head);
      const [from, to] = order < 0 ? [anchor, head] : [head, anchor];
      buffer.setCursor(from);
      this.#dispatch('v');
      buffer.state.vim.sel.head = buffer.posFromIndex(buffer.indexFromPos(to) - 1);
      return this.feed(order < 0 ? ['o', 'o'] : ['o'], false);
    });
  }

  /** Takes over a text that the frame has put into the editor, as one step for `u`. */
  replaceText(text: string): void {
    const { buffer } = this;
    const cursor = buffer.getCursor();
    this.#runner.start(() => {
      buffer.replaceRange(text, { line: 0, ch: 0 }, buffer.lineEnd(buffer.lastLine()));
      buffer.setCursor(cursor);
    });
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  host(): KeyModeHost {
    this.#screen.showText(this.buffer.getValue());
    return this.#host;
  }

  say(text: string): void {
    this.message = { text, isError: false };
  }

  ask(request: PromptRequest): void {
    this.say('');
    this.prompt = new Prompt(request);
  }

  readonly fail = (error?: unknown): undefined => this.#runner.fail(error);
  readonly guard = <Result>(run: () => Result): Result | undefined => this.#runner.guard(run);
  readonly waitFor = (operation: Promise<void>): void => this.#runner.waitFor(operation);
  readonly runSteps = (steps: Iterable<() => void>): void => this.#runner.run(steps);

  feed(keys: readonly string[], usesMappings: boolean): void {
    this.runSteps(
      usesMappings ? this.#mapKeys([...keys], false) : keys.map((key) => () => this.#dispatch(key)),
    );
  }

  runNormal(keys: readonly string[], usesMappings: boolean): void {
    const state = this.buffer.state.vim;
    // After Ctrl+O, the engine is back in insert mode before the ex command runs.
    const { insertMode } = state;
    state.insertMode = false;
    this.feed(keys, usesMappings);
    this.#runner.recover();
    this.#dispatch('<Esc>');
    state.insertMode = insertMode;
  }

  runEx(line: string): void {
    this.guard(() =>
      this.runSteps(
        splitCommands(line).map(
          (command) => () =>
            this.engine.handleEx(this.cm, simplifyRange(command, this.search.findLine)),
        ),
      ),
    );
  }

  runScript(lines: Iterable<string>, name: string): void {
    const skipped = Array.from(lines, (line) =>
      this.#collectErrors(line).map((error) =>
        error instanceof VimError ? error.message.replace(/^(:|E492: .*?: )/, '') : line,
      ),
    ).flat();
    if (skipped.length > 0)
      this.say(
        this.texts.noEffect(
          name,
          skipped.slice(0, 3).join('; ') + (skipped.length > 3 ? '; …' : ''),
        ),
      );
  }

  #open(configuration: Configuration): void {
    const { name, text, rc, args, isNew, isReadable, isWritable, isViewOnly } = this.#host.file;
    const isReadOnly = isViewOnly || (!isNew && !isWritable);
    this.options.values.readonly = isReadOnly;
    const facts = isNew
      ? '[New]'
      : isReadable
        ? `${isReadOnly ? '[readonly] ' : ''}${formatSize(text)}`
        : '[Permission Denied]';
    if (name !== undefined) this.say(`"${name}" ${facts}`);
    this.buffer.setCursor(this.buffer.textStart(0));
    this.runScript(configuration.startup(rc, name ?? ''), '~/.vimrc');
    this.runSteps(argumentCommands(args).map((line) => () => this.runEx(line)));
  }

  #collectErrors(line: string): unknown[] {
    const outer = this.#collected;
    const errors: unknown[] = (this.#collected = []);
    this.runEx(line);
    this.#collected = outer;
    this.#runner.recover();
    return errors;
  }

  #report(error: unknown): void {
    if (this.#collected) return void this.#collected.push(error);
    const text = error instanceof Error ? error.message : String(error);
    this.message = {
      text: error instanceof NotSimulatedError ? this.texts.notSimulated(text) : text,
      isError: true,
    };
  }

  /** Shows a message of the engine, in vim's words if it is an error. */
  #notify(message: string): void {
    const text = message
      .replace(/^Not an editor command ":(.*)"$/, 'E492: Not an editor command: $1')
      .replace(/^Error: Mark/, 'E20: Mark')
      .replace(/^Error: Pattern not found\/(.*)\/$/, 'E486: Pattern not found: $1');
    if (text === message) this.say(text.trimEnd());
    else this.fail(new VimError(text));
  }

  #releaseHeld(mayWait: boolean): void {
    this.#runner.start(() => this.runSteps(this.#mapKeys(this.#held, mayWait)));
  }

  /** Takes keys from a list, and yields a step for each key or mapping. */
  *#mapKeys(keys: string[], mayWait: boolean): Generator<() => void> {
    while (keys.length > 0) {
      const mode = this.#mappingMode();
      if (mayWait && this.mappings.isIncomplete(mode, keys)) return;
      const mapping = this.mappings.find(mode, keys);
      const [key = ''] = keys.splice(0, mapping?.from.length ?? 1);
      yield () =>
        mapping
          ? this.feed(mapping.to, mapping.isRecursive && !startsWith(mapping.to, mapping.from))
          : this.#dispatch(key);
    }
  }

  /** Returns the letter of the mode whose mappings apply, or '' if none do. */
  #mappingMode(): string {
    const { insertMode, visualMode, inputState } = this.buffer.state.vim;
    if (this.prompt || insertMode) return this.options.values.paste ? '' : this.prompt ? 'c' : 'i';
    if (/\D/.test(inputState.keyBuffer.join(''))) return '';
    return inputState.operator ? 'o' : visualMode ? 'v' : 'n';
  }

  #dispatch(key: string): void {
    const { buffer, prompt } = this;
    const state = buffer.state.vim;
    const {
      lastEditInputState,
      lastEditActionCommand,
      lastMotion = null,
      inputState,
      insertMode,
      visualMode,
    } = state;
    const inserted = this.engine.getVimGlobalState_().macroModeState.lastInsertModeChanges;
    const insertedBefore = { ...inserted };
    if (key === '<C-s>') this.say(this.texts.howToSave);
    else if (prompt || insertMode) this.#typeKey(key);
    else this.#commandKey(key);
    // The engine would repeat a yank, or an operator that failed, with `.`.
    const operator = state.lastEditInputState ? state.lastEditInputState.operator : undefined;
    if (
      operator === 'yank' ||
      (this.#runner.hasFailed && inputState === state.lastEditInputState)
    ) {
      Object.assign(state, { lastEditInputState, lastEditActionCommand });
      Object.assign(inserted, insertedBefore);
    }
    if (state.visualMode && !visualMode) {
      // After `$`, the selection reaches the end of each line.
      state.lastMotion = lastMotion;
      this.say('');
    }
    if (state.insertMode && !insertMode)
      this.say(this.options.values.readonly ? 'W10: Warning: Changing a readonly file' : '');
    this.#clipCursor();
  }

  #typeKey(key: string): void {
    const { prompt } = this;
    const prefix = this.#command;
    this.#command = '';
    if (prefix === '<C-r>') {
      if (key.length === 1)
        this.#insert(this.engine.getRegisterController().getRegister(key).toString());
    } else if (prefix === '<C-q>' && key === '<Tab>') this.#insert('\t');
    else if (key === '<C-r>' || key === '<C-q>') this.#command = key;
    else if (prompt === undefined) this.#typing.press(key);
    else {
      const result = prompt.press(key);
      if (result === undefined) return;
      this.prompt = undefined;
      prompt.request.close(result.answer);
    }
  }

  #commandKey(key: string): void {
    const command = this.#command;
    const state = this.buffer.state.vim;
    if (command === '' && key === 'q' && this.macros.recording) return this.macros.stop();
    if (command === '' && key === '<C-c>' && !state.visualMode) return this.say(this.texts.wayOut);
    // An ex command as an operator's motion is nearly always a slip, as in `Vj>>:wq`.
    if (key === ':' && state.inputState.operator && !this.expectsText) this.#commandKey('<Esc>');
    if (HUGE_COUNT.test(command) && !/^([\dGgjkdy]|<Esc>)$/.test(key)) {
      this.#commandKey('<Esc>');
      throw new NotSimulatedError(command + key);
    }
    if (/\P{ASCII}/u.test(key) && !this.expectsText) return this.say(this.texts.inputMethod);
    const name = key === '<Tab>' && this.expectsText ? '\t' : key.replace(/^ $/, '<Space>');
    this.#command = '';
    this.engine.handleKey(this.cm, name, 'user');
    const { keyBuffer, operator, registerName } = state.inputState;
    if (keyBuffer.length > 0 || operator || registerName) this.#command = command + key;
  }

  #insert(text: string): void {
    if (this.prompt) this.prompt.before += text.replace(/\n.*/s, '');
    else this.#typing.type(text);
  }

  /** Keeps the cursor of normal mode on a character. */
  #clipCursor(): void {
    const { buffer } = this;
    const { insertMode, insertModeReturn, visualMode } = buffer.state.vim;
    if (insertMode || insertModeReturn || visualMode || this.prompt) return;
    this.#typing.finish();
    const { line, ch } = buffer.getCursor();
    buffer.setCursor(line, Math.min(ch, buffer.getLine(line).search(/.?$/su)));
  }

  /** Ends the user's action, and draws its result. */
  #settle(): void {
    this.#clipCursor();
    if (!this.buffer.state.vim.insertMode) this.buffer.closeUndoStep();
    this.#screen.draw(this);
  }
}
