/** Finds the labels in a manifest line by line, so that they can be coloured while typing. */
import { type Palette, palette } from '../../../scene/palette.ts';

export interface LabelLine {
  /** Lines and columns count from 1. */
  readonly line: number;
  readonly from: number;
  readonly to: number;
  readonly hue: number;
}

const BLOCK = /^(\s*)(?:- )?(labels|matchLabels|selector|nodeSelector):\s*$/;
const PAIR = /^(\s*)([\w./-]+):\s+["']?([\w.-]+)["']?\s*$/;

export function labelLines(text: string, hues: Palette = palette): LabelLine[] {
  const found: LabelLine[] = [];
  let depth = -1;
  text.split('\n').forEach((content, index) => {
    const block = BLOCK.exec(content);
    const indent = content.length - content.trimStart().length;
    if (block !== null) depth = indent;
    else if (content.trim() !== '' && indent <= depth) depth = -1;
    const pair = depth < 0 ? null : PAIR.exec(content);
    if (pair === null) return;
    const [, space = '', key = '', value = ''] = pair;
    found.push({
      line: index + 1,
      from: space.length + 1,
      to: content.trimEnd().length + 1,
      hue: hues.hueOf(`${key}=${value}`),
    });
  });
  return found;
}
