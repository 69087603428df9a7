/** Turns a picture into an outline with the same facts, for screen readers and tests. */
import { foldArrangement } from './fold.ts';
import { itemsIn } from './items.ts';
import { linesOfLanes } from './lanes/lanes-text.ts';
import { type Dictionary, type Phrase, translatePhrase } from './phrase.ts';
import type { Group, Item, Link, Picture } from './picture.ts';
import { say } from './words/all-forms.ts';

export interface TextLine {
  /** The number of boxes around it. */
  readonly depth: number;
  readonly text: string;
  /** The id of its box. */
  readonly id?: string | undefined;
  /** The key of the object that it describes. */
  readonly key?: string | undefined;
  /** The time of the open session that it describes. */
  readonly at?: number | undefined;
}

/** Returns a line for each box, then for each link, then for each moment. */
export function textFormOf(picture: Picture, dictionary: Dictionary): TextLine[] {
  const whole = foldArrangement(picture, 'none');
  const read = (phrase: Phrase): string => translatePhrase(phrase, dictionary);

  /** Returns an item's texts, without those in inner boxes. */
  function wordsOf(item: Item): string {
    if (item.type === 'text')
      return item.removedIn ? read(say('oldValue', read(item.text))) : read(item.text);
    if (item.type !== 'group') return '';
    const words = item.items.map((each) => (isBox(each) ? '' : wordsOf(each)));
    return words.filter((each) => each !== '').join(item.columns === 1 ? ', ' : ' ');
  }

  /** A row that has boxes keeps its texts beside them. */
  function linesOf(item: Item, depth: number): TextLine[] {
    if (item.type === 'lanes') return linesOfLanes(item, depth, dictionary);
    if (item.type !== 'group' || !itemsIn(item).some(isBox))
      return [{ depth, text: wordsOf(item), id: item.id, key: keyIn(item) }];
    // The rows of a sequence are read with their links.
    const items = item.isSequence ? item.items.slice(0, item.columns) : item.items;
    if (!item.frame) return items.flatMap((each) => linesOf(each, depth));
    const inner = item.items.filter((each) => itemsIn(each).some(isBox));
    const own: Group = { ...item, items: item.items.filter((each) => !inner.includes(each)) };
    return [
      { depth, text: wordsOf(own), id: item.id, key: keyIn(own) },
      ...inner.flatMap((each) => linesOf(each, depth + 1)),
    ];
  }

  const all = itemsIn(whole.root);
  // All lines of a sequence's head make up its name.
  const heads = new Set(whole.links.flatMap(({ below, from, to }) => (below ? [from, to] : [])));
  function nameOf(id: string): string {
    const item = all.find((each) => each.id === id);
    const lines = item ? linesOf(item, 0) : [];
    const words = lines.find(({ text }) => text !== '')?.text.split(', ') ?? [];
    return words.slice(0, heads.has(id) ? undefined : 1).join(' ');
  }

  function describe({ from, to, style, isBroken, below, ...link }: Link): string {
    const label = below === undefined ? link.label : all.find(({ id }) => id === below);
    if (label && from === to) return `${nameOf(from)}: ${wordsOf(label)}`;
    const word = isBroken ? 'brokenLink' : style === 'possible' ? 'possibleLink' : 'link';
    return read(say(word, nameOf(from), nameOf(to))) + (label ? `: ${wordsOf(label)}` : '');
  }

  // A dashed line between two points without words, such as a reply's way, says nothing in text.
  const links = whole.links.filter(
    ({ style, from, to }) => style !== 'dashed' || (nameOf(from) !== '' && nameOf(to) !== ''),
  );
  const sentences = picture.moments.map(({ number, sentence }) => `${number}. ${read(sentence)}`);
  return [
    ...linesOf(whole.root, 0).filter(({ text }) => text !== ''),
    ...[...links.map(describe), ...sentences].map((text) => ({ depth: 0, text })),
  ];
}

const keyIn = (item: Item): string | undefined => itemsIn(item).find(({ key }) => key)?.key;

const isBox = (item: Item): boolean =>
  item.type === 'lanes' || (item.type === 'group' && item.frame !== undefined);
