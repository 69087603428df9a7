/** The functions that docker/cli adds to Go's templates. */
import { formatValue } from '../../lib/go-template/format.ts';
import { fn } from '../../lib/go-template/function.ts';
import type { FunctionTable, Value } from '../../lib/go-template/value.ts';

/** The greatest number of spaces that `pad` adds on one side. */
const maxPadding = 1_000;

const spaces = (count: number): string => ' '.repeat(Math.max(0, Math.min(maxPadding, count)));

const toJson = (value: Value): string =>
  JSON.stringify(value ?? null, (_, item: unknown) =>
    typeof item === 'bigint' ? Number(item) : item,
  );

export const templateFunctions = (): FunctionTable => ({
  json: fn('a', toJson),
  join: fn('as', (list, separator) =>
    (Array.isArray(list) ? list : [list ?? '']).map(formatValue).join(separator),
  ),
  split: fn('ss', (text, separator) => text.split(separator)),
  lower: fn('s', (text) => text.toLowerCase()),
  upper: fn('s', (text) => text.toUpperCase()),
  title: fn('s', (text) => text.replaceAll(/\b[a-z]/g, (letter) => letter.toUpperCase())),
  pad: fn('sii', (text, before, after) =>
    text === '' ? '' : spaces(before) + text + spaces(after),
  ),
  truncate: fn('si', (text, length) => text.slice(0, length)),
});

/** Returns the functions for a table's heading, which they leave as it is. */
export const headingFunctions = (): FunctionTable => ({
  ...templateFunctions(),
  ...Object.fromEntries(
    'json join split lower upper title truncate'
      .split(' ')
      .map((name) => [name, fn('aa*', (text) => text)]),
  ),
});
