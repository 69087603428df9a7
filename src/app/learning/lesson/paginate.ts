/** Divides a column of blocks into pages. */

export interface Item {
  readonly height: number;
  /** A heading, or a sentence that ends in a colon. */
  readonly keepsWithNext?: boolean;
  /** Whether it starts a new page, unless it and everything after it fit on this one. */
  readonly startsSection?: boolean;
}

export interface PageSize {
  readonly height: number;
  /** The gap between two items. */
  readonly gap: number;
  /** The height of the page buttons, if there is more than one page. */
  readonly buttons: number;
}

/** Returns the page of each item, from 0. An item that is too tall gets a page of its own. */
export function paginate(items: readonly Item[], { height, gap, buttons }: PageSize): number[] {
  const heightOf = (from: number, to: number): number =>
    items.slice(from, to).reduce((sum, item) => sum + item.height + gap, -gap);
  if (heightOf(0, items.length) <= height) return items.map(() => 0);

  const room = height - buttons - gap;
  let page = 0;
  let first = 0;
  return items.map((item, index) => {
    let end = index + 1;
    while (end < items.length && items[end - 1]?.keepsWithNext === true) end += 1;
    while (end > index + 1 && heightOf(index, end) > room) end -= 1;
    if (item.startsSection === true) end = items.length;
    if (index > first && heightOf(first, end) > room) {
      page += 1;
      first = index;
    }
    return page;
  });
}
