/** The files of lessons, as people save them. */
import { asMeant } from '../../api/as-meant.ts';
import { noUnicode, savedText } from '../../api/saved-text.ts';
import type { Place, Problems } from './problems.ts';

/** Nobody wants them in a lesson. */
const controls = /[\0-\u0008\u000b-\u001f\u007f]/g;

/** A file's bytes by its path from the folder of all lessons; undefined when there is none. */
export type ReadFile = (path: string) => Uint8Array | undefined;

/** Reads a file beside `lesson.yaml`. Reports a missing one at `from`, and returns an empty text. */
export type ReadBeside = (path: string, from: Place) => string;

/** @returns the text at a path. What is wrong is told at `from`, whatever asked for the file. */
export function openText(
  read: ReadFile,
  path: string,
  problems: Problems,
  from: Place = { file: path, line: 1 },
): string | undefined {
  const bytes = read(path);
  if (bytes === undefined) {
    problems.add(from, `there is no file ${path}`);
    return undefined;
  }
  const text = savedText(bytes);
  if (typeof text === 'string') return asMeant(text).replaceAll(controls, '');
  problems.add({ file: path, line: text.line }, noUnicode);
  return undefined;
}
