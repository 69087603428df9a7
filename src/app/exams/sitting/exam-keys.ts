/** The keys of a running exam. They use Alt+Shift, which leaves the keys of bash and vim free. */

const LETTERS = { next: 'N', previous: 'P', flag: 'F', down: 'J', up: 'K', handIn: 'H' } as const;

type ExamAction = keyof typeof LETTERS;

const shortcutOf = (action: ExamAction): string => `Alt+Shift+${LETTERS[action]}`;

/** Returns the attributes that name a button's key. */
export const shortcutAttributes = (action: ExamAction): Record<string, string> => ({
  title: shortcutOf(action),
  'aria-keyshortcuts': shortcutOf(action),
});

/** Runs the action of a key. Call it in the capture phase, before the console or the editor gets the key. */
export function handleExamKey(
  event: KeyboardEvent,
  actions: Partial<Record<ExamAction, () => void>>,
): void {
  const { altKey, shiftKey, ctrlKey, metaKey, key, code } = event;
  if (!altKey || !shiftKey || ctrlKey || metaKey || document.querySelector('dialog[open]')) return;
  // With Option, a Mac reports another character.
  const letter = /^[ -~]$/.test(key) ? key.toUpperCase() : code.replace('Key', '');
  const action = (Object.keys(actions) as ExamAction[]).find((each) => LETTERS[each] === letter);
  if (action === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  if (!event.repeat || action === 'down' || action === 'up') actions[action]?.();
}
