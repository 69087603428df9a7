/** Field splitting by IFS. Follows POSIX.1-2017, 2.6.5, and `read`. */
import { checkListLength } from '../../kernel/limits.ts';

const defaultIfs = ' \t\n';

const escaped = (letters: string): string => letters.replaceAll(/[\\\]^-]/g, String.raw`\$&`);

/**
 * Returns the field delimiter: IFS white space, or another IFS character with optional white space.
 */
function separatorOf(
  ifs: string,
): { readonly between: RegExp; readonly blanks: string } | undefined {
  if (ifs === '') return undefined;
  const blanks = escaped([...ifs].filter((letter) => defaultIfs.includes(letter)).join(''));
  const others = escaped([...ifs].filter((letter) => !defaultIfs.includes(letter)).join(''));
  const blank = blanks === '' ? '' : `[${blanks}]`;
  const single =
    others === '' ? undefined : `${blank && `${blank}*`}[${others}]${blank && `${blank}*`}`;
  const source = [single, blank && `${blank}+`].filter(Boolean).join('|');
  return { between: new RegExp(source, 'g'), blanks };
}

/** A piece of a split text, and whether it is a field even if it is empty. */
export interface Piece {
  readonly text: string;
  readonly isKept: boolean;
}

/** Splits the result of an expansion. */
export function splitByIfs(text: string, ifs = defaultIfs): readonly Piece[] {
  const separator = separatorOf(ifs);
  if (separator === undefined) return [{ text, isKept: false }];
  const pieces: Piece[] = [];
  let from = 0;
  for (const found of text.matchAll(separator.between)) {
    const isKept = [...found[0]].some((letter) => !defaultIfs.includes(letter));
    checkListLength(pieces.push({ text: text.slice(from, found.index), isKept }));
    from = found.index + found[0].length;
  }
  return [...pieces, { text: text.slice(from), isKept: false }];
}

/**
 * Splits a line into at most `count` fields, for `read`. The last one gets the rest of the line.
 */
export function splitForRead(line: string, count: number, ifs = defaultIfs): readonly string[] {
  const separator = separatorOf(ifs);
  if (separator === undefined) return [line];
  const { between, blanks } = separator;
  const trimmed =
    blanks === '' ? line : line.replaceAll(new RegExp(`^[${blanks}]+|[${blanks}]+$`, 'g'), '');
  const fields: string[] = [];
  let from = 0;
  for (const found of trimmed.matchAll(between)) {
    if (fields.length >= count - 1) break;
    fields.push(trimmed.slice(from, found.index));
    from = found.index + found[0].length;
  }
  const last = trimmed.slice(from);
  return last === '' && fields.length > 0 ? fields : [...fields, last];
}
