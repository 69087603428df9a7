/** The parts of the page that F6 goes through; of each, what may get the focus, the best first. */
const AREAS = [
  ['#stage-tree [tabindex="0"]'],
  ['aside [role=tab][aria-selected=true]'],
  // Not while the inspector stands in its place.
  ['.option:enabled', '.command:enabled', '.big', '.button'].map(
    (each) => `.column:not([inert]) ${each}:not([data-off], [data-off] *)`,
  ),
  ['.pane.large select', '.pane.large .strong'],
  ['.screen textarea', '.plain input', '.dock [role=tab][aria-selected=true]'],
];

const PARTS = 'section, aside, .pane.large';

const isInSight = (element: Element | null): boolean =>
  element !== null &&
  element.getClientRects().length > 0 &&
  getComputedStyle(element).visibility === 'visible';

/** Goes to the next part of the page that is in sight, or to the one before. */
export function walkAreas(by: 1 | -1): void {
  const stops = AREAS.flatMap(
    (area) => area.map((each) => document.querySelector<HTMLElement>(each)).find(isInSight) ?? [],
  );
  const here = document.activeElement;
  const at = stops.findIndex((stop) => stop.closest(PARTS)?.contains(here) === true);
  const from = at === -1 && by === -1 ? 0 : at;
  stops[(from + by + stops.length) % stops.length]?.focus();
}

let isAwaited = false;
const headingOfInspector = () => document.querySelector<HTMLElement>('.inspector h2');

/** Who opened it by keyboard wants to read it; it may have to be fetched first. */
export function enterInspector(): void {
  isAwaited = headingOfInspector() === null;
  headingOfInspector()?.focus();
}

/** It is there now. */
export function showInspector(): void {
  if (isAwaited) headingOfInspector()?.focus();
  isAwaited = false;
}

/** From the inspector, which is about to go, back to what one came from. */
export function leaveInspector(): void {
  isAwaited = false;
  if (document.activeElement?.closest('.inspector') == null) return;
  document.querySelector<HTMLElement>('#stage-tree [tabindex="0"]')?.focus();
}
