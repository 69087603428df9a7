/** Knows the page's texts that can be pointed at, and marks what matches in them. An exam has none. */
import type { Referent } from '../../state/referent.ts';
import { selection } from '../../state/selection.svelte.ts';
import { offersAids } from '../guide.ts';
import { matches } from './matches.ts';
import './pointed.css';

/** A word, a line or a list's item, and what it stands for. */
export interface Spot {
  readonly place: Range | Element;
  readonly referent: Referent;
}

const regions = new Map<Element, () => readonly Spot[]>();

/** Returns the function that removes the region. */
export function addRegion(element: Element, spots: () => readonly Spot[]): () => void {
  regions.set(element, spots);
  return () => void regions.delete(element);
}

export const spotsOf = (element: Element): readonly Spot[] =>
  (offersAids.current ? regions.get(element)?.() : undefined) ?? [];

/** Returns the spots that are displayed in an element, in reading order. */
export const spotsIn = (root: Element): Spot[] =>
  [...regions.keys()]
    .filter((element) => root.contains(element) && element.getClientRects().length > 0)
    .sort((a, b) => (a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1))
    .flatMap(spotsOf);

let marked: readonly Element[] = [];

function mark(pointed: Referent | undefined): void {
  const json = JSON.stringify(pointed);
  const places = pointed
    ? spotsIn(document.body)
        .filter(({ referent }) => matches(pointed, referent) || JSON.stringify(referent) === json)
        .map(({ place }) => place)
    : [];
  for (const element of marked) element.removeAttribute('data-pointed');
  marked = places.filter((place) => place instanceof Element);
  for (const element of marked) element.setAttribute('data-pointed', '');
  // Older browsers cannot mark a part of an element.
  CSS.highlights?.set(
    'pointed',
    new Highlight(...places.filter((place) => place instanceof Range)),
  );
}

$effect.root(() => {
  $effect(() => {
    const { pointed } = selection;
    const frame = requestAnimationFrame(() => mark(pointed));
    return () => cancelAnimationFrame(frame);
  });
});
