/** The output formats of Helm's commands: tables as gosuri/uitable prints them, JSON and YAML. */
import type { Json } from '../../lib/json.ts';
import { yamlText } from '../../lib/yaml/print.ts';

const widthOf = (text: string): number => [...text.replaceAll('\n', '')].length;

/** Pads a text to a width, or cuts it and adds three dots. */
function resize(text: string, width: number): string {
  const missing = width - widthOf(text);
  if (missing >= 0) return text + ' '.repeat(missing);
  return `${[...text].slice(0, Math.max(0, width - 3)).join('')}...`;
}

/** Formats rows with padded cells and a tab between them. A cell may have several lines. */
export function formatTable(rows: readonly (readonly string[])[], maxWidth = 0): string {
  const widths = (rows[0] ?? []).map((_, column) => {
    const lines = rows.flatMap((row) => (row[column] ?? '').split('\n'));
    const width = lines.reduce((widest, line) => Math.max(widest, widthOf(line)), 0);
    return maxWidth > 0 ? Math.min(width, maxWidth) : width;
  });
  const lines = rows.flatMap((row) => {
    const cells = widths.map((width, column) => resize(row[column] ?? '', width).split('\n'));
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
      widths.map((width, column) => resize(cells[column]?.[line] ?? '', width)).join('\t'),
    );
  });
  return `${lines.join('\n')}\n`;
}

/** Encodes as Go's encoding/json does a struct: in the order of its fields, with HTML escaped. */
export const structJson = (value: unknown, indent = 0): string =>
  JSON.stringify(value, undefined, indent).replace(
    /[<>&\u2028\u2029]/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** Encodes as YAML with sorted keys. Fields that are undefined are left out. */
export const structYaml = (value: unknown): string =>
  yamlText(JSON.parse(JSON.stringify(value)) as Json);

/** Formats a result for `--output`. @param table returns the text of the format `table`. */
export function formatOutput(format: string, value: unknown, table: () => string): string {
  if (format === 'json') return `${structJson(value)}\n`;
  return format === 'yaml' ? structYaml(value) : table();
}
