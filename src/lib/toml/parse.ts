/** Parses TOML 1.0, with the error messages of github.com/pelletier/go-toml v2. Dates stay text. */
import { type Json, type JsonObject, isObject } from '../json.ts';

export interface TomlPosition {
  readonly row: number;
  readonly column: number;
}

export class TomlError extends Error {
  readonly position: TomlPosition;
  /** The table or the dotted key that is defined twice. Undefined for a syntax error. */
  readonly repeated: { readonly kind: 'table' | 'key'; readonly path: string } | undefined;

  constructor(message: string, position: TomlPosition, repeated?: TomlError['repeated']) {
    super(`toml: ${message}`);
    this.position = position;
    this.repeated = repeated;
  }
}

export interface TomlDocument {
  readonly table: JsonObject;
  /** The position of each value, by its keys joined with dots. */
  readonly positions: ReadonlyMap<string, TomlPosition>;
}

type Table = Record<string, Json>;

const maxDepth = 100;
const escapes: Readonly<Record<string, string>> = {
  b: '\b',
  t: '\t',
  n: '\n',
  f: '\f',
  r: '\r',
  '"': '"',
  '\\': '\\',
};

/** Returns the document, or the first error in it. */
export function parseToml(text: string): TomlDocument | TomlError {
  try {
    return new TomlParser(text).parse();
  } catch (error) {
    if (error instanceof TomlError) return error;
    throw error;
  }
}

const newTable = (): Table => Object.create(null) as Table;

/** Formats a character as Go's `%#U` does. */
const describeCharacter = (character: string): string =>
  `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')} '${character}'`;

class TomlParser {
  private readonly text: string;
  private at = 0;
  private row = 1;
  private rowStart = 0;
  private readonly root = newTable();
  private readonly positions = new Map<string, TomlPosition>();
  /** How each table or array of tables was defined. Inline ones are values, and are not listed. */
  private readonly origins = new Map<Json, 'header' | 'parent' | 'dotted' | 'array'>();

  constructor(text: string) {
    this.text = text;
  }

