/**
 * bash's history expansion: `!!`, `!kubectl`, `!$`, `!-2:1:h`, `^old^new`.
 *
 * Simplified (Shell): `!` inside a word, as in `"hi!there"`, is an ordinary character. In bash it
 * starts a history expansion.
 */
import { checkLimit, LimitError } from '../../kernel/limits.ts';
import { historyWords } from '../../lib/terminal/history-words.ts';

export type HistoryExpansion =
  /** With `:p`, the line is only printed and added to the history. */
  { readonly text: string; readonly isOnlyPrinted: boolean } | { readonly error: string };

class HistoryError extends Error {}

const maxLength = 1_000_000;
const eventPattern = /^!(!|-?\d+|\?[^?]+\??|(?:[A-Za-z]|\.?\/)[\w./-]*|)/;
const wordsPattern = /^(?::(?:(?:\d+|\^)?-(?:\d+|\$)?|\d+\*?)|:?[$^*])/;
const modifierPattern = /^:(?:(g?)s(\W)((?:\\.|(?!\2).)*)\2?((?:\\.|(?!\2).)*)\2?|[A-Za-z])/;

/**
 * Expands the references to earlier commands in a line. Returns undefined if it has none.
 * @param pending the earlier lines of an unfinished command.
 */
export function expandHistory(
  line: string,
  history: readonly string[],
  pending = '',
): HistoryExpansion | undefined {
  const source = pending === '' && line.startsWith('^') ? `!!:s${line}` : line;
  if (!source.includes('!') || /(?<!<)<<(?!<)/.test(pending)) return undefined;
  let text = '';
  let end = 0;
  let isOnlyPrinted = false;
  try {
    for (const position of referencePositions(`${pending}\n${source}`)) {
      const start = position - pending.length - 1;
      if (start < end) continue;
      const found = expandReference(source.slice(start), history);
      text += source.slice(end, start) + found.text;
      checkLimit(text.length, maxLength, 'characters in a history expansion');
      end = start + found.length;
      isOnlyPrinted ||= found.isOnlyPrinted;
    }
  } catch (problem) {
    if (problem instanceof HistoryError || problem instanceof LimitError)
      return { error: problem.message };
    throw problem;
  }
  return end === 0 ? undefined : { text: text + source.slice(end), isOnlyPrinted };
}

/** Yields the position of each `!` that starts a reference, outside single quotes and comments. */
function* referencePositions(text: string): Generator<number> {
  let isQuoted = false;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    const before = text.charAt(at - 1);
    const skip = (pattern: RegExp): void => {
      at += pattern.exec(text.slice(at + 1))?.[0].length ?? 0;
    };
    if (character === '\\') at += 1;
    else if (character === '"') isQuoted = !isQuoted;
    else if (character === "'") skip(isQuoted ? /^[^'"]*'/ : /^[^']*'?/);
    else if (character === '#' && !isQuoted && before.trim() === '') skip(/^.*/);
    else if (character === '!' && startsReference(before, text.slice(at + 1))) yield at;
  }
}

/** Whether a `!` is a reference. Those of `!$name`, `"!app"` and `"!! warning"` are not. */
function startsReference(before: string, after: string): boolean {
  if (/\s/.test(before))
    return /^([!^*A-Za-z]|-?\d|\$(?![\w{(?#])|:[\w$^*-]|(\?|\.?\/)\w)/.test(after);
  if (before === '"') return /^[$^*]["/:.]|^!("|:\w)/.test(after);
  return /[/=:(`|;&<>]/.test(before) && /^([!$^*]|:\d+)($|[\s"/:.)`|;])/.test(after);
}

/** Expands the reference at the start of a text. `length` is the reference's own. */
function expandReference(
  source: string,
  history: readonly string[],
): { text: string; length: number; isOnlyPrinted: boolean } {
  const event = eventPattern.exec(source)?.[1] ?? '';
  let length = event.length + 1;
  const words = wordsPattern.exec(source.slice(length))?.[0] ?? '';
  let text = findEvent(event, history);
  if (text === undefined) throw new HistoryError(`!${event || words}: event not found`);
  if (words !== '') text = selectWords(text, words);
  length += words.length;
  let isOnlyPrinted = false;
  for (;;) {
    const modifier = modifierPattern.exec(source.slice(length));
    if (modifier === null) return { text, length, isOnlyPrinted };
    length += modifier[0].length;
    if (modifier[0] === ':p') isOnlyPrinted = true;
    else text = modifier[2] === undefined ? modify(text, modifier[0]) : substitute(text, modifier);
  }
}

function findEvent(event: string, history: readonly string[]): string | undefined {
  if (event === '!' || event === '') return history.at(-1);
  if (event.startsWith('?'))
    return history.findLast((line) => line.includes(event.replaceAll('?', '')));
  const number = Number(event);
  if (Number.isNaN(number)) return history.findLast((line) => line.startsWith(event));
  return number < 0 ? history.at(number) : history[number - 1];
}

function selectWords(line: string, designator: string): string {
  const words = historyWords(line.replaceAll('\\\n', ''));
  const last = words.length - 1;
  const range = designator.replace(':', '');
  if (range === '*') return words.slice(1).join(' ');
  const [from = '', to = from] = range
    .replace('^', '1')
    .replace('*', `-${last}`)
    .replace('$', String(last))
    .split('-');
  const end = to === '' ? last - 1 : Number(to);
  if (end > last || Number(from) > end) throw new HistoryError(`${designator}: bad word specifier`);
  return words.slice(Number(from), end + 1).join(' ');
}

function modify(text: string, modifier: string): string {
  const slash = text.lastIndexOf('/');
  const dot = text.lastIndexOf('.');
  if (modifier === ':h') return slash < 0 ? text : text.slice(0, slash);
  if (modifier === ':t') return text.slice(slash + 1);
  if (modifier === ':r') return dot < 0 ? text : text.slice(0, dot);
  if (modifier === ':e') return dot < 0 ? text : text.slice(dot);
  if (modifier === ':q') return `'${text.replaceAll("'", "'\\''")}'`;
  throw new HistoryError(`${modifier.slice(1)}: unrecognized history modifier`);
}

function substitute(text: string, modifier: RegExpExecArray): string {
  const [written, global, delimiter = '', ...texts] = modifier;
  const [old = '', template = ''] = texts.map((each) =>
    each.replaceAll(`\\${delimiter}`, delimiter),
  );
  if (old === '' || !text.includes(old)) throw new HistoryError(`${written}: substitution failed`);
  const replacement = template.replaceAll(/\\?&/g, (found) => (found === '&' ? old : '&'));
  return global ? text.replaceAll(old, () => replacement) : text.replace(old, () => replacement);
}
