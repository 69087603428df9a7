/**
 * Ctrl+W deletes a word in a terminal, but closes a browser's tab, and no page can prevent that. So the
 * browser is told to ask first, while Ctrl is down in a terminal or its editor, or vim or nano has unsaved text.
 */
import { notify } from '../../ui/notices.svelte.ts';
import { messages } from './messages.ts';

const TERMINALS = '.xterm, .plain input, [data-keys=vim], [data-keys=nano]';

/** The editors that have unsaved text. */
export const unsavedEditors = new Set<object>();

/** The last key that was pressed with Ctrl, while Ctrl is still down. */
let lastKey: KeyboardEvent | undefined;

function onKeyDown(event: KeyboardEvent): void {
  lastKey = event.ctrlKey && (event.target as Element).closest(TERMINALS) ? event : undefined;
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
  if (isCtrlW) setTimeout(() => notify(messages.current.ctrlW, 'good'));
}

document.addEventListener('keydown', onKeyDown, true);
addEventListener('keyup', ({ ctrlKey }) => ctrlKey || (lastKey = undefined), true);
addEventListener('blur', () => (lastKey = undefined));
addEventListener('beforeunload', onBeforeUnload);
