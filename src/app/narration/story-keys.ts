/**
 * F8 goes from sentence to sentence, from the console and the editor too: no browser uses it, the
 * shell on the console has no meaning for it, and what Monaco does with it is on Alt+F8 as well.
 */
export function moveOf(event: KeyboardEvent): 1 | -1 | undefined {
  const { key, ctrlKey, altKey, metaKey, shiftKey } = event;
  if (key !== 'F8' || ctrlKey || altKey || metaKey) return undefined;
  return shiftKey ? -1 : 1;
}
