/** Attachments that let the user point at words and lines, and that mark them when their shape is pointed at. */
import type { Attachment } from 'svelte/attachments';
import type { Referent } from '../../state/referent.ts';
import { world } from '../../state/world.svelte.ts';
import { followPointer } from './follow-pointer.ts';
import { lineReferents } from './line-referents.ts';
import { matches } from './matches.ts';
import { findMentions } from './mentions.ts';
import { addRegion, type Spot, spotsOf } from './regions.svelte.ts';
import { addTarget, hasTarget } from './targets.ts';
import { allWords, objectWords, type Word } from './text-referents.ts';

/** A word reacts this many pixels outside its letters. */
const MARGIN = 3;

const contains = ({ place }: Spot, { clientX: x, clientY: y, target }: PointerEvent): boolean =>
  place instanceof Element
    ? place.contains(target as Node)
    : [...place.getClientRects()].some(
        ({ left, right, top, bottom }) =>
          Math.max(left - x, x - right, top - y, y - bottom) <= MARGIN,
      );

function pointIn(
  spots: (element: HTMLElement) => readonly Spot[],
  isTarget = false,
): Attachment<HTMLElement> {
  return (element) => {
    const stops = [
      addRegion(element, () => spots(element)),
      followPointer(
        element,
        (event) =>
          spotsOf(element).find((spot) => contains(spot, event) && hasTarget(spot.referent))
            ?.referent,
      ),
    ];
    if (isTarget)
      stops.push(
        addTarget((pointed) => spotsOf(element).some(({ referent }) => matches(pointed, referent))),
      );
    return () => stops.forEach((stop) => stop());
  };
}

function spotOf(line: Element, { start, end, referent }: Word): Spot {
  const place = new Range();
  const walker = document.createTreeWalker(line, NodeFilter.SHOW_TEXT);
  for (let offset = 0; offset < end && walker.nextNode();) {
    const node = walker.currentNode as Text;
    if (offset <= start) place.setStart(node, Math.min(node.length, start - offset));
    place.setEnd(node, Math.min(node.length, end - offset));
    offset += node.length;
  }
  return { place, referent };
}

/** Returns the spots in those children of an element that are scrolled into view. Each child is a line. */
export function spotsInLines(element: Element, wordsOf = objectWords): Spot[] {
  const lines = [...element.children];
  const texts = lines.map(({ textContent }) => textContent.replaceAll('\u00a0', ' '));
  const view = element.getBoundingClientRect();
  return lines.flatMap((line, index) => {
    const { top, bottom } = line.getBoundingClientRect();
    if (bottom < view.top || top > view.bottom) return [];
    const passage = { line: texts[index] ?? '', above: texts.slice(0, index) };
    return wordsOf(passage, world.model).map((word) => spotOf(line, word));
  });
}

/** For the console's lines, where only objects and labels react. */
export const pointInOutput = pointIn((element) => spotsInLines(element));

/** For a listing of commands or output. */
export const pointInLines = pointIn((element) => spotsInLines(element, allWords));

/** For a command, or a part of a sentence. The rest of the sentence says which kind a name has. */
export const pointInText = pointIn((element) => {
  const line = element.closest('p, li, dd, td, label, button, div') ?? element;
  const before = new Range();
  before.setStart(line, 0);
  before.setEnd(element, 0);
  // Spaces keep the element's words apart from those of its neighbours.
  const [left, own] = [before.toString(), element.textContent];
  const start = `${left.trimEnd()} `;
  const text = `${start}${own} ${line.textContent.slice(left.length + own.length).trimStart()}`;
  const isField = /^[\w.]+: /.test(own);
  return (
    allWords({ line: text }, world.model)
      .map((word) => ({ ...word, start: word.start - start.length, end: word.end - start.length }))
      .filter((word) => word.end > 0 && word.start < own.length)
      // In `port: 80`, the value means only that field.
      .flatMap((word, index) =>
        isField && !word.referent.key ? (index > 0 ? [] : { ...word, end: own.length }) : word,
      )
      .map((word) => spotOf(element, { ...word, start: Math.max(0, word.start) }))
  );
});

/** For an element that stands for one thing. */
export const pointAs = (referent: Referent): Attachment<HTMLElement> =>
  pointIn((place) => [{ place, referent }]);

/** For an element that has one child for each line of the YAML. */
export const pointInYaml = (yaml: () => string): Attachment<HTMLElement> =>
  pointIn((element) => {
    const lines = yaml().split('\n');
    return [...lineReferents(yaml(), world.model)].flatMap(([number, referent]) => {
      const [place, line = ''] = [element.children[number - 1], lines[number - 1]];
      // A line such as `secretName: tls` also stands for the object that it refers to.
      const isReference = referent.kind === undefined && /name: |^[\w./-]+: /i.test(line);
      const key =
        referent.key ??
        (isReference
          ? findMentions({ line, above: lines.slice(0, number - 1) }, world.model)[0]?.key
          : undefined);
      return place ? { place, referent: { ...referent, key } } : [];
    });
  }, true);