  parse(): TomlDocument {
    let table = this.root;
    let path: readonly string[] = [];
    for (this.skipBlankLines(); this.at < this.text.length; this.skipBlankLines()) {
      if (this.take(/\[/y) === undefined) this.keyValue(table, path);
      else [table, path] = this.header();
      this.take(/[ \t]*(#[^\n]*)?\r?/y);
      if (this.next !== '' && this.next !== '\n')
        this.fail(`expected newline but got ${describeCharacter(this.next)}`);
    }
    return { table: this.root, positions: this.positions };
  }

  private get next(): string {
    return this.text.charAt(this.at);
  }

  private get position(): TomlPosition {
    return { row: this.row, column: this.at - this.rowStart + 1 };
  }

  private fail(message: string): never {
    throw new TomlError(message, this.position);
  }

  /** Consumes and returns the text that a sticky pattern matches here. */
  private take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    if (found === undefined) return undefined;
    if (found.includes('\n')) {
      this.row += found.split('\n').length - 1;
      this.rowStart = this.at + found.lastIndexOf('\n') + 1;
    }
    this.at += found.length;
    return found;
  }

  private expect(character: string): void {
    this.take(/[ \t]*/y);
    if (this.next === '') this.fail(`expected character ${character} but the document ended here`);
    if (this.next !== character) this.fail(`expected character ${character}`);
    this.at += 1;
  }

  private skipBlankLines(): void {
    while (this.take(/[ \t\r\n]+|#[^\n]*/y) !== undefined);
  }

  private keys(): string[] {
    const keys: string[] = [];
    do {
      this.take(/[ \t]*/y);
      if (this.next === '') this.fail('expected key but found none');
      if (keys.length === maxDepth) this.fail('key is nested too deeply');
      const key = /["']/.test(this.next) ? this.string() : this.take(/[\w-]+/y);
      keys.push(key ?? this.fail(`invalid character at start of key: ${this.next}`));
    } while (this.take(/[ \t]*\./y) !== undefined);
    return keys;
  }

  /** Returns the table that holds the last of `keys`, and creates the missing ones above it. */
  private parentOf(from: Table, keys: readonly string[], origin: 'parent' | 'dotted'): Table {
    let table = from;
    for (const key of keys.slice(0, -1)) {
      if (table[key] === undefined) this.origins.set((table[key] = newTable()), origin);
      const child = table[key];
      const known = this.origins.get(child);
      if (known === undefined) this.fail(`expected ${key} to be a table, not a value`);
      if (known === 'header' && origin === 'dotted')
        this.fail(`cannot redefine table ${key} that has already been explicitly defined`);
      table = (Array.isArray(child) ? child.at(-1) : child) as Table;
    }
    return table;
  }

  private header(): [Table, readonly string[]] {
    const isArray = this.take(/\[/y) !== undefined;
    const { position } = this;
    const keys = this.keys();
    this.expect(']');
    if (isArray) this.expect(']');
    const parent = this.parentOf(this.root, keys, 'parent');
    const key = keys.at(-1) ?? '';
    const old = parent[key];
    const origin = old === undefined ? undefined : this.origins.get(old);
    if (old !== undefined && origin !== (isArray ? 'array' : 'parent')) {
      const isTable = isObject(old) && origin !== undefined && !isArray;
      const message = isTable
        ? `table ${key} already exists`
        : `key ${key} should be a table, not a value`;
      throw new TomlError(message, position, { kind: 'table', path: keys.join('.') });
    }
    const entry = (parent[key] ??= isArray ? [] : newTable());
    this.origins.set(entry, isArray ? 'array' : 'header');
    if (!isArray) return [entry as Table, keys];
    const element = newTable();
    (entry as Json[]).push(element);
    return [element, keys];
  }

  private keyValue(table: Table, parents: readonly string[]): void {
    const { position } = this;
    const keys = this.keys();
    if (this.next === '') this.fail('expected = after a key, but the document ends there');
    this.expect('=');
    this.take(/[ \t]*/y);
    const parent = this.parentOf(table, keys, 'dotted');
    const key = keys.at(-1) ?? '';
    const path = [...parents, ...keys];
    if (parent[key] !== undefined) {
      const repeated = { kind: 'key', path: path.join('.') } as const;
      throw new TomlError(`key ${key} is already defined`, position, repeated);
    }
    this.positions.set(path.join('.'), this.position);
    parent[key] = this.value(path);
  }

  private value(path: readonly string[]): Json {
    const { next } = this;
    if (next === '') this.fail('expected value, not eof');
    if (path.length > maxDepth) this.fail('value is nested too deeply');
    if (next === '"' || next === "'") return this.string();
    if (next === '[') return this.array(path);
    if (next === '{') return this.inlineTable(path);
    if (next === 't' || next === 'f') {
      const word = this.take(/true|false/y);
      return (word ?? this.fail(`expected '${String(next === 't')}'`)) === 'true';
    }
    const date = this.take(/\d{4}-\d\d-\d\d([T ]\d\d:[\d:.Z+-]+)?|\d\d:\d\d:[\d.]+/y);
    if (date !== undefined) return date;
    const digits = this.take(/0[xob][\da-f_]+|[+-]?\d[\d_]*(\.[\d_]+)?(e[+-]?\d+)?/iy);
    if (digits !== undefined) return Number(digits.replaceAll('_', ''));
    return this.fail(next === 'n' ? "expected 'nan'" : 'incomplete number');
  }

  private array(path: readonly string[]): Json {
    const { position } = this;
    const elements: Json[] = [];
    for (this.at += 1; ;) {
      this.skipBlankLines();
      if (this.next === '') throw new TomlError('array is incomplete', position);
      if (this.take(/\]/y) !== undefined) return elements;
      if (this.next === ',' && elements.length === 0) this.fail('array cannot start with comma');
      if (elements.length > 0 && this.take(/,/y) === undefined)
        this.fail('array elements must be separated by commas');
      this.skipBlankLines();
      if (this.next !== ']') elements.push(this.value([...path, String(elements.length)]));
    }
  }

  private inlineTable(path: readonly string[]): Json {
    const table = newTable();
    this.at += 1;
    for (let isFirst = true; this.take(/[ \t]*\}/y) === undefined; isFirst = false) {
      if (this.next === '') this.fail('inline table is incomplete');
      if (!isFirst) this.expect(',');
      this.keyValue(table, path);
    }
    return table;
  }

  private string(): string {
    const quote = this.take(/"""|'''|["']/y) ?? '';
    const isLong = quote.length === 3;
    const isLiteral = quote.startsWith("'");
    if (isLong) this.take(/\r?\n/y);
    let text = '';
    while (!this.text.startsWith(quote, this.at)) {
      if (this.next === '')
        this.fail(isLiteral ? 'unterminated literal string' : 'basic string not terminated by "');
      if (this.next === '\n' && !isLong)
        this.fail(`${isLiteral ? 'literal' : 'basic'} strings cannot have new lines`);
      text += this.next === '\\' && !isLiteral ? this.escape(isLong) : (this.take(/[^]/y) ?? '');
    }
    this.at += quote.length;
    return text;
  }

  private escape(isLong: boolean): string {
    this.at += 1;
    if (isLong && this.take(/[ \t\r]*\n\s*/y) !== undefined) return '';
    const code = this.take(/u[\da-fA-F]{4}|U00(0[\da-fA-F]|10)[\da-fA-F]{4}/y);
    if (code !== undefined) return String.fromCodePoint(Number.parseInt(code.slice(1), 16));
    const character = escapes[this.next];
    if (character === undefined)
      this.fail(`invalid escaped character ${describeCharacter(this.next || ' ')}`);
    this.at += 1;
    return character;
  }
}
