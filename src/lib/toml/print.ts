/** Prints TOML with indented tables, as github.com/pelletier/go-toml does. */
import { type Json, type JsonObject, isList, isObject } from '../json.ts';

/** @param library the major version of go-toml. Version 1 sorts the keys and uses double quotes. */
export function printToml(document: JsonObject, library: 1 | 2): string {
  const quote = (text: string): string =>
    library === 2 && !/['\n]/.test(text) ? `'${text}'` : JSON.stringify(text);
  const keyText = (key: string): string => (/^[\w-]+$/.test(key) ? key : quote(key));
  const valueText = (value: Json): string => {
    if (isList(value)) return `[${value.map(valueText).join(', ')}]`;
    if (!isObject(value)) return typeof value === 'string' ? quote(value) : String(value);
    const pairs = Object.entries(value).map(
      ([key, one]) => `${keyText(key)} = ${valueText(one ?? '')}`,
    );
    return `{${pairs.join(', ')}}`;
  };
  const lines: string[] = [];
  const printTable = (table: JsonObject, path: readonly string[]): void => {
    const keys = library === 1 ? Object.keys(table).sort() : Object.keys(table);
    const indent = '  '.repeat(path.length);
    const values = keys.filter((key) => tablesIn(table[key]).length === 0);
    for (const key of values)
      lines.push(`${indent}${keyText(key)} = ${valueText(table[key] ?? '')}`);
    let needsGap = library === 1 || values.length > 0;
    for (const key of keys) {
      const below = [...path, keyText(key)];
      const header = isList(table[key]) ? `[[${below.join('.')}]]` : `[${below.join('.')}]`;
      for (const child of tablesIn(table[key])) {
        lines.push(`${needsGap ? '\n' : ''}${indent}${header}`);
        needsGap = true;
        printTable(child, below);
      }
    }
  };
  printTable(document, []);
  return `${lines.join('\n')}\n`;
}

/** Returns a table, the elements of an array of tables, or nothing for any other value. */
function tablesIn(value: Json | undefined): readonly JsonObject[] {
  if (isObject(value)) return [value];
  return isList(value) && value.every(isObject) ? value : [];
}
