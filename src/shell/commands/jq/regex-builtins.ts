/** jq's builtins for regular expressions, keyed by `name/arity`. */
import { checkTextLength } from '../../../kernel/limits.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { type Json, isList } from '../../../lib/json.ts';
import { type Argument, type Builtin, combinations, computed } from './builtin.ts';
import { textOf } from './functions.ts';
import { calculate, describeValue } from './values.ts';

type Span = Readonly<{ offset: number; length: number; string: string | null }>;
type Match = Span & { readonly captures: readonly (Span & { readonly name: string | null })[] };

function findMatches(value: Json, expression: Json, flags: Json): readonly Match[] {
  const text = textOf(
    value,
    (one) => `${describeValue(one)} cannot be matched, as it is not a string`,
  );
  const [source, given] = isList(expression)
    ? [expression[0], expression[1] ?? flags]
    : [expression, flags];
  const letters = String(given ?? '');
  const pattern = linearRegExp(
    String(source),
    `g${letters.includes('i') || letters.includes('x') ? 'i' : ''}${letters.includes('s') ? 's' : ''}u`,
  );
  const matches = [...text.matchAll(pattern)].slice(0, letters.includes('g') ? undefined : 1);
  return matches.map((match) => {
    const names = Object.keys(match.groups ?? {});
    const captures = match.slice(1).map((piece, at) => ({
      offset: piece === undefined ? -1 : match.index + match[0].indexOf(piece),
      length: (piece as string | undefined)?.length ?? 0,
      string: (piece as string | undefined) ?? null,
      name: names.length === match.length - 1 ? (names[at] ?? null) : null,
    }));
    return { offset: match.index, length: match[0].length, string: match[0], captures };
  });
}

const namedGroups = ({ captures }: Match): Json =>
  Object.fromEntries(
    captures.flatMap(({ name, string }) => (name === null ? [] : [[name, string]])),
  );

/** Makes a builtin with an expression and optional flags, to which `added` is appended. */
const search = (outputsOf: (matches: readonly Match[]) => Iterable<Json>, added = ''): Builtin =>
  computed(function* (value, ...args) {
    for (const [expression = null, flags] of combinations(value, args)) {
      yield* outputsOf(findMatches(value, expression, String(flags ?? '') + added));
    }
  });

/** Makes `sub` or `gsub`. The replacement's input is an object with the named groups. */
const replace = (added: string): Builtin =>
  computed(function* (value, pattern, replacement, ...rest) {
    for (const [expression = null, flags] of combinations(value, [pattern, ...rest])) {
      let [result, end] = ['', 0];
      for (const match of findMatches(value, expression, String(flags ?? '') + added)) {
        const inserted = [...replacement.values(namedGroups(match))].at(-1);
        if (inserted === undefined) return;
        result = calculate(
          '+',
          result + String(value).slice(end, match.offset),
          inserted,
        ) as string;
        checkTextLength(result.length);
        end = match.offset + match.length;
      }
      yield result + String(value).slice(end);
    }
  });

const match = search((matches) => matches);
const test = search((matches) => [matches.length > 0]);
const capture = search((matches) => matches.map(namedGroups));
const scan = search(
  (matches) =>
    matches.map(({ string, captures }) =>
      captures.length > 0 ? captures.map((group) => group.string) : string,
    ),
  'g',
);

/** Yields the parts between the matches, as one array for each combination of the arguments. */
function* split(value: Json, ...args: Argument[]): Iterable<string[]> {
  for (const [expression = null, flags] of combinations(value, args)) {
    const matches = findMatches(value, expression, `${String(flags ?? '')}g`);
    const starts = [0, ...matches.map(({ offset, length }) => offset + length)];
    yield starts.map((start, i) => String(value).slice(start, matches[i]?.offset));
  }
}

const splits = computed((value, ...args) => [...split(value, ...args)].flat());

export const regexBuiltins: Readonly<Record<string, Builtin>> = {
  'match/1': match,
  'match/2': match,
  'test/1': test,
  'test/2': test,
  'capture/1': capture,
  'capture/2': capture,
  'scan/1': scan,
  'scan/2': scan,
  'split/2': computed(split),
  'splits/1': splits,
  'splits/2': splits,
  'sub/2': replace(''),
  'sub/3': replace(''),
  'gsub/2': replace('g'),
  'gsub/3': replace('g'),
};
