import { expect, it } from 'vitest';
import { row, text } from '../lib/picture/items.ts';
import { layOutPicture } from '../lib/picture/layout.ts';
import { coloursOfVersions, Palette } from './palette.ts';
import { pairColours } from './picture/pair-colours.ts';

const series = (start: string, length: number): string[] =>
  Array.from({ length }, (_, index) => start + index);
const countHues = (palette: Palette, pairs: readonly string[]): number =>
  new Set(pairs.map((pair) => palette.hueOf(pair))).size;

it('any six pairs differ', () => {
  expect(
    countHues(
      new Palette(),
      series('key', 6).map((key) => `${key}=web`),
    ),
  ).toBe(6);
});

it.each(['app=v', 'registry:5000/web:1.'])(
  'six values of %s differ, among many other labels',
  (start) => {
    const palette = new Palette();
    palette.setLive(new Set(series('tier=', 9)));
    expect(countHues(palette, series(start, 6))).toBe(6);
  },
);

it('a label keeps its hue from the text to the cluster, and after its removal', () => {
  const [palette, pairs] = [new Palette(), series('app=', 6)];
  const hues = pairs.map((pair) => palette.hueOf(pair));
  for (const live of [pairs.toReversed(), [], pairs.slice(3)]) {
    palette.setLive(new Set(live));
    expect(pairs.map((pair) => palette.hueOf(pair))).toEqual(hues);
  }
});

it('a value that joins another in the cluster gives way, however many were shown before', () => {
  const [palette, pairs] = [new Palette(), series('app=', 20)];
  const hue = palette.hueOf('app=web');
  countHues(palette, pairs);
  for (const pair of pairs) {
    palette.setLive(new Set(['app=web', pair]));
    expect(palette.hueOf('app=web')).toBe(hue);
    expect(palette.hueOf(pair)).not.toBe(hue);
  }
});

it('six labels in the cluster differ, whatever was shown before', () => {
  const [palette, pairs] = [new Palette(), [...series('app=', 3), ...series('env=', 3)]];
  countHues(palette, [...series('app=old', 4), ...pairs]);
  palette.setLive(new Set(pairs));
  expect(countHues(palette, pairs)).toBe(6);
});

it('the second value of a key is neither green nor blue, if the first is teal', () => {
  for (const pair of series('app=', 12)) {
    const palette = new Palette();
    palette.hueOf('app=teal');
    expect([0, 4, 5]).toContain(palette.hueOf(pair));
  }
});

it('a label that is being typed differs from the others, and uses up no hue', () => {
  const palette = new Palette();
  const hue = palette.hueOf('app=v0');
  for (const pair of series('app=', 9)) expect(palette.draft().hueOf(pair)).not.toBe(hue);
  expect(countHues(palette, series('app=v', 6))).toBe(6);
});

it("a picture's images differ, and have the colours of the visitors' chart", () => {
  const root = row(['web:2', 'web:1'].map((image) => text('pair', image)));
  const { shapes } = layOutPicture(
    { title: '', moments: [], root, links: [] },
    { width: 900, height: 300 },
    {},
  );
  expect(new Set(pairColours(shapes).values()).size).toBe(2);
  expect([...pairColours(shapes, ['web:1']).values()]).toEqual(
    coloursOfVersions(['web:1', 'web:2']).toReversed(),
  );
});

it("a colour's name gets that colour, in the chart too", () => {
  const palette = new Palette();
  palette.setLive(new Set(series('app=', 5)));
  const pairs = ['demo:blue', 'demo:purple', 'track=green', 'track=blue'];
  expect(pairs.map((pair) => palette.hueOf(pair))).toEqual([3, 0, 1, 3]);
  expect(coloursOfVersions(['demo:blue', 'demo:purple', 'demo:1', 'demo:2'])).toEqual(
    ['hue-3', 'hue-0', 'ready', 'hue-4'].map((name) => `var(--${name})`),
  );
});
