/** Requests to the surrounding ScrollingText. Both are usable as attachments. */

function request(type: string, element: Element | null | undefined): void {
  queueMicrotask(() => element?.dispatchEvent(new Event(type, { bubbles: true })));
}

/** Scrolls an element into view; one that is too tall, from its start. */
export const reveal = (element: Element | null | undefined): void => request('reveal', element);

/** Shows a note without scrolling: it stays at the lower edge until the reader reaches its place. */
export const dock = (element: Element): void => request('dock', element);
