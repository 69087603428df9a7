/** Gives labels and images their hues, so that those that are shown together differ. */
import { fnv1a } from '../kernel/fnv.ts';

/** The number of hues. No state uses them. */
export const LABEL_HUES = 6;

/** The colours that are nearest to each hue. */
const HUE_NAMES = [
  'purple violet',
  'green',
  'teal cyan',
  'blue',
  'yellow orange brown',
  'red pink',
];

/** Returns the hue of a value or tag that ends in a colour's name. */
function namedHue(pair: string): number | undefined {
  const name = /[=:-]([a-z]+)$/.exec(pair)?.[1] ?? '';
  const hue = HUE_NAMES.findIndex((names) => names.split(' ').includes(name));
  return hue < 0 ? undefined : hue;
}

const VERSION_COLOURS = ['ready', 'hue-3', 'hue-4', 'hue-5', 'hue-0', 'hue-2'];

/** Returns the CSS colours of the images that have answered visitors. A later image changes no earlier colour. */
export function coloursOfVersions(images: readonly string[]): string[] {
  const used: string[] = [];
  for (const [index, image] of images.entries()) {
    const hue = namedHue(image);
    const wanted = hue === undefined ? VERSION_COLOURS : [`hue-${hue}`, ...VERSION_COLOURS];
    used.push(
      wanted.find((each) => !used.includes(each)) ??
        (VERSION_COLOURS[index % VERSION_COLOURS.length] as string),
    );
  }
  return used.map((name) => `var(--${name})`);
}

/** Returns a label's key, or an image's name without its tag. */
const keyOf = (pair: string): string => pair.replace(/[=@].*|:[^/]*$/, '');

/** The hue that a pair gets if it is free. So most pairs look the same in every session. */
function usualHue(pair: string): number {
  const hash = fnv1a(pair);
  return ((hash ^ (hash >>> 15)) >>> 0) % LABEL_HUES;
}

/** The hues in the order of the colour wheel. Neighbours are the hardest to tell apart. */
const WHEEL = [1, 2, 3, 0, 5, 4];
const areNeighbours = (a: number, b: number): boolean =>
  Math.abs(WHEEL.indexOf(a) - WHEEL.indexOf(b)) === 1;

/** The costs of sharing a hue with another pair. Each outweighs any number of those after it. */
const COSTS = {
  bothLiveWithSameKey: 1e15,
  bothLive: 1e12,
  liveWithSameKey: 1e9,
  sameKey: 1e6,
  live: 1e3,
  shown: 1,
};
/** The cost of a hue beside that of another value of the same key. */
const NEIGHBOUR_COST = 0.01;
/** Further pairs get their usual hue, since nobody could tell so many apart. */
const MAX_PAIRS = 300;

/** A pair gets its hue when it is first shown, and keeps it at least as long as it is in the cluster. */
export class Palette {
  /** Lets the page redraw what depends on the hues. */
  observer: { read(): void; changed(): void } | undefined;
  #hues = new Map<string, { readonly key: string; readonly hue: number }>();
  #live = new Set<string>();

  /** @param pair `app=web`, or an image. */
  hueOf(pair: string): number {
    this.observer?.read();
    return this.#hues.get(pair)?.hue ?? this.#assign(pair);
  }

  /** Sets the pairs that are in the cluster. A new one gives up a hue that another of them has. */
  setLive(pairs: ReadonlySet<string>): void {
    for (const pair of this.#live) if (!pairs.has(pair)) this.#live.delete(pair);
    for (const pair of pairs) {
      if (this.#live.has(pair)) continue;
      const hue = this.#hues.get(pair)?.hue;
      this.#live.add(pair);
      if (hue === undefined || this.#cost(pair, hue) >= COSTS.bothLive) this.#assign(pair);
    }
  }

  clear(): void {
    this.#hues.clear();
    this.#live.clear();
    this.observer?.changed();
  }

  /** Returns a copy for a text that is being typed, whose unfinished labels must not use up the hues. */
  draft(): Palette {
    this.observer?.read();
    const copy = new Palette();
    copy.#hues = new Map(this.#hues);
    copy.#live = this.#live;
    return copy;
  }

  #cost(pair: string, hue: number): number {
    const key = keyOf(pair);
    let sum = 0;
    for (const [name, other] of this.#hues) {
      if (name === pair) continue;
      const hasSameKey = other.key === key;
      if (other.hue !== hue)
        sum += hasSameKey && areNeighbours(hue, other.hue) ? NEIGHBOUR_COST : 0;
      else if (!this.#live.has(name)) sum += hasSameKey ? COSTS.sameKey : COSTS.shown;
      else if (!this.#live.has(pair)) sum += hasSameKey ? COSTS.liveWithSameKey : COSTS.live;
      else sum += hasSameKey ? COSTS.bothLiveWithSameKey : COSTS.bothLive;
    }
    return sum;
  }

  #assign(pair: string): number {
    const named = namedHue(pair);
    const usual = named ?? usualHue(pair);
    if (this.#hues.size >= MAX_PAIRS) return usual;
    const costs = Array.from({ length: LABEL_HUES }, (_, step) =>
      this.#cost(pair, (usual + step) % LABEL_HUES),
    );
    const key = keyOf(pair);
    const isNamed =
      named !== undefined &&
      ![...this.#hues].some(
        ([name, other]) => name !== pair && other.key === key && other.hue === named,
      );
    const hue = isNamed ? named : (usual + costs.indexOf(Math.min(...costs))) % LABEL_HUES;
    this.#hues.set(pair, { key, hue });
    this.observer?.changed();
    return hue;
  }
}

/** The one palette of the pictures, the views, the lesson's text, the editor and the console. */
export const palette = new Palette();
