import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const css = readFileSync(new URL('theme.css', import.meta.url), 'utf8');

/** Returns a theme's opaque colours. Translucent ones depend on their background. */
function themeOf(title: string): Map<string, string> {
  const [name, variant] = title.split(', ');
  const blocks = css.match(new RegExp(`\\[data-theme='${name}'\\] \\{[^}]*\\}`, 'g')) ?? [];
  const block = blocks.slice(0, variant === undefined ? 1 : 2).join('');
  return new Map(
    [...block.matchAll(/--([\w-]+): (#[0-9a-f]{6})\b/g)].map((found) => [
      found[1] as string,
      found[2] as string,
    ]),
  );
}

const channel = (value: number): number =>
  value <= 0.03928 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;

function luminance(hex: string): number {
  const [r, g, b] = [1, 3, 5].map((at) =>
    channel(Number.parseInt(hex.slice(at, at + 2), 16) / 255),
  );
  return 0.2126 * (r as number) + 0.7152 * (g as number) + 0.0722 * (b as number);
}

function contrast(a: string, b: string): number {
  const [x, y] = [luminance(a), luminance(b)];
  return (Math.max(x, y) + 0.05) / (Math.min(x, y) + 0.05);
}

const HUES = [0, 1, 2, 3, 4, 5].map((hue) => `hue-${hue}`);
const TEXTS = [
  'ink',
  'quiet',
  'accent',
  'ready',
  'running',
  'waiting',
  'warning',
  'failed',
  'leaving',
  'lost',
  'done',
  'network',
  ...HUES,
];
const BACKGROUNDS = ['backdrop', 'paper', 'raised', 'screen', 'capsule', 'tint', 'float'];

const THEMES = ['abyss', 'chart', 'abyss, high contrast', 'chart, high contrast'];

describe.each(THEMES)('%s: text has a contrast of at least 4.5 to 1', (name) => {
  const theme = themeOf(name);

  it.each(TEXTS)('%s', (text) => {
    for (const background of BACKGROUNDS) {
      const [front, back] = [theme.get(text), theme.get(background)];
      expect(front, text).toBeDefined();
      expect(back, background).toBeDefined();
      expect(
        contrast(front as string, back as string),
        `${text} on ${background}`,
      ).toBeGreaterThanOrEqual(4.5);
    }
  });

  it('text on a ready Pod', () => {
    for (const text of ['ink', 'quiet', 'ready']) {
      expect(
        contrast(theme.get(text) as string, theme.get('lit') as string),
        text,
      ).toBeGreaterThanOrEqual(4.5);
    }
  });

  it('text on labels', () => {
    for (let hue = 0; hue < 6; hue += 1) {
      const ratio = contrast(theme.get('on-hue') as string, theme.get(`hue-${hue}`) as string);
      expect(ratio, `hue ${hue}`).toBeGreaterThanOrEqual(4.5);
    }
  });

  it('Pod outlines have at least 3 to 1', () => {
    for (const mark of ['ready', 'running', 'waiting', 'warning', 'failed', 'leaving', 'lost']) {
      expect(
        contrast(theme.get(mark) as string, theme.get('tint') as string),
        mark,
      ).toBeGreaterThanOrEqual(3);
    }
  });
});

const bytesOf = (hex: string): number[] =>
  [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16));

const times = (rows: number[][], vector: number[]): number[] =>
  rows.map((row) => row.reduce((sum, factor, index) => sum + factor * vector[index]!, 0));

/** Returns a colour in Oklab, where a distance of 0.02 can just be seen. */
function oklab(hex: string): number[] {
  const toCones = [
    [0.4122, 0.5363, 0.0514],
    [0.2119, 0.6807, 0.1074],
    [0.0883, 0.2817, 0.63],
  ];
  const toAxes = [
    [0.2105, 0.7936, -0.0041],
    [1.978, -2.4286, 0.4506],
    [0.0259, 0.7828, -0.8087],
  ];
  return times(
    toAxes,
    times(
      toCones,
      bytesOf(hex).map((byte) => channel(byte / 255)),
    ).map(Math.cbrt),
  );
}

describe.each(THEMES)('%s: the colours of a picture', (name) => {
  const theme = themeOf(name);
  const colour = (token: string): string => theme.get(token) as string;
  // `hue-4` is the tone of nodes' addresses.
  const tones = ['accent', 'ready', 'waiting', 'warning', 'failed', 'network', 'hue-4'];

  it.each([
    ['tones', tones],
    ['label hues', HUES],
  ])('any two %s differ clearly', (_, tokens) => {
    for (const [index, one] of tokens.entries()) {
      for (const other of tokens.slice(0, index)) {
        const [a, b] = [oklab(colour(one)), oklab(colour(other))];
        const distance = Math.hypot(...a.map((value, axis) => value - b[axis]!));
        expect.soft(distance, `${one} and ${other}`).toBeGreaterThanOrEqual(0.09);
      }
    }
  });

  it('every tone can be read in a box of every tone, and while it is pointed at', () => {
    const paper = bytesOf(colour('paper'));
    const fills = tones.map((tone) => {
      const mixed = bytesOf(colour(tone)).map((byte, at) =>
        Math.round(0.11 * byte + 0.89 * paper[at]!),
      );
      return `#${Buffer.from(mixed).toString('hex')}`;
    });
    for (const text of ['ink', 'quiet', ...tones, ...HUES]) {
      for (const fill of [...fills, colour('pointed')])
        expect.soft(contrast(colour(text), fill), `${text} on ${fill}`).toBeGreaterThanOrEqual(4.5);
    }
    expect(contrast(colour('pointed-rim'), colour('paper'))).toBeGreaterThanOrEqual(3);
  });
});
