/** Turns a picture into an outline with the same facts, for screen readers and tests. */
import { itemsIn } from './items.ts';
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
}

/** Returns a line for each box, then for each link, then for each moment. */
export function textFormOf(
  { arrangements: [first], moments }: Picture,
  dictionary: Dictionary,
): TextLine[] {
  if (first === undefined) return [];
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
    if (item.type !== 'group' || !itemsIn(item).some(isBox))
      return [{ depth, text: wordsOf(item), id: item.id, key: keyIn(item) }];
    if (!item.frame) return item.items.flatMap((each) => linesOf(each, depth));
    const inner = item.items.filter((each) => itemsIn(each).some(isBox));
    const own: Group = { ...item, items: item.items.filter((each) => !inner.includes(each)) };
    return [
      { depth, text: wordsOf(own), id: item.id, key: keyIn(own) },
      ...inner.flatMap((each) => linesOf(each, depth + 1)),
    ];
  }

  const all = itemsIn(first.root);
  function nameOf(id: string): string {
    const item = all.find((each) => each.id === id);
    const lines = item ? linesOf(item, 0) : [];
    return lines.find(({ text }) => text !== '')?.text.split(', ')[0] ?? '';
  }

  function describe({ from, to, label, style, isBroken }: Link): string {
    const word = isBroken ? 'brokenLink' : style === 'possible' ? 'possibleLink' : 'link';
    return read(say(word, nameOf(from), nameOf(to))) + (label ? `: ${wordsOf(label)}` : '');
  }

  const sentences = moments.map(({ number, sentence }) => `${number}. ${read(sentence)}`);
  return [
    ...linesOf(first.root, 0).filter(({ text }) => text !== ''),
    ...[...first.links.map(describe), ...sentences].map((text) => ({ depth: 0, text })),
  ];
}

const keyIn = (item: Item): string | undefined => itemsIn(item).find(({ key }) => key)?.key;

const isBox = (item: Item): boolean => item.type === 'group' && item.frame !== undefined;
