/** Splits the input of the `mysql` client into SQL statements and the client's own commands. */

export type MysqlItem = { readonly line: number } & (
  | { readonly type: 'sql'; readonly text: string; readonly isVertical: boolean }
  | { readonly type: 'command'; readonly name: string; readonly argument: string }
);

/** The client's commands, by the letter of their short form. */
const commands: Readonly<Record<string, string>> = {
  '?': 'help',
  h: 'help',
  s: 'status',
  '.': 'source',
  u: 'use',
  q: 'quit',
  c: 'clear',
  r: 'connect',
  d: 'delimiter',
  e: 'edit',
  n: 'nopager',
  t: 'notee',
  P: 'pager',
  p: 'print',
  R: 'prompt',
  '#': 'rehash',
  '!': 'system',
  T: 'tee',
  C: 'charset',
  W: 'warnings',
  w: 'nowarning',
  x: 'resetconnection',
};

const longNames: ReadonlyMap<string, string> = new Map([
  ...Object.values(commands).map((name) => [name, name] as const),
  ['exit', 'quit'],
  ['?', 'help'],
]);

const blank = /(?:[\s;]+|--[^\n]*|#[^\n]*|\/\*[^]*?\*\/)*/y;
/** A command's long form is known only at the start of a statement, and ends with its line. */
const longCommand = /([a-z]+|\?)(?:[ \t]+([^;\n]*))?(?=[;\n]|$)/iy;
const argument = /[^;\n]*/y;
/** The next piece of a statement. A quote without an end takes the rest of the text. */
const piece =
  /'(?:\\[^]|[^'\\])*'?|"(?:\\[^]|[^"\\])*"?|`[^`]*`?|--[^\n]*|#[^\n]*|\/\*[^]*?\*\/|\\N|[^;\\]/y;

/** Returns the complete items of a text, and the statement that has no end yet. */
export function splitMysqlInput(text: string): {
  readonly items: readonly MysqlItem[];
  readonly rest: MysqlItem & { readonly type: 'sql' };
} {
  const items: MysqlItem[] = [];
  let [at, line] = [0, 1];
  const read = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = at;
    const found = pattern.exec(text)?.[0];
    at += found?.length ?? 0;
    if (found?.includes('\n')) line += found.split('\n').length - 1;
    return found;
  };
  for (;;) {
    read(blank);
    const [start, firstLine] = [at, line];
    longCommand.lastIndex = at;
    const [whole = '', word = '', given = ''] = longCommand.exec(text) ?? [];
    const longName = longNames.get(word.toLowerCase());
    if (longName !== undefined) {
      items.push({ type: 'command', name: longName, argument: given.trim(), line });
      at += whole.length;
      continue;
    }
    while (read(piece) !== undefined);
    const sql = text.slice(start, at);
    const statement = { type: 'sql', text: sql, isVertical: false, line: firstLine } as const;
    const end = read(/;|\\[^]?/y);
    if (end === undefined) return { items, rest: statement };
    if (/^(;|\\g)$/i.test(end)) {
      if (sql !== '') items.push({ ...statement, text: sql.trim(), isVertical: end === '\\G' });
      continue;
    }
    const name = commands[end.slice(1)] ?? end.trim();
    const value = /^(clear|status|quit)$/.test(name) ? '' : (read(argument) ?? '');
    items.push({ type: 'command', name, argument: value.trim(), line });
  }
}
