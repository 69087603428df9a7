/**
 * The `rewrite` plugin's rules for names. Names here end in a dot, as the patterns expect.
 * Upstream: plugin/rewrite/name.go.
 *
 * Simplified (DNS): Programs accept an answer for another name than they asked for, so a `rewrite`
 * rule works without `answer auto`. glibc and Go would discard such an answer.
 */
import type { DnsRecord } from '../../host/net/dns.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { CorefileError, type Directive } from './corefile.ts';

type NameRewriter = (name: string) => string | undefined;

export interface RewriteRule {
  /** `name`, or the type of a rule that is not simulated. */
  readonly type: string;
  /** Whether later rules are skipped after this one has matched. */
  readonly isFinal: boolean;
  readonly question?: NameRewriter;
  /** Whether the answer gets the name that was asked for. */
  readonly isAuto?: boolean;
  readonly answers?: readonly { readonly field: string; readonly rewrite: NameRewriter }[];
}

const normalize = (name: string): string => `${name.toLowerCase().replace(/\.$/, '')}.`;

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

/** Replaces a name that matches by `to`, where `{1}` stands for the first group. */
function byPattern(from: string, to: string): NameRewriter {
  const pattern = compilePattern(from);
  if (pattern === undefined) throw new CorefileError(`invalid regex matching pattern: ${from}`);
  const groups = (compilePattern(`${from}|`)?.exec('')?.length ?? 1) - 1;
  if (new Set(to.match(/\{\d+\}/g)).size > groups) {
    throw new CorefileError(
      `the rewrite regex pattern (${to}) uses more subexpressions than its corresponding matching regex pattern (${from})`,
    );
  }
  return (name) => {
    const found = pattern.exec(name);
    if (found === null) return undefined;
    return normalize(to).replaceAll(/\{(\d+)\}/g, (_, group: string) => found[+group] ?? '');
  };
}

function questionRewriter(how: string, from: string, to: string): NameRewriter {
  if (how === 'regex') return byPattern(from, to);
  const [old, fresh] = [normalize(from), normalize(to)];
  switch (how) {
    case 'exact':
      return (name) => (name === old ? fresh : undefined);
    case 'prefix':
      return (name) => (name.startsWith(old) ? fresh + name.slice(old.length) : undefined);
    case 'suffix':
      return (name) => (name.endsWith(old) ? name.slice(0, -old.length) + fresh : undefined);
    case 'substring':
      return (name) => (name.includes(old) ? name.split(old).join(fresh) : undefined);
    default:
      throw new CorefileError(
        `name rule supports only exact, prefix, suffix, substring, and regex name matching, received: ${how}`,
      );
  }
}

export function parseRewrite({ args, block }: Directive): RewriteRule {
  const words = [
    ...args,
    ...(args.length < 2 ? block.flatMap((line) => [line.name, ...line.args]) : []),
  ];
  const [first] = words;
  if (first === undefined) throw new CorefileError('no rule type specified for rewrite');
  const mode = /^(stop|continue)$/i.test(first) ? words.shift()?.toLowerCase() : 'stop';
  const type = words.shift()?.toLowerCase();
  const isFinal = mode === 'stop';
  if (type === undefined) throw new CorefileError(`${mode} rule must begin with a rule type`);
  if (type === 'answer') throw new CorefileError('response rewrites must begin with a name rule');
  if (/^(class|cname|edns0|rcode|ttl|type)$/.test(type)) return { type, isFinal };
  if (type !== 'name') throw new CorefileError(`invalid rule type "${first}"`);
  if (words.length < 2) throw new CorefileError('too few arguments for a name rule');
  const [given = '', from = '', to = '', ...rest] =
    words.length === 2 ? ['exact', ...words] : words;
  const how = given.toLowerCase();
  const { isAuto, answers } = parseAnswers(how, rest);
  const question = questionRewriter(how, from, to);
  return { type, isFinal, question, answers, isAuto: isAuto || how === 'exact' };
}

/** Parses `answer auto`, `answer name FROM TO` and `answer value FROM TO`. */
function parseAnswers(how: string, words: string[]) {
  if (words.length === 1) throw new CorefileError(`invalid arguments for ${how} rule`);
  if (words.length > 0 && words[0] !== 'answer') {
    const message = `exceeded the number of arguments for a non-answer rule argument for ${how} rule`;
    throw new CorefileError(message);
  }
  const answers: { field: string; rewrite: NameRewriter }[] = [];
  let isAuto = false;
  for (let field = words.shift(); field !== undefined; field = words.shift()) {
    if (field === 'auto') isAuto = true;
    else if (field === 'name' || field === 'value') {
      const [from, to] = words.splice(0, 2);
      if (from === undefined || to === undefined)
        throw new CorefileError(`${field} answer rule for ${how} rule: 2 arguments required`);
      answers.push({ field, rewrite: byPattern(from, to) });
    } else if (field !== 'answer')
      throw new CorefileError(`invalid type "${field}" for answer rule for ${how} rule`);
  }
  return { isAuto, answers };
}

/** Returns the name to look up instead, and a function that rewrites each record of its answer. */
export function applyRewrites(
  rules: readonly RewriteRule[],
  asked: string,
): { readonly name: string; readonly revert: (record: DnsRecord) => DnsRecord } {
  let name = normalize(asked);
  const steps: { field: string; rewrite: NameRewriter }[] = [];
  for (const { question, isAuto, answers = [], isFinal } of rules) {
    const [before, after] = [name, question?.(name)];
    if (after === undefined) continue;
    name = after;
    const rewrite: NameRewriter = (one) => (one === after ? before : undefined);
    steps.unshift(
      ...(isAuto ? ['name', 'value'].map((field) => ({ field, rewrite })) : []),
      ...answers,
    );
    if (isFinal) break;
  }
  const revert = (record: DnsRecord) =>
    steps.reduce((one, { field, rewrite }) => {
      const key = field === 'name' ? 'name' : 'data';
      if (key === 'data' && !/^(CNAME|NS|PTR)$/.test(one.type)) return one;
      return { ...one, [key]: rewrite(normalize(one[key]))?.slice(0, -1) ?? one[key] };
    }, record);
  return { name: name.slice(0, -1), revert };
}
