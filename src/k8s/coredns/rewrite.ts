/**
 * The `rewrite` plugin's rules for names. Names here end in a dot, as the patterns expect.
 * The syntax and the errors are those of plugin/rewrite/name.go:
 *
 *     rule    = [stop | continue] name (FROM TO | HOW FROM TO [answer item+])
 *     item    = answer | auto | name PATTERN TO | value PATTERN TO
 *
 * Simplified (DNS): Programs accept an answer for another name than they asked for, so a `rewrite`
 * rule works without `answer auto`. glibc and Go would discard such an answer.
 */
import type { DnsRecord } from '../../host/net/dns.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { CorefileError, type Directive } from './corefile.ts';

/** Maps a full name to another. Returns undefined if the name does not match. */
type Substitution = (name: string) => string | undefined;

/** A change to one field of each record in an answer. */
type AnswerEdit = readonly [field: 'name' | 'data', substitute: Substitution];

export interface RewriteRule {
  /** `name`, or the type of a rule that is not simulated. */
  readonly type: string;
  readonly question?: Substitution;
  /** Whether a match skips the later rules. */
  readonly isFinal?: boolean;
  /** Whether the answer gets back the name that the rule replaced. */
  readonly isReversed?: boolean;
  readonly answer?: readonly AnswerEdit[];
}

/** Compiles a pattern in Go's syntax. Returns undefined if it is invalid. */
export function compilePattern(source: string): RegExp | undefined {
  try {
    return linearRegExp(
      source.replace(/^\(\?i\)/, '').replaceAll('(?P<', '(?<'),
      source.startsWith('(?i)') ? 'i' : '',
    );
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

function fail(message: string): never {
  throw new CorefileError(message);
}

const fullName = (name: string): string => name.toLowerCase() + (name.endsWith('.') ? '' : '.');

/** Defines a way of matching that takes FROM and TO as names, not as a pattern and a template. */
const literally =
  (replace: (name: string, from: string, to: string) => string | false) =>
  (from: string, to: string): Substitution => {
    const [fullFrom, fullTo] = [fullName(from), fullName(to)];
    return (name) => replace(name, fullFrom, fullTo) || undefined;
  };

const exactly = literally((name, from, to) => name === from && to);
const placeholder = /\{(\d+)\}/g;

function byPattern(source: string, to: string): Substitution {
  const pattern = compilePattern(source) ?? fail(`invalid regex matching pattern: ${source}`);
  // With an empty alternative the pattern always matches, which shows its number of groups.
  const groups = (compilePattern(`${source}|`)?.exec('')?.length ?? 1) - 1;
  if (new Set(to.match(placeholder)).size > groups)
    fail(
      `the rewrite regex pattern (${to}) uses more subexpressions than its corresponding matching regex pattern (${source})`,
    );
  const template = fullName(to);
  return (name) => {
    const match = pattern.exec(name);
    return match ? template.replace(placeholder, (_, k) => match[Number(k)] ?? '') : undefined;
  };
}

const matchers = new Map([
  ['exact', exactly],
  ['prefix', literally((name, from, to) => name.startsWith(from) && to + name.slice(from.length))],
  [
    'suffix',
    literally((name, from, to) => name.endsWith(from) && name.slice(0, -from.length) + to),
  ],
  ['substring', literally((name, from, to) => name.includes(from) && name.split(from).join(to))],
  ['regex', byPattern],
]);

const typesNotSimulated = new Set(['class', 'cname', 'edns0', 'rcode', 'ttl', 'type']);
const typesWithNameAsData = new Set(['CNAME', 'NS', 'PTR']);

/** Parses a `rewrite` directive. Throws a CorefileError if it is invalid. */
export function parseRewrite({ args, block }: Directive): RewriteRule {
  const words = args.concat(
    args.length < 2 ? block.flatMap((line) => [line.name, ...line.args]) : [],
  );
  const takeKeyword = () => words.shift()?.toLowerCase();
  const first = words[0] ?? fail('no rule type specified for rewrite');
  const mode = /^(?:stop|continue)$/i.test(first) ? takeKeyword() : 'stop';
  const type = takeKeyword() ?? fail(`${mode} rule must begin with a rule type`);
  if (typesNotSimulated.has(type)) return { type };
  if (type === 'answer') fail('response rewrites must begin with a name rule');
  if (type !== 'name') fail(`invalid rule type "${first}"`);
  const how = words.length > 2 ? (takeKeyword() as string) : 'exact';
  const [from, to] = takePair(words) ?? fail('too few arguments for a name rule');
  const items = takeAnswerItems(words, `for ${how} rule`);
  const matcher =
    matchers.get(how) ??
    fail(
      `name rule supports only exact, prefix, suffix, substring, and regex name matching, received: ${how}`,
    );
  return {
    type,
    question: matcher(from, to),
    isFinal: mode === 'stop',
    isReversed: how === 'exact' || items.includes('auto'),
    answer: items.filter((item) => typeof item !== 'string'),
  };
}

const takePair = (words: string[]): [string, string] | undefined =>
  words.length < 2 ? undefined : (words.splice(0, 2) as [string, string]);

/** Takes all remaining words. An item without arguments is returned as its keyword. */
function takeAnswerItems(words: string[], place: string): (AnswerEdit | string)[] {
  if (words.length === 1) fail(`invalid arguments ${place}`);
  if ((words[0] ?? 'answer') !== 'answer')
    fail(`exceeded the number of arguments for a non-answer rule argument ${place}`);
  const items: (AnswerEdit | string)[] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === 'answer' || word === 'auto') items.push(word);
    else if (word === 'name' || word === 'value') {
      const pair = takePair(words) ?? fail(`${word} answer rule ${place}: 2 arguments required`);
      items.push([word === 'name' ? 'name' : 'data', byPattern(...pair)]);
    } else fail(`invalid type "${word}" for answer rule ${place}`);
  }
  return items;
}

function editRecord(record: DnsRecord, [field, substitute]: AnswerEdit): DnsRecord {
  const holdsName = field === 'name' || typesWithNameAsData.has(record.type);
  const result = holdsName ? substitute(fullName(record[field])) : undefined;
  return result === undefined ? record : { ...record, [field]: result.slice(0, -1) };
}

/** Returns the name to look up instead, and a function that rewrites each record of its answer. */
export function applyRewrites(
  rules: readonly RewriteRule[],
  asked: string,
): { readonly name: string; readonly revert: (record: DnsRecord) => DnsRecord } {
  let name = fullName(asked);
  const edits: AnswerEdit[] = [];
  for (const { question, answer = [], isReversed, isFinal } of rules) {
    const result = question?.(name);
    if (result === undefined) continue;
    edits.unshift(...answer);
    const back = exactly(result, name);
    if (isReversed) edits.unshift(['name', back], ['data', back]);
    name = result;
    if (isFinal) break;
  }
  return { name: name.slice(0, -1), revert: (record) => edits.reduce(editRecord, record) };
}
