/** Takes keys, composed text, the clipboard and the mouse from Monaco, and gives them to a session. */
import type { Pos } from '@replit/codemirror-vim-core';
import type * as monaco from 'monaco-editor/editor';
import { isInputMethodKey } from '../../layout/shortcuts.ts';
import type { Key } from '../key-mode.ts';
import { keyOf } from '../terminal-keys.ts';
import { keysOf, parseKeys } from './key-names.ts';
import type { MonacoScreen } from './screen.ts';
import type { VimSession } from './session.ts';
import { findChange, type TextChange } from './text-change.ts';

const toPos = ({ lineNumber, column }: monaco.IPosition): Pos => ({
  line: lineNumber - 1,
  ch: column - 1,
});

/** Returns whether a key is left to the browser: to paste, to zoom, or to move the focus. */
function isBrowserKey({ key, ctrlKey, shiftKey }: Key, session: VimSession): boolean {
  if (key === 'Insert' || key === 'Tab') return Boolean(ctrlKey || shiftKey);
  return Boolean(
    ctrlKey && (/^[-+=\d]$/.test(key) || (/^v$/i.test(key) && (shiftKey || session.expectsText))),
  );
}

export function listenToInput(
  editor: monaco.editor.IStandaloneCodeEditor,
  session: VimSession,
  screen: MonacoScreen,
): monaco.IDisposable {
  const { buffer } = session;
  const listening = new AbortController();
  /** Whether Monaco is handling text that came without a key: from an input method or a phone. */
  let isTyping = false;
  let isComposing = false;
  let [hasMoved, isDragging, isRightClick] = [false, false, false];

  function listen<Type extends keyof HTMLElementEventMap>(
    type: Type,
    capture: boolean,
    handle: (event: HTMLElementEventMap[Type]) => void,
  ): void {
    editor
      .getContainerDomNode()
      .addEventListener(
        type,
        (event) => event.target instanceof HTMLTextAreaElement && handle(event),
        { capture, signal: listening.signal },
      );
  }

  /** Returns what Monaco has changed at the cursor by itself. The next drawing takes it back. */
  function readChange(): TextChange {
    const { visualMode, sel } = buffer.state.vim;
    const offset = buffer.indexFromPos(visualMode ? sel.head : buffer.getCursor());
    return findChange(buffer.getValue(), editor.getValue(), offset, offset);
  }

  function pressTypedText(): void {
    isTyping = false;
    if (isComposing) return;
    const { start, end, text } = readChange();
    // A phone's keyboard may rewrite the word at the cursor.
    const offset = buffer.indexFromPos(buffer.getCursor());
    const erase = (from: number, to: number, key: string): string[] =>
      Array.from(buffer.getValue().slice(from, to), () => key);
    const isInserting = buffer.state.vim.insertMode;
    const erasing = isInserting || text === '' ? erase(start, offset, '<BS>') : [];
    if (isInserting) erasing.push(...erase(offset, end, '<Del>'));
    // Neither a corrected word nor the Latin letters in Chinese text are commands.
    const commands = start < end ? '' : (/\P{ASCII}/u.exec(text)?.[0] ?? text);
    const keys = Array.from(session.expectsText ? text : commands).flatMap(parseKeys);
    for (const key of [...erasing, ...keys]) session.press(key);
    screen.draw(session);
  }

  listen('keydown', true, (event) => {
    if (isInputMethodKey(event)) return;
    // None of Monaco's shortcuts applies.
    event.stopPropagation();
    const key = /^(Insert|F\d)$/.test(event.key) ? event : keyOf(event);
    if (key === undefined || isBrowserKey(key, session)) return;
    const names = keysOf(key);
    if (names.length > 0) event.preventDefault();
    if (names[0] === '<C-c>' && buffer.state.vim.visualMode) document.execCommand('copy');
    if (names[0] !== '<C-c>' || !key.shiftKey) for (const name of names) session.press(name);
  });
  listen('compositionstart', true, () => (isComposing = true));
  listen('compositionend', false, () => {
    isComposing = false;
    pressTypedText();
  });
  listen('input', true, () => (isTyping = true));
  listen('input', false, pressTypedText);
  listen('paste', true, (event) => {
    event.preventDefault();
    event.stopPropagation();
    session.paste(event.clipboardData?.getData('text/plain') ?? '');
  });
  for (const type of ['copy', 'cut'] as const) {
    listen(type, true, (event) => {
      const { visualMode, visualLine } = buffer.state.vim;
      event.preventDefault();
      event.stopPropagation();
      if (!visualMode) return;
      event.clipboardData?.setData('text/plain', buffer.getSelection() + (visualLine ? '\n' : ''));
      if (type === 'cut') session.press('d');
    });
  }

  /** Follows what Monaco has done without a key: a click, a tap, or the frame's Fix button. */
  function follow(): void {
    const selection = editor.getSelection();
    if (listening.signal.aborted || isTyping || isComposing || selection === null) return;
    if (editor.getValue() !== buffer.getValue()) session.replaceText(editor.getValue());
    if (!hasMoved || isDragging) return;
    hasMoved = false;
    // Monaco moves its cursor to a right click, but Copy and Paste must act at vim's.
    if (isRightClick) screen.draw(session);
    else session.select(toPos(selection.getSelectionStart()), toPos(selection.getPosition()));
  }

  const pointer = { capture: true, signal: listening.signal };
  window.addEventListener(
    'pointerdown',
    ({ button }) => ([isDragging, isRightClick] = [button === 0, button === 2]),
    pointer,
  );
  for (const type of ['pointerup', 'pointercancel']) {
    window.addEventListener(
      type,
      () => {
        if (!isDragging) return;
        isDragging = false;
        follow();
      },
      pointer,
    );
  }
  const subscriptions = [
    // The context menu pastes without an event.
    editor.onDidPaste(() => session.paste(readChange().text)),
    editor.onDidChangeModelContent(() => !screen.isEditing && queueMicrotask(follow)),
    editor.onDidChangeCursorSelection(({ source }) => {
      if (source !== 'mouse' && source !== 'api') return;
      hasMoved = true;
      queueMicrotask(follow);
    }),
  ];
  return {
    dispose() {
      listening.abort();
      for (const subscription of subscriptions) subscription.dispose();
    },
  };
}
