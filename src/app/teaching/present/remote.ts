/**
 * Maps keys to demo commands. Presentation remotes are small keyboards: most send Page Down and
 * Page Up, some send arrows. Logitech's also have a button that alternates F5 and Escape, and one
 * that sends a full stop for a black screen.
 */
import { isInClusterTree, keepsFocus, takesText } from '../../workspace/layout/shortcuts.ts';

export type RemoteCommand = 'forward' | 'back' | 'black' | 'start';

const KEYS: Readonly<Record<string, RemoteCommand>> = {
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

/** The console's state when a key is pressed in it. */
export interface ConsoleState {
  /** Whether its line has text. */
  readonly hasText: boolean;
  /** Whether it has the focus only because nothing else needed it. */
  readonly hasBorrowedFocus: boolean;
}

/** Returns a key's command, or undefined if the key belongs to the focused element. */
export function remoteCommandOf(
  event: KeyboardEvent,
  console: ConsoleState,
): RemoteCommand | undefined {
  const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
  const press = Object.hasOwn(KEYS, key) ? KEYS[key] : undefined;
  if (press === undefined || altKey || ctrlKey || metaKey || (shiftKey && key !== 'B'))
    return undefined;
  const target = event.target as Element;
  const isRemote = /^(Page|F5)/.test(key);
  if (target.closest('#pane-console') !== null) {
    if (console.hasText) return key === 'F5' ? press : undefined;
    const isLetter = key.length === 1 && key !== '.';
    return isLetter && !console.hasBorrowedFocus ? undefined : press;
  }
  if (takesText(target)) return undefined;
  if (isRemote) return press;
  const isUsed = keepsFocus(target) || isInClusterTree(target);
  return isUsed || (key === ' ' && target.closest('button, a, summary') !== null)
    ? undefined
    : press;
}
