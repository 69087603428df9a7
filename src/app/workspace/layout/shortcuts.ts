/**
 * Classifies key presses. Characters normally go to the console. In the cluster view's tree, which
 * only the keyboard reaches, they are shortcuts, unless the user has turned those off.
 */

/** The shortcuts in the cluster view. The tree itself handles `z`, Enter and Space. */
const CLUSTER_VIEW_KEYS = {
  k: 'play',
  ',': 'back',
  '.': 'forward',
  c: 'console',
  e: 'editor',
  p: 'present',
  t: 'theme',
  l: 'language',
  '?': 'help',
  '0': 'fit',
  x: 'break',
} as const;

export type Shortcut = (typeof CLUSTER_VIEW_KEYS)[keyof typeof CLUSTER_VIEW_KEYS];

/**
 * Whether a key belongs to an input method, which uses Enter, Escape and arrows while composing.
 * Safari ends the composition before it sends the final key, and marks that key only with code 229.
 */
export const isInputMethodKey = ({ isComposing, keyCode }: KeyboardEvent): boolean =>
  isComposing || keyCode === 229;

export const isInClusterTree = (element: Element): boolean =>
  element.closest('[role=tree]') !== null;

/** Whether Ctrl or Cmd is held. AltGr, which types characters, is reported as Ctrl+Alt. */
const isCommand = (event: KeyboardEvent): boolean =>
  (event.ctrlKey || event.metaKey) && !event.getModifierState('AltGraph');

export function singleKey(event: KeyboardEvent): Shortcut | undefined {
  if (isCommand(event) || event.altKey) return undefined;
  return (CLUSTER_VIEW_KEYS as Readonly<Record<string, Shortcut>>)[event.key];
}

/** Whether a key types a character. Space is excluded, because it presses buttons and scrolls. */
export const isCharacterKey = (event: KeyboardEvent): boolean =>
  !isCommand(event) && event.key !== ' ' && [...event.key].length === 1;

export const isUndo = (event: KeyboardEvent): boolean =>
  isCommand(event) && !event.shiftKey && !event.altKey && event.key.toLowerCase() === 'z';

/** Whether it is Alt+M, which a Mac reports as `µ`. */
export const isMaximiseKey = ({ altKey, ctrlKey, metaKey, key }: KeyboardEvent): boolean =>
  altKey && !ctrlKey && !metaKey && ['m', 'M', 'µ'].includes(key);

/** Returns the key that is pressed with Alt+Shift, or ''. A Mac reports a letter only by its position. */
export function altShiftKey({
  altKey,
  shiftKey,
  ctrlKey,
  metaKey,
  key,
  code,
}: KeyboardEvent): string {
  if (!altKey || !shiftKey || ctrlKey || metaKey) return '';
  return /^[a-z]$/i.test(key) ? key.toUpperCase() : code.replace(/^(Key|Numpad)/, '');
}

/** Whether an element consumes typed text: a field, an editor or a dialog. */
export const takesText = (element: Element): boolean =>
  element.closest(
    'input:not([type=checkbox]), textarea, [contenteditable], dialog, .monaco-editor',
  ) !== null;

/** Whether an element needs the keyboard after a click, for arrows, scrolling or choosing. */
export const keepsFocus = (element: Element): boolean =>
  takesText(element) ||
  element.closest(
    'select, label, [role=tab], #pane-console .text, .terminal-tabs, aside [role=tabpanel], [data-view=events], #pane-browser, [role=slider], [role=separator]',
  ) !== null;
