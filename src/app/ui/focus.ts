/** The focus rules that dialogs, menus, popovers and tabs share. */

/** Returns a function that gives the focus back, unless something else has taken it by then. */
export function rememberFocus(): () => void {
  const opener = document.activeElement as HTMLElement | null;
  return () =>
    // Focus handlers may change state, which Svelte forbids while it removes a component.
    queueMicrotask(() => {
      if (document.activeElement === document.body) opener?.focus({ preventScroll: true });
    });
}

/** Returns whether something that loads late may still take the focus: until the next key or click. */
export function claimFocus(): () => boolean {
  const claim = new AbortController();
  for (const type of ['keydown', 'pointerdown'])
    addEventListener(type, () => claim.abort(), { capture: true, signal: claim.signal });
  return () => !claim.signal.aborted;
}

/** Whether some of the page's text is selected. Focusing a field would end that selection. */
export const isSelecting = (): boolean => getSelection()?.isCollapsed === false;

/** Handles the arrow keys, Home and End in a list. Returns the item that it has focused. */
export function moveFocus(
  event: KeyboardEvent & { currentTarget: Element },
  itemSelector: string,
  direction: 'row' | 'column',
): HTMLElement | undefined {
  const items = [...event.currentTarget.querySelectorAll<HTMLElement>(itemSelector)];
  const index = items.indexOf(event.target as HTMLElement);
  const to = {
    [direction === 'row' ? 'ArrowRight' : 'ArrowDown']: (index + 1) % items.length,
    [direction === 'row' ? 'ArrowLeft' : 'ArrowUp']: Math.max(index, 0) - 1,
    Home: 0,
    End: -1,
  }[event.key];
  if (to === undefined || event.altKey || event.metaKey) return undefined;
  event.preventDefault();
  event.stopPropagation();
  items.at(to)?.focus();
  return items.at(to);
}
