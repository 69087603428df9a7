/** Makes the names and labels in an element's text react to the pointer and to a tap. */
import type { Attachment } from 'svelte/attachments';
import type { Mention } from './mentions.ts';
import { mentionsIn, pointAt } from './point.ts';
import './pointed.css';

/** The attached element that has set the current highlight. */
let source: Element | undefined;

function show(key?: string, range?: Range): void {
  pointAt(key);
  // Older browsers cannot mark the text, and highlight only the object.
  if (range) CSS.highlights?.set('pointed', new Highlight(range));
  else CSS.highlights?.delete('pointed');
}

function clear(): void {
  source = undefined;
  show();
}

function rangeOf(line: Element, { start, end }: Mention): Range {
  const range = new Range();
  const walker = document.createTreeWalker(line, NodeFilter.SHOW_TEXT);
  for (let offset = 0; offset < end && walker.nextNode();) {
    const node = walker.currentNode as Text;
    if (offset <= start) range.setStart(node, Math.min(node.length, start - offset));
    range.setEnd(node, Math.min(node.length, end - offset));
    offset += node.length;
  }
  return range;
}

/** A name reacts this many pixels outside its letters. */
const MARGIN = 3;

const contains = (range: Range, { clientX: x, clientY: y }: PointerEvent): boolean =>
  [...range.getClientRects()].some(
    ({ left, right, top, bottom }) => Math.max(left - x, x - right, top - y, y - bottom) <= MARGIN,
  );

/**
 * Returns the attachment.
 * @param lineSelector matches the element that holds the whole line or sentence around a name.
 */
export function pointInText(lineSelector: string): Attachment<HTMLElement> {
  return (element) => {
    function point(event: PointerEvent): void {
      const line = (event.target as Element).closest(lineSelector);
      if (line === null) return clear();
      const lines = [...element.querySelectorAll(lineSelector)];
      const above = lines
        .slice(0, Math.max(0, lines.indexOf(line)))
        .map((each) => each.textContent);
      const found = mentionsIn({ line: line.textContent, above }).find((mention) =>
        contains(rangeOf(line, mention), event),
      );
      source = element;
      show(found?.key, found && rangeOf(line, found));
    }
    const listening = new AbortController();
    const { signal } = listening;
    const isTouch = ({ pointerType }: PointerEvent): boolean => pointerType === 'touch';
    element.addEventListener('pointermove', (event) => isTouch(event) || point(event), { signal });
    element.addEventListener('pointerleave', (event) => isTouch(event) || clear(), { signal });
    element.addEventListener(
      'pointerup',
      (event) => {
        if (!isTouch(event)) return;
        point(event);
        // A tap's highlight lasts until the next touch.
        addEventListener('pointerdown', clear, { once: true, capture: true });
      },
      { signal },
    );
    return () => {
      listening.abort();
      // During a teardown, Svelte shows the state's earlier values.
      queueMicrotask(() => source === element && clear());
    };
  };
}
