/** Names the causes of the errors in a YAML text. It depends on nothing but its arguments. */
import type { Schema } from '../../api/schema.ts';
import { toAscii } from '../../lib/lookalikes.ts';
import { findCharacterProblems } from './characters.ts';
import {
  checkManifest,
  parse,
  type ParsedDocument,
  schemaOfKind,
  type Violation,
} from './check.ts';
import { findIndentationProblem, findSwallowedLines, type Rating } from './indentation.ts';
import { applyEdits } from './lines.ts';
import { locateProblems } from './locate.ts';
import { findMissingParent } from './missing-parent.ts';
import type { LineEdit, YamlProblem } from './problem.ts';
import { findPastedLines, findPunctuationProblems, findTabs } from './punctuation.ts';
import { checkRelease } from './release-check.ts';

const SEPARATOR = /^---[ \t]*(#.*)?$/;
const TEMPLATE_ACTION = /^[^#"']*\{\{-? *([.$/]|(else|end)\b|\w+ +[.$"(\w])/;
/** A gap in a file that a learner is to complete. */
const PLACEHOLDER = /(^|\s)___(:|\s|$)/;
const MAX_PROBLEMS = 50;
/** A larger document, or one with a longer line or gap, gets only the checks that take linear time. */
const MAX_LINES = 1000;
const MAX_LINE_LENGTH = 10_000;
const MAX_GAP = /\s{120}/;
/** A syntax error costs more than any number of violations, and less the later it comes. */
const SYNTAX_COST = 1e6;

/**
 * Returns the problems of a text, in the order of their lines. For each document it returns only the
 * most basic kind of problem, since others may be its consequences.
 * @param mayBePatch whether the text may leave out required fields.
 * @param release the cluster's release. Without it, the fields of every release are valid.
 */
export function findYamlProblems(
  text: string,
  mayBePatch = false,
  release?: string,
): YamlProblem[] {
  const lines = text.replace(/^\ufeff/, '').split(/\r?\n/);
  const problems: YamlProblem[] = [];
  let start = 0;
  for (let end = 0; end <= lines.length && problems.length < MAX_PROBLEMS; end++) {
    if (end < lines.length && !SEPARATOR.test(lines[end] ?? '')) continue;
    const document = lines.slice(start, end);
    const parsed = parse(document);
    const found =
      ifAny(problemsInDocument(document, parsed, mayBePatch)) ??
      releaseProblems(document, parsed, release);
    for (const problem of found.slice(0, MAX_PROBLEMS)) problems.push(movedDown(problem, start));
    start = end + 1;
  }
  return problems.map((problem) =>
    PLACEHOLDER.test(lines[problem.line - 1] ?? '')
      ? { line: problem.line, cause: { key: 'placeholder' } }
      : problem,
  );
}

const movedDown = ({ line, cause, fix }: YamlProblem, by: number): YamlProblem => ({
  line: line + by,
  cause: cause.key === 'duplicate' ? { ...cause, firstLine: cause.firstLine + by } : cause,
  fix: fix?.map((edit) => ({ ...edit, line: edit.line + by })),
});

const ifAny = <Item>(items: Item[]): Item[] | undefined => (items.length > 0 ? items : undefined);
const isPresent = ({ cause }: Violation): boolean => cause.key !== 'missingField';

function releaseProblems(
  lines: readonly string[],
  { value }: ParsedDocument,
  release: string | undefined,
): YamlProblem[] {
  const violations = release === undefined ? [] : checkRelease(value, release);
  return violations.length === 0 ? [] : locateProblems(lines, violations.slice(0, MAX_PROBLEMS));
}

function problemsInDocument(
  lines: readonly string[],
  parsed: ParsedDocument,
  mayBePatch: boolean,
): YamlProblem[] {
  const { error } = parsed;
  if (error?.detail.startsWith('control characters')) {
    const line = lines.findIndex((text) => /(?!\t)\p{Cc}/u.test(text)) + 1;
    return [{ line: Math.max(1, line), cause: { key: 'controlCharacters' } }];
  }
  if (error && lines.some((text) => TEMPLATE_ACTION.test(text))) return [];
  const symptoms = symptomsOf(lines, parsed, mayBePatch);
  if (
    lines.length > MAX_LINES ||
    lines.some((text) => text.length > MAX_LINE_LENGTH || MAX_GAP.test(text))
  )
    return symptoms;

  const root = guessSchema(lines);
  const characters = findCharacterProblems(lines, root);
  // Without any correct colon, a whole manifest is one valid string.
  const isText =
    typeof parsed.value === 'string' && lines.some((text) => /^\W*apiVersion/.test(text));
  const [first] = symptoms;
  if (characters.length > 0) return characters;
  if (first === undefined && !isText) return root ? findSwallowedLines(lines) : [];

  const rate = (fix: readonly LineEdit[]): Rating => rateDocument(applyEdits(lines, fix));
  const causes =
    ifAny(findPastedLines(lines)) ??
    (error && ifAny(findTabs(lines, (fix) => rate(fix).cost))) ??
    ifAny(findMissingSeparator(lines)) ??
    ifAny(findPunctuationProblems(lines, root));
  if (causes !== undefined || first === undefined) return causes ?? [];
  if (first.fix !== undefined && rate(first.fix).cost < 1) return symptoms;
  const moved = findIndentationProblem(lines, first.line, root, rate);
  if (moved?.fix !== undefined && rate(moved.fix).cost < 1) return [moved];
  const cause = findMissingParent(lines, first.line, root, rate) ?? moved;
  return cause ? [cause] : symptoms;
}

/** Returns the errors as a parser and a validator see them. */
function symptomsOf(
  lines: readonly string[],
  { value, error, duplicates }: ParsedDocument,
  mayBePatch: boolean,
): YamlProblem[] {
  const separator = lines.findIndex((text) => text.startsWith('---'));
  if (separator >= 0) return [{ line: separator + 1, cause: { key: 'badSeparator' } }];
  if (error) {
    // go-yaml counts the line of a missing comma from 0.
    const stop = error.line + Number(error.detail.includes("','"));
    const line = Math.min(stop, lines.findLastIndex((text) => text !== '') + 1);
    return [{ line, cause: { key: 'unreadable', detail: error.detail } }];
  }
  const all = checkManifest(value);
  // A field is often missing only because it is misspelt or misplaced.
  const violations = ifAny(all.filter(isPresent)) ?? (mayBePatch ? [] : all);
  if (violations.length + duplicates === 0) return [];
  return locateProblems(lines, violations.slice(0, MAX_PROBLEMS));
}

function rateDocument(lines: readonly string[]): Rating {
  const { value, error, duplicates } = parse(lines);
  if (error) return { cost: SYNTAX_COST - error.line, meaning: undefined, emptyFields: 0 };
  const meaning = JSON.stringify(value);
  const violations = checkManifest(value);
  // A wrong field hides the errors inside it, so it costs as much as all that it holds.
  const hidden = violations.filter(isPresent).map(({ path, newKey }) => {
    const inner = path.reduce<unknown>(
      (each, part) => (each as Record<string, unknown>)[part],
      value,
    );
    return newKey === undefined ? JSON.stringify(inner).split('":').length - 1 : 0;
  });
  const emptyFields = meaning.split('":null').length - 1;
  const cost =
    violations.length + duplicates + hidden.reduce((a, b) => a + b, 0) + emptyFields / 16;
  return { cost, meaning, emptyFields };
}

/** Returns the schema of the kind that a document names, even if it cannot be parsed. */
function guessSchema(lines: readonly string[]): Schema | undefined {
  const text = toAscii(lines.join('\n'));
  const valueOf = (key: string): string | undefined => {
    const field = `${key}[:= ]+["']?([\\w./-]+)`;
    return (
      new RegExp(`^${field}`, 'm').exec(text) ?? new RegExp(`^ +${field}`, 'm').exec(text)
    )?.[1];
  };
  const apiVersion = valueOf('apiVersion');
  return apiVersion === undefined ? undefined : schemaOfKind(apiVersion, valueOf('kind') ?? '');
}

/** Finds a second manifest in one document. */
function findMissingSeparator(lines: readonly string[]): YamlProblem[] {
  const [version, kind] = ['apiVersion:', 'kind:'].map(
    (key) => lines.flatMap((text, index) => (text.startsWith(key) ? [index] : []))[1],
  );
  if (version === undefined || kind === undefined) return [];
  const index = Math.min(version, kind);
  const last = lines.slice(0, index).findLastIndex((text) => !/^\s*(#|$)/.test(text));
  if (/^\s*--+\s*$/.test(lines[last] ?? ''))
    return [
      { line: last + 1, cause: { key: 'badSeparator' }, fix: [{ line: last + 1, text: '---' }] },
    ];
  if (lines[last]?.startsWith('---')) return [{ line: last + 1, cause: { key: 'badSeparator' } }];
  const line = index + 1;
  return [
    { line, cause: { key: 'missingSeparator' }, fix: [{ line, text: `---\n${lines[index]}` }] },
  ];
}
