/** jq's format strings: `@base64`, `@csv` and others. */
import { checkWhole } from './limits.ts';
import { type Json, isList } from '../../../lib/json.ts';
import { decodeBase64, encodeBase64 } from '../../../lib/formats/base64.ts';
import { JqError, describeValue } from './values.ts';

const plain = (value: Json): string => (typeof value === 'string' ? value : JSON.stringify(value));

function row(value: Json, name: string, cell: (text: string) => string, separator: string): string {
  if (!isList(value))
    throw new JqError(`${describeValue(value)} cannot be ${name}-formatted, only an array can be`);
  const one = (item: Json) => {
    if (item === null) return '';
    if (typeof item === 'object') {
      throw new JqError(`${describeValue(item)} is not valid in a ${name} row`);
    }
    return typeof item === 'string' ? cell(item) : String(item);
  };
  return value.map(one).join(separator);
}

const quoted = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;
const entities: Readonly<Record<string, string>> = {
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  "'": '&#39;',
  '"': '&quot;',
};
const tabbed: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\t': '\\t',
  '\n': '\\n',
  '\r': '\\r',
};

const formats: Readonly<Record<string, (value: Json) => string>> = {
  text: plain,
  '@text': plain,
  '@json': (value) => JSON.stringify(value),
  '@base64': (value) => encodeBase64(plain(value)),
  '@base64d': (value) => {
    const text = decodeBase64(
      plain(value)
        .replaceAll(/[=\s]+$/g, '')
        .replace(/^(.*)$/s, (all) => all + '='.repeat((4 - (all.length % 4)) % 4)),
    );
    if (text === undefined) throw new JqError(`${describeValue(value)} is not valid base64 data`);
    return text;
  },
  '@csv': (value) => row(value, 'csv', (text) => `"${text.replaceAll('"', '""')}"`, ','),
  '@tsv': (value) =>
    row(value, 'tsv', (text) => text.replaceAll(/[\\\t\n\r]/g, (c) => tabbed[c] ?? c), '\t'),
  '@html': (value) => plain(value).replaceAll(/[<>&'"]/g, (c) => entities[c] ?? c),
  '@uri': (value) =>
    encodeURIComponent(plain(value)).replaceAll(
      /[!'()*]/g,
      (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`,
    ),
  '@sh': (value) =>
    (isList(value) ? value : [value])
      .map((one) => (typeof one === 'string' ? quoted(one) : JSON.stringify(one)))
      .join(' '),
};

export function applyFormat(name: string, value: Json): string {
  checkWhole(value);
  const format = formats[name];
  if (format === undefined) throw new JqError(`${name.slice(1)} is not a valid format`);
  return format(value);
}
