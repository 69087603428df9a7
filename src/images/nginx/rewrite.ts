/** Runs `return`, `rewrite`, `set` and `if` in the order in which they are written. */
import type { Directive } from './syntax.ts';
import { expandNginxVariables, setCaptures, variableValue, type NginxRequest } from './request.ts';
import { compilePattern } from './values.ts';

export type RewriteResult =
  | { readonly do: 'return'; readonly status: number; readonly text?: string | undefined }
  /** The location must be searched again. */
  | { readonly do: 'again' }
  | { readonly do: 'break' }
  | undefined;

export function runRewritePhase(
  context: NginxRequest,
  directives: readonly Directive[],
): RewriteResult {
  let result: RewriteResult;
  for (const { name, args, block = [] } of directives) {
    if (name === 'set')
      context.variables.set((args[0] ?? '').slice(1), expandNginxVariables(context, args[1] ?? ''));
    else if (name === 'break') return { do: 'break' };
    else if (name === 'return') return parseReturn(context, args);
    else if (name === 'if' && evaluateCondition(context, args)) {
      // The block's other directives apply from here on.
      context.scope = { directives: block, outer: context.scope };
      const inner = runRewritePhase(context, block);
      if (inner !== undefined) return inner;
    } else if (name === 'rewrite') {
      const outcome = rewrite(context, args);
      if (outcome === undefined) continue;
      // Without a flag, the following directives still run.
      if (outcome.do !== 'again' || args[2] === 'last') return outcome;
      result = outcome;
    }
  }
  return result;
}

function rewrite(
  context: NginxRequest,
  [pattern = '', to = '', flag]: readonly string[],
): RewriteResult {
  const found = compilePattern(pattern).exec(context.uri);
  if (found === null) return undefined;
  setCaptures(context, found);
  setUri(context, expandNginxVariables(context, to));
  const { uri, args } = context;
  if (flag !== 'permanent' && flag !== 'redirect' && !/^https?:/.test(uri))
    return { do: flag === 'break' ? 'break' : 'again' };
  const text = args === '' ? uri : `${uri}?${args}`;
  return { do: 'return', status: flag === 'permanent' ? 301 : 302, text };
}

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
  context.isInternal = true;
  // A final question mark drops the existing arguments.
  if (target.endsWith('?')) context.args = args?.slice(0, -1) ?? '';
  else if (args !== undefined) context.args = [args, context.args].filter(Boolean).join('&');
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
  const found = compilePattern(right, sign.endsWith('*')).exec(value);
  setCaptures(context, found);
  return (found !== null) !== sign.startsWith('!');
}
