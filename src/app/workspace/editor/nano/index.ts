/** Connects nano's keys to Monaco, and shows its title bar, status line and help lines. */
import * as monaco from 'monaco-editor/editor';
import { mount, unmount } from 'svelte';
import { createSubscriber } from 'svelte/reactivity';
import { isInputMethodKey } from '../../layout/shortcuts.ts';
import type { AttachKeyMode } from '../key-mode.ts';
import { keyOf } from '../terminal-keys.ts';
import type { TextArea } from './buffer.ts';
import { Nano } from './nano.ts';
import NanoStatus from './NanoStatus.svelte';
import NanoTitle from './NanoTitle.svelte';

function textAreaOf(editor: monaco.editor.ICodeEditor, model: monaco.editor.ITextModel): TextArea {
  const range = (from: number, to: number): monaco.Selection =>
    monaco.Selection.fromPositions(model.getPositionAt(from), model.getPositionAt(to));
  const selection = (): monaco.Selection => editor.getSelection() ?? range(0, 0);
  return {
    get text() {
      return model.getValue();
    },
    get cursor() {
      return model.getOffsetAt(selection().getPosition());
    },
    get anchor() {
      return model.getOffsetAt(selection().getSelectionStart());
    },
    get rows() {
      const lineHeight = editor.getOption(monaco.editor.EditorOption.lineHeight);
      return Math.max(3, Math.floor(editor.getLayoutInfo().height / lineHeight));
    },
    select(anchor, cursor) {
      editor.setSelection(range(anchor, cursor));
      editor.revealPosition(model.getPositionAt(cursor), monaco.editor.ScrollType.Immediate);
    },
    replace: (from, to, text) =>
      void editor.executeEdits('nano', [{ range: range(from, to), text }]),
    endUndoGroup: () => void editor.pushUndoStop(),
    undo: () => void model.undo(),
    redo: () => void model.redo(),
  };
}

export const attach: AttachKeyMode = (host) => {
  const { editor } = host;
  const model = editor.getModel() as monaco.editor.ITextModel;
  const nano = new Nano({ ...host, redraw }, textAreaOf(editor, model));
  let update: (() => void) | undefined;
  const subscribe = createSubscriber((listener) => void (update = listener));

  /** Returns nano, and makes the component that asks follow its changes. */
  function current(): Nano {
    subscribe();
    return nano;
  }

  function redraw(): void {
    editor.updateOptions({ lineNumbers: nano.settings.linenumbers ? 'on' : 'off' });
    if (!nano.status.prompt?.submit && host.status.contains(document.activeElement)) editor.focus();
    update?.();
  }

  function onKeyDown(event: KeyboardEvent): void {
    const key = keyOf(event);
    // On a Mac, Option+U and Option+E would start an accent.
    if (key === undefined || (isInputMethodKey(event) && !key.altKey)) return;
    const isCopy =
      key.key === 'c' && nano.buffer.region && !nano.buffer.isMarked && !nano.status.prompt;
    // Copying a selection, Ctrl+Shift+V and zooming are left to the browser.
    if (key.ctrlKey && (isCopy || (key.shiftKey ? /^[V+]$/ : /^[-+=0]$/).test(key.key))) return;
    event.preventDefault();
    event.stopPropagation();
    // Only a field without the focus is sure not to get that accent.
    if (event.key === 'Dead') {
      (event.target as HTMLElement).blur();
      setTimeout(() => (event.target as HTMLElement).focus());
    }
    nano.press(key);
  }

  model.updateOptions({ tabSize: nano.settings.tabsize });
  editor.updateOptions({ cursorStyle: 'block', readOnly: host.file.isViewOnly });
  redraw();
  const parts = [
    mount(NanoTitle, {
      target: host.title,
      props: { nano: current, isModified: () => host.isModified() },
    }),
    mount(NanoStatus, { target: host.status, props: { nano: current } }),
  ];
  const listening = new AbortController();
  for (const element of [editor.getContainerDomNode(), host.status])
    element.addEventListener('keydown', onKeyDown, { capture: true, signal: listening.signal });
  return {
    press: (key) => nano.press(key),
    dispose() {
      listening.abort();
      for (const part of parts) void unmount(part);
    },
  };
};
