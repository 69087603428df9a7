/** Finds the labels in a command, each with the hue that it has in the cluster view. */
import { hueOf } from '../../../../scene/text.ts';

export interface Piece {
  readonly text: string;
  readonly hue?: number;
}

const PAIR = /(?<= |^|,)([A-Za-z0-9][\w./-]*)=([\w.-]+)(?= |$|,)/g;

/** Matches commands that take labels. `--image=nginx` and `nginx=nginx:1.27` are not labels. */
const takesLabels = /^kubectl (label|get|delete|describe|logs) |--selector|-l /;

export function splitAtLabels(command: string): readonly Piece[] {
  if (!takesLabels.test(command)) return [{ text: command }];
  const pieces: Piece[] = [];
  let done = 0;
  for (const { 0: text, 1: key = '', 2: value = '', index } of command.matchAll(PAIR)) {
    pieces.push({ text: command.slice(done, index) }, { text, hue: hueOf(key, value) });
    done = index + text.length;
  }
  return [...pieces, { text: command.slice(done) }].filter(({ text }) => text !== '');
}

/** Groups the pieces by word, so that a line never breaks after a hyphen, as in `--port`. */
export function splitIntoWords(text: string): readonly (readonly Piece[])[] {
  const words: Piece[][] = [[]];
  for (const piece of splitAtLabels(text)) {
    for (const part of piece.text.split(/(\s+)/)) {
      if (part === '') continue;
      if (/^\s/.test(part)) words.push([{ ...piece, text: part }], []);
      else words.at(-1)?.push({ ...piece, text: part });
    }
  }
  return words.filter(({ length }) => length > 0);
}
