import { expect, test } from 'vitest';
import { GridLayout } from './grid-layout.ts';
import { text } from './items.ts';
import { placeLinks } from './link-layout.ts';
import type { Shape } from './shapes.ts';

const boxes = new Map([
  ['source', { x: 0, y: 100, width: 100, height: 100 }],
  ['facing', { x: 200, y: 110, width: 100, height: 40 }],
  ['above', { x: 200, y: 40, width: 100, height: 40 }],
]);

const linksTo = (...targets: string[]): Shape[] =>
  placeLinks(
    targets.map((to) => ({ from: 'source', to, style: 'path', label: text('caption', to) })),
    boxes,
    new GridLayout({}, []),
  );

const startsOf = (shapes: Shape[]): string[] =>
  shapes.flatMap((shape) => (shape.type === 'link' ? shape.line.split('C', 1) : []));

test('the links of a fan leave from one point if any is curved', () => {
  expect(startsOf(linksTo('facing'))).toEqual(['M100,130']);
  expect(startsOf(linksTo('facing', 'above'))).toEqual(['M100,150', 'M100,150']);
});

test("a steep link's label is clear of its line", () => {
  const label = linksTo('above').find(({ type }) => type === 'text');
  expect(label && label.y + label.height).toBeLessThan(60);
});

test('in a replay, a link without a moment appears with the later of its ends', () => {
  const moments = ['pulled', 'started'].map((id, at) => ({ id, at, number: at + 1, sentence: id }));
  const ends = new Map([
    ['container', { ...boxes.get('source'), addedIn: 'started' }],
    ['image', { ...boxes.get('above'), addedIn: 'pulled' }],
    ['node', boxes.get('facing')],
  ]);
  const links = [
    { from: 'container', to: 'image' },
    { from: 'node', to: 'image' },
    { from: 'node', to: 'container', addedIn: 'pulled' },
  ];
  const placed = placeLinks(
    links.map((link) => ({ ...link, style: 'dashed' })),
    ends,
    new GridLayout({}, moments),
  );
  expect(placed.map(({ addedIn }) => addedIn)).toEqual(['started', 'pulled', 'pulled']);
});
