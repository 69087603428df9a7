import { describe, expect, it } from 'vitest';
import { highlight } from './highlight.ts';
import { type Item, paginate } from './paginate.ts';

const pagesOf = (...items: (number | Item)[]): number[] =>
  paginate(
    items.map((item) => (typeof item === 'number' ? { height: item } : item)),
    { height: 100, gap: 10, buttons: 20 },
  );

describe('paginate', () => {
  it('leaves room for the page buttons only if there are several pages', () => {
    expect(pagesOf(45, 45)).toEqual([0, 0]);
    expect(pagesOf(30, 30, 30)).toEqual([0, 0, 1]);
    expect(pagesOf(40, 30, 30)).toEqual([0, 1, 1]);
  });

  it('keeps a sentence with the block that it introduces, if both fit on a page', () => {
    expect(pagesOf(40, { height: 10, keepsWithNext: true }, 40)).toEqual([0, 1, 1]);
    expect(pagesOf(40, { height: 10, keepsWithNext: true }, 65)).toEqual([0, 0, 1]);
  });

  it('starts a section on a new page unless all of it fits', () => {
    expect(pagesOf(30, { height: 10, startsSection: true }, 10, 30)).toEqual([0, 1, 1, 1]);
    expect(pagesOf(70, 20, { height: 10, startsSection: true }, 10)).toEqual([0, 1, 1, 1]);
  });

  it('gives an item that is too tall its own page, and leaves no page empty', () => {
    expect(pagesOf(500, 10, 500)).toEqual([0, 1, 2]);
  });
});

describe('highlight', () => {
  it('marks keys, labels and comments, and keeps the text', () => {
    const listing = 'labels:\n  app: web\nargs:\n  - name: "a # b"  # why';
    const lines = highlight(listing, 'yaml');
    expect(lines.map((line) => line.map(({ text }) => text).join('')).join('\n')).toBe(listing);
    expect(lines[1]).toMatchObject([{ kind: 'label' }]);
    expect(lines[3]?.filter(({ kind }) => kind)).toEqual([
      { text: 'name:', kind: 'key' },
      { text: '  # why', kind: 'comment' },
    ]);
  });
});
