/** Moves the focus in the lesson panel without interrupting the learner. */
import { can } from '../../route/capabilities.ts';
import { shell } from '../../workspace/console/console.svelte.ts';
import { takesText } from '../../workspace/layout/shortcuts.ts';

/** Whether the focus may move: nothing is being typed, no menu is open, and no host page has it. */
export function canTakeFocus(): boolean {
  const here = document.activeElement ?? document.body;
  if (!can.takeFocus && !document.hasFocus()) return false;
  if (here.closest('.floating, [role=slider]') !== null) return false;
  if (!takesText(here)) return true;
  if (here.matches('.plain input')) return (here as HTMLInputElement).value === '';
  const terminal = here.closest('.xterm');
  // An input method's text is not part of the line yet.
  if (terminal === null || terminal.querySelector('.composition-view.active')) return false;
  return shell.editor.line.text === '' && shell.editor.searchPrompt === undefined;
}

/** Focuses an element without scrolling, if the focus may move. Usable as an attachment. */
export function offerFocus(element: HTMLElement): void {
  queueMicrotask(() => {
    if (canTakeFocus()) element.focus({ preventScroll: true });
  });
}

/**
 * Whether the control that had the focus was removed or disabled. While the page loads, the focus is
 * left for the console.
 */
export const isFocusLost = (): boolean =>
  shell.view !== undefined &&
  navigator.userActivation?.hasBeenActive !== false &&
  document.activeElement?.matches('body, :disabled') !== false &&
  canTakeFocus();
