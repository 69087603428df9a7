/**
 * Splits a Dockerfile into statements: parser directives, comments, continued lines, flags and
 * here-documents. Follows BuildKit's frontend/dockerfile/parser.
 */
import { BuildError, type LineRange } from './build-error.ts';

export interface Heredoc {
  readonly name: string;
  /** The lines between the markers, without leading tabs after `<<-`. */
  readonly content: string;
  /** Whether variables are expanded, which a quoted name prevents. */
  readonly expands: boolean;
}

export interface Statement extends LineRange {
  /** The instruction's name as it was written. */
  readonly word: string;
  /** The leading words that start with `--`, without quotes. */
  readonly flags: readonly string[];
  /** The text after the flags. */
  readonly rest: string;
  /** The whole instruction on one line. */
  readonly text: string;
  readonly heredocs: readonly Heredoc[];
}

export interface DockerfileSyntax {
  readonly directives: ReadonlyMap<string, string>;
  /** The escape character: a backslash or a backtick. */
  readonly escape: string;
  readonly statements: readonly Statement[];
}

const maxLineLength = 65_535;

/** @param text with line feeds and without a byte order mark. */
export function splitDockerfile(text: string): DockerfileSyntax {
  const lines = text.replace(/\n$/, '').split('\n');
  const directives = readDirectives(lines);
  const escape = directives.get('escape') ?? '\\';
  const statements: Statement[] = [];
  let at = 0;
  while (at < lines.length) {
    const line = at + 1;
    let joined = '';
    let isContinued = true;
    while (isContinued && at < lines.length) {
      const next = lines[at++] ?? '';
      const trimmed = next.trim();
      if (trimmed === '' || trimmed.startsWith('#')) {
        isContinued = at > line;
        continue;
      }
      const end = next.trimEnd();
      isContinued = end.endsWith(escape) && !end.endsWith(escape + escape);
      joined += isContinued ? end.slice(0, -1) : next;
      if (joined.length > maxLineLength) {
        const message = `dockerfile line greater than max allowed size of ${maxLineLength}`;
        throw new BuildError(message);
      }
    }
    if (joined.trim() === '') continue;
    const head = splitInstruction(joined.trim());
    const heredocs: Heredoc[] = [];
    for (const marker of heredocMarkers(head.word, head.rest)) {
      const cut = (each: string): string => (marker.cutsTabs ? each.replace(/^\t+/, '') : each);
      const content: string[] = [];
      while (at < lines.length && cut(lines[at] ?? '') !== marker.name)
        content.push(`${cut(lines[at++] ?? '')}\n`);
      if (at === lines.length) throw new BuildError('unterminated heredoc', { line, endLine: at });
      at += 1;
      heredocs.push({ name: marker.name, content: content.join(''), expands: marker.expands });
    }
    statements.push({ ...head, heredocs, line, endLine: at });
  }
  if (statements.length === 0)
    throw new BuildError('file with no instructions', { line: at, endLine: at });
  return { directives, escape, statements };
}

/** Reads the comments such as `# escape=` at the top. Any other line ends them. */
function readDirectives(lines: readonly string[]): ReadonlyMap<string, string> {
  const directives = new Map<string, string>();
  for (const [i, line] of lines.entries()) {
    const [, word, given] = /^#\s*(syntax|escape|check)\s*=(.+)$/i.exec(line.trim()) ?? [];
    if (word === undefined || given === undefined) break;
    const [key, value, range] = [word.toLowerCase(), given.trim(), { line: i + 1, endLine: i + 1 }];
    if (directives.has(key))
      throw new BuildError(`only one ${key} parser directive can be used`, range);
    if (key === 'escape' && value !== '`' && value !== '\\')
      throw new BuildError(`invalid escape token '${value}' does not match \` or \\`, range);
    directives.set(key, value);
  }
  return directives;
}

function splitInstruction(text: string): Pick<Statement, 'word' | 'flags' | 'rest' | 'text'> {
  const [word = ''] = text.split(/[ \t]/, 1);
  let rest = text.slice(word.length).trim();
  const flags: string[] = [];
  for (const flag of splitWords(rest)) {
    if (!flag.startsWith('--')) break;
    rest = rest.slice(flag.length).trim();
    if (flag === '--') break;
    flags.push(flag.replaceAll(/["']/g, ''));
  }
  return { word, flags, rest, text };
}

/** Splits a text at the spaces outside quotes. The words keep their quotes and escapes. */
export function splitWords(text: string, escape = '\\'): string[] {
  const words: string[] = [];
  let word = '';
  let quote = '';
  for (let at = 0; at < text.length; at += 1) {
    const char = text.charAt(at);
    if (quote === '' && (char === ' ' || char === '\t')) {
      if (word !== '') words.push(word);
      word = '';
      continue;
    }
    word += char;
    if (char === escape && quote !== "'") word += text.charAt((at += 1));
    else if (char === quote) quote = '';
    else if (quote === '' && (char === '"' || char === "'")) quote = char;
  }
  return word === '' ? words : [...words, word];
}

interface HeredocMarker {
  readonly name: string;
  readonly cutsTabs: boolean;
  readonly expands: boolean;
}

/** Parses a word such as `<<EOF` or `<<-"EOF"`. */
export function parseHeredocMarker(word: string): HeredocMarker | undefined {
  const [, dash, quoted] = /^\d*<<(-?)([^<]+)$/.exec(word) ?? [];
  if (quoted === undefined || quoted === '-') return undefined;
  const name = quoted.replaceAll(/["'\\]/g, '');
  return { name, cutsTabs: dash === '-', expands: name === quoted };
}

/** Removes the spaces in `<< EOF`. */
export const joinHeredocMarkers = (text: string): string =>
  text.replaceAll(/(^|[ \t])(\d?<<-?)[ \t]+/g, '$1$2');

function heredocMarkers(word: string, rest: string): HeredocMarker[] {
  if (!/^(run|copy|add)$/i.test(word) || rest.startsWith('[')) return [];
  return splitWords(joinHeredocMarkers(rest)).flatMap((each) => parseHeredocMarker(each) ?? []);
}
