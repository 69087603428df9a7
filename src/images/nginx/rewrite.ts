/** Runs `return`, `rewrite`, `set` and `if` in the order in which they are written. */
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import type { Directive } from './syntax.ts';
import { expandNginxVariables, variableValue, type NginxRequest } from './request.ts';

export type RewriteResult =
  | { readonly do: 'return'; readonly status: number; readonly text?: string | undefined }
  /** The location must be searched again. */
  | { readonly do: 'again' }
  | undefined;

export function runRewritePhase(
  visit: NginxRequest,
  directives: readonly Directive[],
): RewriteResult {
  for (const { name, args, block = [] } of directives) {
    if (name === 'set')
      visit.variables.set((args[0] ?? '').slice(1), expandNginxVariables(visit, args[1] ?? ''));
    else if (name === 'break') return undefined;
    else if (name === 'return') return parseReturn(visit, args);
    else if (name === 'if' && evaluateCondition(visit, args)) {
      const inner = runRewritePhase(visit, block);
      if (inner !== undefined) return inner;
      // The block's other directives apply from here on.
      visit.scope = { directives: block, outer: visit.scope };
    } else if (name === 'rewrite') {
      const [pattern = '', to = '', flag = ''] = args;
      const found = perlPattern(pattern).exec(visit.uri);
      if (found === null) continue;
      found.forEach((text, i) => visit.variables.set(String(i), text ?? ''));
      const next = expandNginxVariables(visit, to);
      if (flag === 'permanent') return { do: 'return', status: 301, text: next };
      if (flag === 'redirect' || /^https?:/.test(next))
        return { do: 'return', status: 302, text: next };
      setUri(visit, next);
      if (flag === 'break') return undefined;
      if (flag === 'last') return { do: 'again' };
    }
  }
  return undefined;
}

/** Compiles a pattern. A leading `(?i)` makes it case-insensitive. */
const perlPattern = (text: string): RegExp =>
  text.startsWith('(?i)') ? linearRegExp(text.slice(4), 'i') : linearRegExp(text);

function parseReturn(visit: NginxRequest, args: readonly string[]): RewriteResult {
  const [first = '', second] = args;
  const text = second === undefined ? undefined : expandNginxVariables(visit, second);
  if (/^\d+$/.test(first)) return { do: 'return', status: Number(first), text };
  return { do: 'return', status: 302, text: expandNginxVariables(visit, first) };
}

/** Changes the URI. New query arguments go before the existing ones. */
export function setUri(visit: NginxRequest, target: string): void {
  const [uri = '', args] = target.split(/\?(.*)/s);
  visit.uri = uri;
  if (args !== undefined)
    visit.args = args.endsWith('?')
      ? args.slice(0, -1)
      : [args, visit.args].filter(Boolean).join('&');
}

/** `($a = b)`, `($a ~ pattern)`, `(-f $file)`, `($a)`. */
function evaluateCondition(visit: NginxRequest, words: readonly string[]): boolean {
  const [left = '', sign, right = ''] = words
    .join(' ')
    .replace(/^\(\s*|\s*\)$/g, '')
    .split(/\s+(?=!?[=~])|(?<=[=~]\*?)\s+/);
  const file = /^(!?)-([fde])\s+(.*)$/.exec(left);
  if (file !== null) {
    const entry = visit.process.files.stat(expandNginxVariables(visit, file[3] ?? ''));
    const isThere =
      file[2] === 'e'
        ? entry !== undefined
        : entry?.type === (file[2] === 'f' ? 'file' : 'directory');
    return isThere === (file[1] === '');
  }
  const value = variableValue(visit, left.slice(1)) ?? '';
  if (sign === undefined) return value !== '' && value !== '0';
  if (sign === '=' || sign === '!=')
    return (value === expandNginxVariables(visit, right)) === (sign === '=');
  const found = linearRegExp(right, sign.endsWith('*') ? 'i' : '').exec(value);
  found?.forEach((text, i) => visit.variables.set(String(i), text ?? ''));
  return (found !== null) !== sign.startsWith('!');
}
