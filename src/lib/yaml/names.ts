/** The syntax of anchors, tags and directives, as sequences of patterns with their errors. */
import { textOf } from '../../kernel/bytes.ts';
import { beforeWhite, blanks, pattern, type Source } from './source.ts';

/** The parts of a construct in order, each with the error for its absence. */
type Grammar = readonly (readonly [part: RegExp, problem?: string])[];

const uriChar = String.raw`(?:[\w;/?:@&=+$,.!~*'()[\]-]|%[\da-fA-F]{2})`;
const uri: Grammar = [
  [pattern`(?!${uriChar}*%(?![\da-fA-F]{2}))`, 'did not find URI escaped octet'],
  [pattern`${uriChar}+`, 'did not find expected tag URI'],
];
const wordEnd = pattern`${beforeWhite}`;
const tagEnd: Grammar = [[wordEnd, 'did not find expected whitespace or line break']];
const handle = pattern`!(?:[\w-]*!)?`;
const bareTag = pattern`!(?!${uriChar}|[%<])`;
const verbatimStart = pattern`!<`;
const verbatimEnd: Grammar = [[pattern`>`, "did not find the expected '>'"], ...tagEnd];
const anchor = pattern`[&*][\w-]+(?=[?:,\]}%@\x60]|${beforeWhite})`;

const versionNumber: Grammar = [
  [pattern`\d\d?`, 'did not find expected version number'],
  [pattern`(?!\d)`, 'found extremely long version number'],
];
const directiveName: Grammar = [
  [pattern`%[\w-]+`, 'could not find expected directive name'],
  [wordEnd, 'found unexpected non-alphabetical character'],
];
const directiveArguments: Readonly<Record<string, Grammar>> = {
  '%YAML': [
    [blanks],
    ...versionNumber,
    [pattern`\.`, "did not find expected digit or '.' character"],
    ...versionNumber,
  ],
  '%TAG': [
    [blanks],
    [pattern`![\w-]*!|!(?![\w-])`, "did not find expected '!'"],
    [pattern`[ \t]+`, 'did not find expected whitespace'],
    ...uri,
    ...tagEnd,
  ],
};

const readAll = (source: Source, grammar: Grammar): string =>
  grammar.map(([part, problem]) => source.read(part, problem)).join('');

/** Reads an anchor or an alias, and returns its name. */
export const readAnchor = (source: Source): string =>
  source.read(anchor, 'did not find expected alphabetic or numeric character').slice(1);

/** Reads a tag, and returns it as it is written. */
export function readTag(source: Source): string {
  if (source.isAt(verbatimStart)) return readAll(source, [[verbatimStart], ...uri, ...verbatimEnd]);
  return readAll(source, [[handle], ...(source.isAt(bareTag) ? [] : uri), ...tagEnd]);
}

/** Reads the line of a directive, and returns it without its comment. */
export function readDirective(source: Source): string {
  const name = readAll(source, directiveName);
  const grammar = directiveArguments[name];
  if (grammar === undefined) throw source.error('found unknown directive name');
  const text = name + readAll(source, grammar);
  source.finishLine();
  return text;
}

/** Splits a tag into its handle and its decoded suffix. `!<a>` and `!` have the handle ''. */
export function splitTag(tag: string): readonly [handle: string, suffix: string] {
  const [, verbatim, name = '', suffix = tag] = /^!<(.*)>|^(!(?:[\w-]*!)?)(.+)/.exec(tag) ?? [];
  return [name, decodeUri(verbatim ?? suffix)];
}

export const decodeUri = (text: string): string =>
  text.replaceAll(/(?:%..)+/g, (run) =>
    textOf(Uint8Array.from(run.slice(1).split('%'), (hex) => parseInt(hex, 16))),
  );
