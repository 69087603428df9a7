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
  context: NginxRequest,
  directives: readonly Directive[],
): RewriteResult {
  for (const { name, args, block = [] } of directives) {
    if (name === 'set')
      context.variables.set((args[0] ?? '').slice(1), expandNginxVariables(context, args[1] ?? ''));
    else if (name === 'break') return undefined;
    else if (name === 'return') return parseReturn(context, args);
    else if (name === 'if' && evaluateCondition(context, args)) {
      const inner = runRewritePhase(context, block);
      if (inner !== undefined) return inner;
      // The block's other directives apply from here on.
      context.scope = { directives: block, outer: context.scope };
    } else if (name === 'rewrite') {
      const [pattern = '', to = '', flag = ''] = args;
      const found = perlPattern(pattern).exec(context.uri);
      if (found === null) continue;
      found.forEach((text, i) => context.variables.set(String(i), text ?? ''));
      const next = expandNginxVariables(context, to);
      if (flag === 'permanent') return { do: 'return', status: 301, text: next };
      if (flag === 'redirect' || /^https?:/.test(next))
        return { do: 'return', status: 302, text: next };
      setUri(context, next);
      if (flag === 'break') return undefined;
      if (flag === 'last') return { do: 'again' };
    }
  }
  return undefined;
}

/** Compiles a pattern. A leading `(?i)` makes it case-insensitive. */
const perlPattern = (text: string): RegExp =>
  text.startsWith('(?i)') ? linearRegExp(text.slice(4), 'i') : linearRegExp(text);

function parseReturn(context: NginxRequest, args: readonly string[]): RewriteResult {
  const [first = '', second] = args;
  const text = second === undefined ? undefined : expandNginxVariables(context, second);
  if (/^\d+$/.test(first)) return { do: 'return', status: Number(first), text };
  return { do: 'return', status: 302, text: expandNginxVariables(context, first) };
}

/** Changes the URI. New query arguments go before the existing ones. */
export function setUri(context: NginxRequest, target: string): void {
  const [uri = '', args] = target.split(/\?(.*)/s);
  context.uri = uri;
  if (args !== undefined)
    context.args = args.endsWith('?')
      ? args.slice(0, -1)
      : [args, context.args].filter(Boolean).join('&');
}

/** `($a = b)`, `($a ~ pattern)`, `(-f $file)`, `($a)`. */
function evaluateCondition(context: NginxRequest, words: readonly string[]): boolean {
  const [left = '', sign, right = ''] = words
    .join(' ')
    .replace(/^\(\s*|\s*\)$/g, '')
    .split(/\s+(?=!?[=~])|(?<=[=~]\*?)\s+/);
  const file = /^(!?)-([fde])\s+(.*)$/.exec(left);
  if (file !== null) {
    const entry = context.process.files.stat(expandNginxVariables(context, file[3] ?? ''));
    const isThere =
      file[2] === 'e'
        ? entry !== undefined
        : entry?.type === (file[2] === 'f' ? 'file' : 'directory');
    return isThere === (file[1] === '');
  }
  const value = variableValue(context, left.slice(1)) ?? '';
  if (sign === undefined) return value !== '' && value !== '0';
  if (sign === '=' || sign === '!=')
    return (value === expandNginxVariables(context, right)) === (sign === '=');
  const found = linearRegExp(right, sign.endsWith('*') ? 'i' : '').exec(value);
  found?.forEach((text, i) => context.variables.set(String(i), text ?? ''));
  return (found !== null) !== sign.startsWith('!');
}
