/** Looks at the stage with each sentence of a plot: at every size, and in both languages. */
import { expect } from 'vitest';
import { sectionsOf } from '../../src/app/stage/setup-outline.ts';
import { setupMessages as inEnglish } from '../../src/app/words/setup.en.ts';
import { setupMessages as inChinese } from '../../src/app/words/setup.zh.ts';
import type { TraceEntry } from '../../src/kernel/index.ts';
import { compose } from '../../src/scene/compose.ts';
import { ENGLISH } from '../../src/scene/fixtures/english.ts';
import type { Frame, Shape } from '../../src/scene/frame.ts';
import { type Box, overlaps } from '../../src/scene/geometry.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import { createOverlay } from '../../src/scene/overlay/overlay.ts';
import { widthOf } from '../../src/scene/overlay/shapes.ts';
import type { Observer } from '../../src/worker/observer/observer.ts';

/** The stage on a desktop, a small laptop, a tablet both ways, a phone both ways, a small phone. */
const sizes = [
  [1088, 563],
  [928, 430],
  [1024, 308],
  [768, 520],
  [390, 367],
  [544, 254],
  [360, 230],
] as const;

export class Onlooker {
  private readonly model = emptyModel();
  private readonly observer: Observer;
  private readonly flaws = new Set<string>();
  private seen = '';

  constructor(observer: Observer) {
    this.observer = observer;
  }

  take(entry: TraceEntry): void {
    // A sentence is read with the picture that stands before the next one.
    if (this.observer.narrator.startsSentence(entry)) this.look();
    this.observer.take(entry);
  }

  /** What the inspector says of a machine. Fails if any picture so far had a flaw. */
  describe(name: string): string[] {
    this.look();
    expect([...this.flaws]).toEqual([]);
    const { machines } = this.model;
    return sectionsOf(machines.get(name)!, [...machines.values()], inEnglish).flatMap(
      ({ title, items }) => [
        `  ${title}`,
        ...items.flatMap(({ text, quotes = [] }) => [
          `    ${text}`,
          ...quotes.map((quote) => `      ${quote}`),
        ]),
      ],
    );
  }

  private look(): void {
    const { model, observer } = this;
    do applyUpdate(model, observer.update(observer.cluster.now, false));
    while (observer.hasMore);
    if (![...model.machines.values()].some(({ inventory, raft }) => inventory ?? raft)) return;
    // Sentences about Pods change nothing that the overlay shows.
    const seen = JSON.stringify([...model.machines.values(), model.owners.size]);
    if (seen === this.seen) return;
    this.seen = seen;
    for (const [width, height] of sizes) {
      const view = { x: 0, y: 0, width, height };
      for (const words of [inEnglish, inChinese]) {
        const attention = {
          expanded: new Set<string>(),
          messages: ENGLISH,
          overlay: createOverlay(words),
        };
        const frame = compose(model, { width, height, scale: 1, view }, attention);
        for (const flaw of flawsOf(frame)) this.flaws.add(`${width}x${height}: ${flaw}`);
      }
    }
  }
}

function boxOf({ words = '', x, y, class: look }: Shape): Box {
  const width = widthOf(words, `${look}`);
  const left = /\bend\b/.test(`${look}`) ? width : /middle/.test(`${look}`) ? width / 2 : 0;
  return { x: Number(x) - left, y: Number(y) - 9, width, height: 11 };
}

/** Words that lie over other words or things, cross a tank's wall, or leave the picture. */
function* flawsOf({ figures = [], bounds, machines, owners, components }: Frame) {
  const texts = figures.flatMap(({ key, shapes }) =>
    shapes
      .filter(({ words }) => words)
      .map((shape) => ({ of: key, key: shape.words, box: boxOf(shape) })),
  );
  for (const [i, { of, key, box }] of texts.entries()) {
    const home = machines.find(({ machine }) => of === `state/${machine.name}`);
    const { x, width } = home?.box ?? bounds;
    if (box.x < x || box.x + box.width > x + width) yield `"${key}" sticks out`;
    for (const other of [...texts.slice(0, i), ...machines, ...owners, ...components]) {
      if (other !== home && overlaps(box, other.box)) yield `"${key}" lies over "${other.key}"`;
    }
  }
}
