/** Estimates the size of a picture's texts, so that the layout needs no browser. */
import type { TextStyle } from './picture.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

export const fonts: Readonly<
  Record<TextStyle, { readonly size: number; readonly isMono: boolean }>
> = {
  title: { size: 15, isMono: false },
  name: { size: 14, isMono: true },
  caption: { size: 14, isMono: false },
  value: { size: 14, isMono: true },
  focus: { size: 17, isMono: true },
  number: { size: 30, isMono: false },
  pair: { size: 14, isMono: true },
};

/** Returns a character's width in em, in JetBrains Mono or Inter. Symbols and Chinese come from other fonts. */
function characterWidth(character: string, isMono: boolean): number {
  if (character >= '\u2190') return 1;
  if (isMono) return 0.6;
  if ("ijlI.,:·' ".includes(character)) return 0.29;
  if ('frt/()-'.includes(character)) return 0.41;
  if ('mwMW…%'.includes(character)) return 0.92;
  return character < 'a' ? 0.68 : 0.6;
}

export function textSize(style: TextStyle, text: string): Size {
  const { size, isMono } = fonts[style];
  let width = 0;
  for (const character of text) width += size * characterWidth(character, isMono);
  return style === 'pair'
    ? { width: Math.ceil(width) + 14, height: size + 8 }
    : { width: Math.ceil(width), height: size + 5 };
}
