/**
 * Returns the direction for F8 or Shift+F8, which step through the narration even from the console
 * and the editor. Browsers and the shell do not use F8, and Monaco's action is also on Alt+F8.
 */
export function stepDirectionOf(event: KeyboardEvent): 1 | -1 | undefined {
  const { key, ctrlKey, altKey, metaKey, shiftKey } = event;
  if (key !== 'F8' || ctrlKey || altKey || metaKey) return undefined;
  return shiftKey ? -1 : 1;
}
