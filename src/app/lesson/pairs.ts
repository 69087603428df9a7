/** Label pairs in a command, each with the hue that it has on the stage. */
import { hueOf } from '../../scene/text.ts';

export interface Piece {
  readonly text: string;
  readonly hue?: number;
}

const PAIR = /(?<= |^|,)([A-Za-z0-9][\w./-]*)=([\w.-]+)(?= |$|,)/g;

/** Only where a command speaks of labels: `--image=nginx` and `nginx=nginx:1.27` are none. */
const speaksOfLabels = /^kubectl (label|get|delete|describe|logs) |--selector|-l /;

export function pairsIn(command: string): readonly Piece[] {
  if (!speaksOfLabels.test(command)) return [{ text: command }];
  const pieces: Piece[] = [];
  let done = 0;
  for (const { 0: text, 1: key = '', 2: value = '', index } of command.matchAll(PAIR)) {
    pieces.push({ text: command.slice(done, index) }, { text, hue: hueOf(key, value) });
    done = index + text.length;
  }
  return [...pieces, { text: command.slice(done) }].filter(({ text }) => text !== '');
}

/**
 * The same by words, with the spaces between them: a line must not end behind a hyphen, or `--port`
 * looks like two words.
 */
export function wordsIn(text: string): readonly (readonly Piece[])[] {
  const words: Piece[][] = [[]];
  for (const piece of pairsIn(text)) {
    for (const part of piece.text.split(/(\s+)/)) {
      if (part === '') continue;
      if (/^\s/.test(part)) words.push([{ ...piece, text: part }], []);
      else words.at(-1)?.push({ ...piece, text: part });
    }
  }
  return words.filter(({ length }) => length > 0);
}
