/** Requests to the surrounding ScrollingText. Both are usable as attachments. */

function request(type: string, element: Element | null | undefined): void {
  queueMicrotask(() => element?.dispatchEvent(new Event(type, { bubbles: true })));
}

/** Scrolls an element into view; one that is too tall, from its start. */
export const reveal = (element: Element | null | undefined): void => request('reveal', element);

/** Draws attention to a note without scrolling: the lower edge quotes it until it is in view. */
export const announce = (element: Element): void => request('announce', element);
