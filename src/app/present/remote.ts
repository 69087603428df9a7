/**
 * What a key means to a demo. Presenters' remotes are small keyboards: most send Page Down and Page Up,
 * some the arrows; Logitech's have a button that sends F5 and Escape in turn, and one that sends a full
 * stop for a black screen.
 */
import { isInClusterTree, keepsFocus, takesText } from '../layout/shortcuts.ts';

export type Press = 'forward' | 'back' | 'black' | 'start';

const KEYS: Readonly<Record<string, Press>> = {
  PageDown: 'forward',
  PageUp: 'back',
  ArrowRight: 'forward',
  ArrowLeft: 'back',
  ' ': 'forward',
  b: 'black',
  B: 'black',
  '.': 'black',
  F5: 'start',
};

/** What the console is at, when the key is pressed in it. */
export interface Typing {
  /** There is something in its line. */
  readonly hasText: boolean;
  /** Nobody went there: it has the focus because nothing else had a use for it. */
  readonly isLent: boolean;
}

/** Undefined when the key is for whatever has the focus. */
export function pressOf(event: KeyboardEvent, console: Typing): Press | undefined {
  const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
  const press = Object.hasOwn(KEYS, key) ? KEYS[key] : undefined;
  if (press === undefined || altKey || ctrlKey || metaKey || (shiftKey && key !== 'B'))
    return undefined;
  const target = event.target as Element;
  const isRemote = /^(Page|F5)/.test(key);
  if (target.closest('#pane-console') !== null) {
    if (console.hasText) return key === 'F5' ? press : undefined;
    const isLetter = key.length === 1 && key !== '.';
    return isLetter && !console.isLent ? undefined : press;
  }
  if (takesText(target)) return undefined;
  if (isRemote) return press;
  const isUsed = keepsFocus(target) || isInClusterTree(target);
  return isUsed || (key === ' ' && target.closest('button, a, summary') !== null)
    ? undefined
    : press;
}
