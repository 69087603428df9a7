/**
 * Ctrl+W deletes a word in a terminal, but closes a browser's tab, and no page can prevent that. So the
 * browser is told to ask first, while Ctrl is down in a terminal or its editor, or vim or nano has unsaved text.
 */
import { world } from '../../state/world.svelte.ts';
import { keyOf } from '../editor/terminal-keys.ts';
import { shell } from './console.svelte.ts';
import { messages } from './messages.ts';

/** The editors that have unsaved text. */
export const unsavedEditors = new Set<object>();

/** The last key that was pressed with Ctrl, while Ctrl is still down. */
let lastKey: KeyboardEvent | undefined;

function onKeyDown(event: KeyboardEvent): void {
  const target = event.target as Element;
  const isInConsole = target.closest('.xterm, .plain input') !== null;
  const isInEditor = target.closest('[data-keys=vim], [data-keys=nano]') !== null;
  lastKey = event.ctrlKey && (isInConsole || isInEditor) ? event : undefined;
  const key = keyOf(event);
  if (!isInConsole || event.defaultPrevented || !event.altKey || !key?.ctrlKey || key.key !== 'w')
    return;
  event.preventDefault();
  event.stopPropagation();
  shell.handleInput('\x17');
}

function onBeforeUnload(event: BeforeUnloadEvent): void {
  // Chrome sends no event for the W. Another key that reached the browser, as in Ctrl+F5, was meant for it.
  const isCtrlW =
    lastKey !== undefined && (lastKey.defaultPrevented || /^(Control|w)$/i.test(lastKey.key));
  if (!isCtrlW && unsavedEditors.size === 0) return;
  event.preventDefault();
  // Chrome needs this before version 119.
  event.returnValue = true;
  lastKey = undefined;
  if (isCtrlW) setTimeout(() => world.notify(messages.current.ctrlW, 'good'));
}

document.addEventListener('keydown', onKeyDown, true);
addEventListener('keyup', ({ ctrlKey }) => ctrlKey || (lastKey = undefined), true);
addEventListener('blur', () => (lastKey = undefined));
addEventListener('beforeunload', onBeforeUnload);
