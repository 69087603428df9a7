/**
 * What a key means to the page. Letters are text, and text is for the console. On the stage's tree,
 * where only the keyboard leads, they are shortcuts; these can be turned off.
 */

/** On the stage's tree; `z`, Enter and the space bar are the tree's own. */
const ON_STAGE = {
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

export type Shortcut = (typeof ON_STAGE)[keyof typeof ON_STAGE];

/**
 * Enter, Escape and the arrows choose among signs while an input method composes. Safari says that
 * it has ended before it tells of the key that ended it, and marks that key with this code only.
 */
export const isOfInputMethod = ({ isComposing, keyCode }: KeyboardEvent): boolean =>
  isComposing || keyCode === 229;

export const isOnStage = (element: Element): boolean => element.closest('[role=tree]') !== null;

/** With Ctrl or Cmd a key is a command; but AltGr, which makes letters, counts as Ctrl and Alt. */
const isCommand = (event: KeyboardEvent): boolean =>
  (event.ctrlKey || event.metaKey) && !event.getModifierState('AltGraph');

export function singleKey(event: KeyboardEvent): Shortcut | undefined {
  if (isCommand(event) || event.altKey) return undefined;
  return (ON_STAGE as Readonly<Record<string, Shortcut>>)[event.key];
}

/** A sign that a key writes. The space bar is none here: it presses buttons and turns pages. */
export const isLetter = (event: KeyboardEvent): boolean =>
  !isCommand(event) && event.key !== ' ' && [...event.key].length === 1;

export const isUndo = (event: KeyboardEvent): boolean =>
  isCommand(event) && !event.shiftKey && !event.altKey && event.key.toLowerCase() === 'z';

/** Fields, editors and dialogs keep what is typed in them. */
export const takesText = (element: Element): boolean =>
  element.closest(
    'input:not([type=checkbox]), textarea, [contenteditable], dialog, .monaco-editor',
  ) !== null;

/** What has a use of its own for the keyboard after it was clicked: arrows, scrolling, choosing. */
export const keepsFocus = (element: Element): boolean =>
  takesText(element) ||
  element.closest('select, label, [role=tab], [role=tabpanel], [role=slider], [role=separator]') !==
    null;
