/** Passes an element's text to the announcer. */
import { announcer } from './announcer.ts';

const SKIPPED = '[aria-hidden=true], [hidden], [data-unspoken], svg, select';
const BLOCKS = 'p, div, li, h2, h3, header, button, label, .comment, div > code, button > code';

/** Returns a node's text, with a line for each block. Unlike `innerText`, it needs no layout. */
export function spokenText(node: Node | null | undefined): string {
  if (node instanceof Text) return node.data.replaceAll('\n', ' ');
  if (!(node instanceof Element) || !node.isConnected || node.matches(SKIPPED)) return '';
  const text = [...node.childNodes].map(spokenText).join('');
  return node.matches(BLOCKS) ? `\n${text}\n` : text;
}

/** Reads an element when it appears. Usable as an attachment. */
export const readOnce = (element: Element): void => announcer.say(() => spokenText(element));

/** Reads an element when it appears, and later its new or changed lines. Usable as an attachment. */
export function readChanges(element: Element): () => void {
  let known = new Set<string>();
  const takeNewLines = (): string => {
    const lines = spokenText(element).split('\n');
    const fresh = lines.filter((line) => !known.has(line));
    known = new Set(lines);
    return fresh.join('\n');
  };
  const observer = new MutationObserver(() => announcer.say(takeNewLines));
  observer.observe(element, { childList: true, characterData: true, subtree: true });
  announcer.say(takeNewLines);
  return () => observer.disconnect();
}
