/** Copies a text to the clipboard, and returns whether the browser allowed it. Call it from a click. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // Plain HTTP has no Clipboard API, and a frame may lack the permission for it.
    return copyFromField(text);
  }
}

/** Copies with the older `copy` command, which needs a selection. */
function copyFromField(text: string): boolean {
  const focused = document.activeElement;
  // A read-only field does not open a phone's keyboard.
  const field = Object.assign(document.createElement('textarea'), { value: text, readOnly: true });
  field.style.cssText = 'position: fixed; top: 0; left: 0; opacity: 0';
  // Nothing outside a modal dialog can be selected.
  (focused?.closest('dialog') ?? document.querySelector('dialog:modal') ?? document.body).append(
    field,
  );
  field.focus({ preventScroll: true });
  field.setSelectionRange(0, text.length);
  const isCopied = document.execCommand('copy');
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  field.remove();
  return isCopied;
}
