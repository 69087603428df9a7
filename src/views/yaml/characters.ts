/** Finds full-width and typographic characters that stand for YAML's syntax or are part of a name. */
import type { Schema } from '../../api/schema.ts';
import { toAscii } from '../../lib/lookalikes.ts';
import { type OutlineLine, readLine, readOutline, schemaAtPath } from './lines.ts';
import type { YamlCause, YamlProblem } from './problem.ts';

/** Fields whose values are the user's own text. */
const FREE_TEXT =
  /^(data|stringData|annotations|value|args|command|description|message\w*|note|expression|status)$/;
/** Fields that hold a name in any YAML file. */
const NAME_FIELD = /^(apiVersion|kind|name|namespace|image|repository|tag|newName|newTag)$/;
const ANY_QUOTED =
  /("(?:[^"\\]|\\.)*"(?=\s*(?:[,，、:：\]］】}｝]|$))|'[^']*'|[“”＂"][^“”＂"]*[“”＂"]|[‘’'][^‘’']*[‘’'])/;

const isAscii = (text: string): boolean => /^[\t -~]*$/.test(text);
/** Whether a text has no real words of another script. */
const isAsciiLike = (text: string): boolean => isAscii(toAscii(text));
const withAsciiEnds = (text: string): string => text.replace(/^.|.$/g, toAscii);

/** Returns a problem for each line that has such a character. Their common fix corrects all lines. */
export function findCharacterProblems(lines: readonly string[], root?: Schema): YamlProblem[] {
  const fix: { line: number; text: string }[] = [];
  readOutline(lines, (line, previous) => {
    if (isAscii(line.text)) return line.text;
    const reread = (text: string): OutlineLine => readLine(text, line.line, previous);
    const text = correctValue(reread(correctKey(reread(correctStart(line, root)), root)), root);
    if (text !== line.text) fix.push({ line: line.line, text });
    return text;
  });
  return fix.map(({ line, text }) => ({ line, cause: causeOf(lines[line - 1] ?? '', text), fix }));
}

function causeOf(before: string, after: string): YamlCause {
  const found = before.split('').find((each, at) => each !== after[at] && !isAscii(each)) ?? '';
  const wanted = toAscii(found).trim();
  return wanted === '' ? { key: 'unusualSpace' } : { key: 'character', found, wanted };
}

/** Corrects the indentation, a dash and a comment sign. */
function correctStart({ text, path, hasDash }: OutlineLine, root?: Schema): string {
  if (/^-{3,}\s*$/.test(toAscii(text))) return '---';
  // An ideographic space is as wide as two spaces.
  const indented = text.replace(/^\s+/, (spaces) => toAscii(spaces.replaceAll('\u3000', '  ')));
  if (!hasDash && schemaAtPath(root, path)?.type === 'string') return indented;
  return indented.replace(/^( *)(?:[－–—−]+\s*|-[^\S \t]\s*)/, '$1- ').replace(/^( *)＃/, '$1#');
}

function correctKey({ text, column, path, hasDash }: OutlineLine, root?: Schema): string {
  const [, key = '', colon = '', gap = '', value = ''] =
    /^([^:：]+)([:：])(\s*)(.*)$/.exec(text.slice(column)) ?? [];
  if (isAscii(key + colon + gap) || !/^(["']?)[\w./-]+\1 *$/.test(toAscii(key))) return text;
  const type = schemaAtPath(root, path)?.type;
  if (type === 'string' || (type === undefined && hasDash && !isAsciiLike(value))) return text;
  return `${text.slice(0, column)}${toAscii(key)}:${value === '' ? '' : ' '}${value}`;
}

function correctValue(line: OutlineLine, root?: Schema): string {
  const { text, key, value, valueColumn } = line;
  const path = key === undefined ? line.path : [...line.path, key];
  const schema = schemaAtPath(root, path);
  const isName =
    !path.some((part) => FREE_TEXT.test(String(part))) &&
    (schema !== undefined || (NAME_FIELD.test(key ?? '') && !value.includes(' ')));
  const [, body = value, comment] = (isName && /^([^"']*?)\s*＃(.*)$/.exec(value)) || [];
  const hasComment = comment !== undefined && isAsciiLike(body);
  const corrected = hasComment
    ? `${toAscii(body)} #${comment}`
    : correctedValue(value, isName, schema);
  return text.slice(0, valueColumn) + corrected + text.slice(valueColumn + value.length);
}

function correctedValue(value: string, isName: boolean, schema?: Schema): string {
  const ascii = toAscii(value).trim();
  if (isAscii(value)) return value;
  if (/^[[{].*[\]}]$/.test(ascii) && schema?.type !== 'string') return correctedFlow(value);
  if ((isName && isAscii(ascii)) || /^([|>][-+]?|\d+)$/.test(ascii)) return ascii;
  // Typographic quotes around Chinese text or a sentence are its punctuation, unless a plain quote opens it.
  const isQuoted = /^("[^"]*"|'[^']*')$/.test(ascii);
  const isProse = !isAscii(ascii) || / .*[.?!].$/.test(ascii);
  if (isQuoted && (!isProse || /^["']/.test(value))) return withAsciiEnds(value.trim());
  return /^--?[a-z][\w-]*(=[!-~]*)?$/i.test(ascii) ? ascii : value;
}

/** Corrects a list or map in brackets, but not the text inside its quotes. */
function correctedFlow(value: string): string {
  const pieces = value.split(ANY_QUOTED);
  if (pieces.some((piece, index) => index % 2 === 0 && !isAsciiLike(piece))) return value;
  const correctPlain = (piece: string): string =>
    toAscii(/^[{｛]/.test(value) ? piece.replace(/：\s*/g, ': ') : piece);
  return pieces.map((piece, index) => (index % 2 ? withAsciiEnds : correctPlain)(piece)).join('');
}
