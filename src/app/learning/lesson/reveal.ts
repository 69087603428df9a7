/** Asks the surrounding Pager to show the page that an element is on. Usable as an attachment. */
export function reveal(element: Element | null | undefined): void {
  queueMicrotask(() => element?.dispatchEvent(new Event('reveal', { bubbles: true })));
}
