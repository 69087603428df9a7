import { type Pane, PANES } from './pane-areas.ts';

/** The panes that F6 cycles through, each as selectors to focus in order of preference. */
const AREAS = [
  [
    '#pane-main [role=tree] [tabindex="0"]',
    '#pane-main [tabindex="0"]',
    '#pane-main input',
    '.pane-tabs [aria-selected=true]',
  ],
  ['aside [role=tab][aria-selected=true]'],
  ['.option:enabled', '.command:enabled', '.big', '.scroller', '.button'].map(
    (each) => `[data-pane=panel] ${each}`,
  ),
  ['.awaited .inputarea', '.editor select', '.editor .strong'],
  ['.active .editor-cover', '.active .screen textarea', '.active .plain input'],
] as const;

export const paneOf = (element: Element | null): Pane | undefined =>
  PANES.find((pane) => element?.closest(`[data-pane=${pane}]`));

const isVisible = (element: Element | null): boolean =>
  element !== null &&
  element.getClientRects().length > 0 &&
  getComputedStyle(element).visibility === 'visible';

const firstVisible = (selectors: readonly string[]): HTMLElement | undefined =>
  selectors.flatMap((each) => [...document.querySelectorAll<HTMLElement>(each)]).find(isVisible);

/** Moves the focus to the next or previous visible pane. */
export function focusNextArea(by: 1 | -1): void {
  const stops = AREAS.flatMap((area) => firstVisible(area) ?? []);
  const here = paneOf(document.activeElement);
  const at = stops.findIndex((stop) => paneOf(stop) === here);
  const from = at === -1 && by === -1 ? 0 : at;
  stops[(from + by + stops.length) % stops.length]?.focus();
}

let isFocusPending = false;
const headingOfInspector = () => document.querySelector<HTMLElement>('.inspector h2');

/** Focuses the inspector after it was opened by keyboard, or as soon as it has loaded. */
export function enterInspector(): void {
  isFocusPending = headingOfInspector() === null;
  headingOfInspector()?.focus();
}

/** Called when the inspector mounts. Focuses it if `enterInspector` was waiting. */
export function onInspectorMounted(): void {
  if (isFocusPending) headingOfInspector()?.focus();
  isFocusPending = false;
}

/** Returns the focus to the main pane when the inspector is about to close. */
export function leaveInspector(): void {
  isFocusPending = false;
  if (document.activeElement?.closest('.inspector') == null) return;
  firstVisible(AREAS[0])?.focus();
}
