/** The module `querystring`. */

function unescape(text: string): string {
  if (!text.includes('%')) return text;
  return text.replace(/(%[\da-f]{2})+/gi, (run) =>
    Buffer.from(run.replaceAll('%', ''), 'hex').toString(),
  );
}

function parse(
  text: unknown,
  separator?: string,
  equals?: string,
  { maxKeys = 1000 } = {},
): object {
  const values = Object.create(null) as Record<string, string | string[]>;
  if (typeof text !== 'string') return values;
  for (const pair of text.split(separator || '&', maxKeys || undefined)) {
    if (pair === '') continue;
    const [first = '', ...rest] = pair.replaceAll('+', ' ').split(equals || '=');
    const [name, value] = [unescape(first), unescape(rest.join(equals || '='))];
    const earlier = values[name];
    values[name] = earlier === undefined ? value : [earlier, value].flat();
  }
  return values;
}

const encodeValue = (value: unknown): string =>
  Number.isFinite(value) || ['string', 'boolean', 'bigint'].includes(typeof value)
    ? encodeURIComponent(value as string)
    : '';

const stringify = (values: unknown, separator?: string, equals?: string): string =>
  Object.entries((typeof values === 'object' && values) || {})
    .flatMap(([name, value]) =>
      [value].flat().map((one) => encodeValue(name) + (equals || '=') + encodeValue(one)),
    )
    .join(separator || '&');

export const querystring = {
  parse,
  stringify,
  decode: parse,
  encode: stringify,
  escape: encodeURIComponent,
  unescape,
};
