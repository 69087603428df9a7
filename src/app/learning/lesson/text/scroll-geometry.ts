/** Measures the scrolling box of a ScrollingText. All numbers are pixels. */

/** The height of the button at the lower edge, and the empty space after the text. */
export const BUTTON = 28;
export const END = 12;
/** The earlier text that stays in view after scrolling. */
const OVERLAP = 36;
/** A note's title and first line. */
const NOTE_START = 48;

export const restBelow = (box: Element): number =>
  box.scrollHeight - box.clientHeight - box.scrollTop;

export const hasTextBelow = (box: Element): boolean => restBelow(box) > END + 1;

const topIn = (box: Element, element: Element): number =>
  element.getBoundingClientRect().top - box.getBoundingClientRect().top;

/** Whether less than `height` of an element is above the button. */
export const isBelow = (box: Element, element: HTMLElement, height = 3 * OVERLAP): boolean =>
  topIn(box, element) + Math.min(height, element.offsetHeight) > box.clientHeight - BUTTON;

/** Returns where the start of a note is. */
export function placeOfNote(box: Element, note: HTMLElement): 'above' | 'in view' | 'below' {
  if (topIn(box, note) < 0) return 'above';
  return hasTextBelow(box) && isBelow(box, note, NOTE_START) ? 'below' : 'in view';
}

/** Returns how much of the remaining distance can be scrolled without skipping a line. */
export function pageOf(box: Element, rest: number): number {
  const sticky = [...box.querySelectorAll('button')].find(
    (each) => getComputedStyle(each).position === 'sticky',
  );
  const visible = box.clientHeight - BUTTON - (sticky?.offsetHeight ?? 0);
  return rest <= visible ? rest : Math.max(visible - OVERLAP, OVERLAP);
}

/** Returns how far to scroll to show an element, or the start of one that is too tall. */
export function distanceTo(box: Element, element: HTMLElement): number {
  const top = topIn(box, element);
  const toEnd = top + element.offsetHeight + BUTTON + END - box.clientHeight;
  // An element that nearly fits gets the whole height.
  const fits = element.offsetHeight <= box.clientHeight + OVERLAP;
  return Math.min(top - (fits && toEnd > 0 ? 2 : OVERLAP), Math.max(0, toEnd));
}
