/**
 * Checks the cluster view's layout after each narrated sentence, at every size and in both
 * languages.
 */
import { expect } from 'vitest';
import { sectionsOf } from '../../src/app/workspace/cluster-view/setup-outline.ts';
import { messages as inEnglish } from '../../src/app/locales/en/setup.ts';
import { messages as inChinese } from '../../src/app/locales/zh/setup.ts';
import type { TraceEntry } from '../../src/kernel/index.ts';
import { compose } from '../../src/scene/compose.ts';
import { ENGLISH } from '../../src/scene/fixtures/english.ts';
import type { Frame, Shape } from '../../src/scene/frame.ts';
import { type Box, overlaps } from '../../src/scene/geometry.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import { createOverlay } from '../../src/scene/overlay/overlay.ts';
import { widthOf } from '../../src/scene/overlay/shapes.ts';
import type { Observer } from '../../src/views/observer/observer.ts';

/**
 * The view's size on a desktop, a small laptop, a tablet and a phone (both orientations), and a
 * small phone.
 */
const sizes = [
  [1088, 563],
  [928, 430],
  [1024, 308],
  [768, 520],
  [390, 367],
  [544, 254],
  [360, 230],
] as const;

export class LayoutChecker {
  private readonly model = emptyModel();
  private readonly observer: Observer;
  private readonly flaws = new Set<string>();
  private seen = '';

  constructor(observer: Observer) {
    this.observer = observer;
  }

  take(entry: TraceEntry): void {
    // Check the view as it is just before the next sentence starts.
    if (this.observer.narrator.startsSentence(entry)) this.checkLayout();
    this.observer.take(entry);
  }

  /** Returns the inspector's text for a machine. Fails if any layout so far had a problem. */
  describe(name: string): string[] {
    this.checkLayout();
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

  private checkLayout(): void {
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
        const viewState = {
          expanded: new Set<string>(),
          messages: ENGLISH,
          overlay: createOverlay(words),
        };
        const frame = compose(model, { width, height, scale: 1, view }, viewState);
        for (const flaw of layoutProblemsOf(frame)) this.flaws.add(`${width}x${height}: ${flaw}`);
      }
    }
  }
}

function boxOf({ words = '', x, y, class: look }: Shape): Box {
  const width = widthOf(words, `${look}`);
  const left = /\bend\b/.test(`${look}`) ? width : /middle/.test(`${look}`) ? width / 2 : 0;
  return { x: Number(x) - left, y: Number(y) - 9, width, height: 11 };
}

/** Yields the labels that overlap something, cross a machine's border or leave the view. */
function* layoutProblemsOf({ figures = [], bounds, machines, owners, components }: Frame) {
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
