import { describe, expect, it } from 'vitest';
import { messages } from '../../app/locales/en/picture-words.ts';
import { flawsOf } from './flaws.ts';
import { box, briefText, chain, column, grid, row, shrinking, text } from './items.ts';
import { layOutPicture } from './layout.ts';
import { list } from './list.ts';
import { pictureRooms } from './rooms.ts';

const card = (id, options?) => box('card', [text('name', id)], { id, ...options });
const names = (count) => Array.from({ length: count }, (_, index) => `a-long-pod-name-${index}`);

function layOut(root, room, { links = [], numbered = [] } = {}) {
  const moments = numbered.map((id, index) => ({ id, at: 0, sentence: '', number: index + 1 }));
  const picture = { title: '', root, links, moments };
  const layout = layOutPicture(picture, room, messages);
  return {
    ...layout,
    flaws: flawsOf(picture, layout),
    texts: layout.shapes.flatMap((shape) => (shape.type === 'text' ? shape.text : [])),
    shape: (id) => layout.shapes.find((shape) => shape.id === id),
  };
}

describe('folding', () => {
  const word = (letter, part?) => text('name', letter.repeat(10), part);
  const words = row([
    word('a'),
    word('b', { priority: 'high' }),
    word('c', { priority: 'medium' }),
    word('d', { priority: 'low' }),
  ]);

  it.each([
    [400, 'abcd'],
    [280, 'abc'],
    [200, 'ab'],
    [100, 'a'],
  ])('keeps what matters most in %i pixels', (width, letters) => {
    const { texts, flaws } = layOut(words, { width, height: 100 });
    expect(texts.map(([letter]) => letter).join('')).toBe(letters);
    expect(flaws).toEqual([]);
  });

  it('takes a brief text only when the whole one does not fit', () => {
    const root = column([briefText('name', 'x'.repeat(60), 'x')]);
    expect(layOut(root, pictureRooms.full).texts).toEqual(['x'.repeat(60)]);
    expect(layOut(root, pictureRooms.phone).texts).toEqual(['x']);
  });

  it('keeps a part that has a number, and says that it does not fit', () => {
    const root = row([word('a'), word('b', { priority: 'low', badge: 'made' })]);
    const room = { width: 100, height: 100 };
    expect(layOut(root, room).texts).toHaveLength(1);
    expect(layOut(root, room, { numbered: ['made'] }).flaws).toEqual(['too small to read']);
  });

  it("leaves out a link's label that would cover a text", () => {
    const label = text('caption', 'a long label', { priority: 'low' });
    const root = column(
      [text('name', 'above the link'), row([card('a'), card('b')], { gap: 30 })],
      { gap: 0 },
    );
    const { texts, flaws } = layOut(root, pictureRooms.full, {
      links: [{ from: 'a', to: 'b', style: 'path', label }],
    });
    expect(texts).toEqual(['above the link', 'a', 'b']);
    expect(flaws).toEqual([]);
  });

  it('drops a link with its end, but reports one whose end never existed', () => {
    const root = row([card('a'), card('b'.repeat(60), { id: 'b', priority: 'low' })]);
    const links = ['b', 'c'].map((to) => ({ from: 'a', to, style: 'path' }));
    expect(layOut(root, pictureRooms.phone, { links }).flaws).toEqual(['a link lacks its end c']);
  });

  it("keeps a table's cells in their columns", () => {
    const cells = [card('a'), card('b'.repeat(60), { priority: 'low' }), card('c'), card('d')];
    const { shape } = layOut(grid(2, cells), pictureRooms.phone);
    expect(shape('c').x).toBe(shape('a').x);
    expect(shape('d').y).toBe(shape('c').y);
  });
});

describe('wrapping', () => {
  it('turns a chain into a column on a phone, with its arrows', () => {
    const step = { style: 'path', label: text('caption', 'calls') };
    const [a, b, c] = names(3);
    const root = chain([card(a), step, card(b), step, card(c)]);
    const [wide, narrow] = [layOut(root, pictureRooms.full), layOut(root, pictureRooms.phone)];
    expect(wide.shape(c).y).toBe(wide.shape(a).y);
    expect(narrow.shape(c).x).toBe(narrow.shape(a).x);
    for (const { shapes, flaws } of [wide, narrow]) {
      expect(shapes.filter(({ type }) => type === 'link')).toHaveLength(2);
      expect(flaws).toEqual([]);
    }
  });

  it('wraps before it leaves anything out', () => {
    const { texts, flaws } = layOut(list(names(6), card), pictureRooms.phone);
    expect(texts).toEqual(names(6));
    expect(flaws).toEqual([]);
  });

  it.each([1, 2, 3, 9, 40])(
    'accounts for each of %i things, and keeps the one that failed',
    (count) => {
      const failed = names(count).at(-1);
      const root = list(
        names(count),
        (name) => card(name, { tone: name === failed ? 'failed' : 'ready' }),
        { places: 12 },
      );
      for (const room of [...Object.values(pictureRooms), { width: 200, height: 90 }]) {
        const { texts, flaws } = layOut(root, room);
        const total = texts.reduce((sum, each) => sum + Number(/^\+(\d+)/.exec(each)?.[1] ?? 1), 0);
        expect({ total, flaws }).toEqual({ total: count, flaws: [] });
        expect(texts).toContain(failed);
      }
    },
  );
});

it.each([
  [400, 40],
  [280, 30],
  [200, 20],
  [100, 10],
])('takes the largest size of an item that fits in %i pixels', (width, length) => {
  const word = shrinking([40, 30, 20, 10], (size) => text('name', 'a'.repeat(size)));
  expect(layOut(column([word]), { width, height: 100 }).texts).toEqual(['a'.repeat(length)]);
});

it('breaks a row of texts at its spaces', () => {
  const label = row([text('name', 'GET'), text('name', names(3).join(' '))], { wraps: 'lines' });
  const { texts, flaws } = layOut(column([label]), { width: 200, height: 100 });
  expect(texts).toEqual(['GET', ...names(3)]);
  expect(flaws).toEqual([]);
});

it.each([
  ['y', { width: 600, height: 130 }],
  ['x', { width: 150, height: 600 }],
])('lines up the cells of cards at one %s', (axis, room) => {
  const cards = ['a', 'b', 'c'].map((id, index) =>
    box('card', [text(index ? 'name' : 'number', id), text('name', `${id}-the-value`, { id })]),
  );
  const { shape } = layOut(row(cards, { linesUp: true, wraps: 'whole' }), room);
  expect(shape('a')[axis]).toBe(shape('c')[axis]);
});
