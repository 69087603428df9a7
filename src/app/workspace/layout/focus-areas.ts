/** The page areas that F6 cycles through, each as selectors to focus in order of preference. */
const AREAS = [
  ['#stage-tree [tabindex="0"]'],
  ['aside [role=tab][aria-selected=true]'],
  // Skipped while the inspector covers the lesson panel.
  ['.option:enabled', '.command:enabled', '.big', '.button'].map(
    (each) => `.column:not([inert]) ${each}:not([data-off], [data-off] *)`,
  ),
  ['.pane.large select', '.pane.large .strong'],
  ['.screen textarea', '.plain input', '.dock [role=tab][aria-selected=true]'],
];

const PARTS = 'section, aside, .pane.large';

const isVisible = (element: Element | null): boolean =>
  element !== null &&
  element.getClientRects().length > 0 &&
  getComputedStyle(element).visibility === 'visible';

/** Moves the focus to the next or previous visible area. */
export function focusNextArea(by: 1 | -1): void {
  const stops = AREAS.flatMap(
    (area) => area.map((each) => document.querySelector<HTMLElement>(each)).find(isVisible) ?? [],
  );
  const here = document.activeElement;
  const at = stops.findIndex((stop) => stop.closest(PARTS)?.contains(here) === true);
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

/** Returns the focus to the cluster view when the inspector is about to close. */
export function leaveInspector(): void {
  isFocusPending = false;
  if (document.activeElement?.closest('.inspector') == null) return;
  document.querySelector<HTMLElement>('#stage-tree [tabindex="0"]')?.focus();
}
