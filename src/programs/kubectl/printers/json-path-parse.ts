/**
 * The syntax of kubectl's JSONPath templates. The rules are those of client-go
 * util/jsonpath/parser.go.
 */

/** An error in parsing or evaluating a JSONPath template. */
export class JsonPathError extends Error {}

export function fail(message: string): never {
  throw new JsonPathError(message);
}

const word = String.raw`(?:\\[^]?|[^\\ \t\r\n.,[\]$@{}])*`;
const identifier = String.raw`(?=[\0-\uffff])[\p{L}\p{Nd}_]${word}`;
const quotedWith = (quote: string): string =>
  String.raw`${quote}(?:[^${quote}\n]|(?<=\\)${quote})*(?<!\\)${quote}`;
const quoted = `${quotedWith('"')}|${quotedWith("'")}`;
const filter = String.raw`\[\?\(((?:[^)"'\n]|${quoted})*)\)`;

const sticky = (source: string): RegExp => new RegExp(source, 'uy');

export interface Token {
  readonly type:
    | 'text'
    | 'close'
    | 'descent'
    | 'key'
    | 'string'
    | 'number'
    | 'word'
    | 'filter'
    | 'bracket';
  readonly text: string;
}

type TokenRule =
  | { readonly pattern: RegExp; readonly type: Token['type'] | 'ignored' }
  | { readonly pattern: RegExp; readonly error: string };

/** The grammar inside an action. The first match wins, and its group is the token's text. */
const tokenRules: readonly TokenRule[] = [
  { pattern: sticky(String.raw`\.\.(${identifier})?`), type: 'descent' },
  { pattern: sticky(String.raw`\.(${word})`), type: 'key' },
  { pattern: /\}/y, type: 'close' },
  { pattern: /[ @$]+/y, type: 'ignored' },
  { pattern: /([-+\d][\d.]*)/y, type: 'number' },
  { pattern: sticky(`(${identifier})`), type: 'word' },
  { pattern: sticky(`(${quoted})`), type: 'string' },
  { pattern: /["']/y, error: 'unterminated quoted string' },
  { pattern: sticky(String.raw`${filter}\]`), type: 'filter' },
  { pattern: sticky(filter), error: 'unclosed array expect ]' },
  { pattern: /\[\?\(/y, error: 'unterminated filter' },
  { pattern: /\[([^\]\n]*)\]/y, type: 'bracket' },
  { pattern: /\[/y, error: 'unterminated array' },
  { pattern: /[\r\n]|$/y, error: 'unclosed action' },
];

/** Yields a template's tokens one at a time, so that the leftmost error is found first. */
export function* tokenize(template: string): Generator<Token, void> {
  let at = 0;
  for (let open = template.indexOf('{'); open >= 0; open = template.indexOf('{', at)) {
    if (open > at) yield { type: 'text', text: template.slice(at, open) };
    at = open + 1;
    for (let isOpen = true; isOpen;) {
      const [type, [whole, text = '']] = matchToken(template, at);
      if (type !== 'ignored') yield { type, text };
      at += whole.length;
      isOpen = type !== 'close';
    }
  }
  if (at < template.length) yield { type: 'text', text: template.slice(at) };
}

function matchToken(template: string, at: number): [Token['type'] | 'ignored', RegExpExecArray] {
  for (const rule of tokenRules) {
    rule.pattern.lastIndex = at;
    const match = rule.pattern.exec(template);
    if (match === null) continue;
    if ('error' in rule) throw new JsonPathError(rule.error);
    return [rule.type, match];
  }
  const code = template.charCodeAt(at).toString(16).toUpperCase().padStart(4, '0');
  throw new JsonPathError(`unrecognized character in action: U+${code} '${template[at]}'`);
}

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  '\\': '\\',
  "'": "'",
  '"': '"',
};

/** Returns the value of a string token. */
export function unquote(token: string): string {
  const content = token.slice(1, -1);
  return content.replace(/\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|.)/g, (_, code: string) => {
    const value =
      code.length > 1 ? String.fromCharCode(parseInt(code.slice(1), 16)) : escapes[code];
    return value ?? fail(`unquote string ${content} error invalid syntax`);
  });
}
