/** Presses keys in Monaco without an event, for those that were typed ahead. */
import type * as monaco from 'monaco-editor/editor';
import type { Key } from './key-mode.ts';
import { isText } from './terminal-keys.ts';

const COMMANDS: Readonly<Record<string, string>> = {
  ArrowUp: 'cursorUp',
  ArrowDown: 'cursorDown',
  ArrowLeft: 'cursorLeft',
  ArrowRight: 'cursorRight',
  Home: 'cursorHome',
  End: 'cursorEnd',
  PageUp: 'cursorPageUp',
  PageDown: 'cursorPageDown',
  Backspace: 'deleteLeft',
  Delete: 'deleteRight',
  Tab: 'tab',
};

export function pressOrdinaryKey(editor: monaco.editor.ICodeEditor, key: Key): void {
  const command = COMMANDS[key.key];
  if (command !== undefined) editor.trigger('keyboard', command, {});
  else if (key.key === 'Enter') editor.trigger('keyboard', 'type', { text: '\n' });
  else if (isText(key)) editor.trigger('keyboard', 'type', { text: key.key });
}
