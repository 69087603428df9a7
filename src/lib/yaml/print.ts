/**
 * YAML as kubectl prints it: keys in go-yaml's natural order, lists not indented, long lines
 * folded after 80 columns, `|` blocks, quotes where a plain text would be read as something else.
 * Follows sigs.k8s.io/yaml (goyaml.v2: encode.go, resolve.go, sorter.go, emitterc.go).
 */
import { digitsAt } from '../long-integers.ts';
import { type Json, type JsonObject, isList } from '../json.ts';
import { goNumber } from '../go/text.ts';

/**
 * Formats one document, ending with a newline.
 * @param foldAfter the column after which a long text continues on the next line.
 */
export function yamlText(value: Json, foldAfter = 80): string {
  const writer = new YamlWriter(foldAfter);
  writer.node(value, 0, 'top');
  return writer.text.endsWith('\n') ? writer.text : `${writer.text}\n`;
}

type NodePosition = 'top' | 'value' | 'item';

class YamlWriter {
  text = '';
  /**
   * The current column. It is tracked because searching the growing string would copy it each time.
   */
  private column = 0;
  private readonly foldAfter: number;

  constructor(foldAfter: number) {
    this.foldAfter = foldAfter;
  }

  private put(text: string): void {
    const at = text.lastIndexOf('\n');
    this.column = at < 0 ? this.column + text.length : text.length - at - 1;
    this.text += text;
  }

  /** Writes a node at `indent`. For a map value, that is the indent of its key. */
  node(value: Json, indent: number, position: NodePosition): void {
    if (value !== null && typeof value === 'object') {
      if (isList(value)) this.list(value, indent, position);
      else this.map(value, indent, position);
      return;
    }
    if (position === 'value') this.put(' ');
    this.scalar(value, indent);
  }

  private list(list: readonly Json[], indent: number, position: NodePosition): void {
    if (list.length === 0) {
      this.put(position === 'value' ? ' []' : '[]');
      return;
    }
    // A list item starts on the same line as its dash.
    list.forEach((item, i) => {
      if (position === 'value' || i > 0) this.line(indent);
      this.put('- ');
      const digits = digitsAt(list, i);
      if (digits !== undefined) this.put(digits);
      else this.node(item, item !== null && typeof item === 'object' ? indent + 2 : indent, 'item');
    });
  }

  private map(map: JsonObject, indent: number, position: NodePosition): void {
    const keys = naturalKeys(map);
    if (keys.length === 0) {
      this.put(position === 'value' ? ' {}' : '{}');
      return;
    }
    const inner = position === 'value' ? indent + 2 : indent;
    keys.forEach((key, i) => {
      if (position === 'value' || i > 0) this.line(inner);
      this.scalar(key, inner, true);
      this.put(':');
      const digits = digitsAt(map, key);
      if (digits !== undefined) this.put(` ${digits}`);
      else this.node(map[key] ?? null, inner, 'value');
    });
  }

  private line(indent: number): void {
    if (this.column > 0) this.put('\n');
    this.put(' '.repeat(indent));
  }

  private scalar(value: string | number | boolean | null, indent: number, isKey = false): void {
    if (typeof value !== 'string') {
      this.put(typeof value === 'number' ? goNumber(value) : String(value));
      return;
    }
    const style = styleOf(value, isKey);
    if (style === 'literal') this.literal(value, indent + 2);
    else if (style === 'plain') this.folded(value, indent + 2, isKey, '');
    else if (style === 'single') this.folded(value, indent + 2, isKey, "'");
    else this.double(value, indent + 2, isKey);
  }

  private literal(value: string, indent: number): void {
    const hint = /^[ \n]/.test(value) ? '2' : '';
    const chomp = !value.endsWith('\n') ? '-' : value === '\n' || value.endsWith('\n\n') ? '+' : '';
    this.put(`|${hint}${chomp}`);
    for (const line of value.replace(/\n$/, '').split('\n')) {
      this.put(line === '' ? '\n' : `\n${' '.repeat(indent)}${line}`);
    }
    if (chomp === '+') this.put('\n');
  }

  // oxlint-disable-next-line max-params -- a scalar and its position
  private folded(value: string, indent: number, isKey: boolean, quote: '' | "'"): void {
    this.put(quote);
    const chars = [...value];
    let wasSpace = false;
    let column = this.column;
    const put = (text: string) => {
      this.put(text);
      column += text.length;
    };
    chars.forEach((char, i) => {
      if (char === ' ') {
        const isInside = quote === '' || (i > 0 && i < chars.length - 1);
        const folds =
          !isKey && !wasSpace && column > this.foldAfter && isInside && chars[i + 1] !== ' ';
        if (folds) {
          this.put(`\n${' '.repeat(indent)}`);
          column = indent;
        } else put(' ');
        wasSpace = true;
        return;
      }
      put(char === "'" && quote !== '' ? "''" : char);
      if (char === '\n' && quote !== '') put(' '.repeat(indent));
      wasSpace = false;
    });
    this.put(quote);
  }

  private double(value: string, indent: number, isKey: boolean): void {
    this.put('"');
    const chars = [...value];
    let wasSpace = false;
    let column = this.column;
    chars.forEach((char, i) => {
      if (char === ' ') {
        const isInside = i > 0 && i < chars.length - 1;
        if (!isKey && !wasSpace && column > this.foldAfter && isInside) {
          this.put(`\n${' '.repeat(indent)}`);
          column = indent;
          if (chars[i + 1] === ' ') {
            this.put('\\');
            column += 1;
          }
        } else {
          this.put(' ');
          column += 1;
        }
        wasSpace = true;
        return;
      }
      const written = escaped(char);
      this.put(written);
      column += written.length;
      wasSpace = false;
    });
    this.put('"');
  }
}

const shortEscapes: Readonly<Record<string, string>> = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
  '\x1b': '\\e',
  '"': '\\"',
  '\\': '\\\\',
  '\x85': '\\N',
  '\xa0': '\\_',
  '\u2028': '\\L',
  '\u2029': '\\P',
};

function escaped(char: string): string {
  const short = shortEscapes[char];
  if (short !== undefined) return short;
  if (isPrintable(char)) return char;
  const code = char.codePointAt(0) ?? 0;
  const [letter, digits] = code <= 0xff ? ['x', 2] : code <= 0xffff ? ['u', 4] : ['U', 8];
  return `\\${String(letter)}${code.toString(16).toUpperCase().padStart(Number(digits), '0')}`;
}

function isPrintable(char: string): boolean {
  const code = char.codePointAt(0) ?? 0;
  return (
    (code >= 0x20 && code <= 0x7e) ||
    (code >= 0xa0 && code <= 0xd7ff) ||
    (code >= 0xe000 && code <= 0xfffd && code !== 0xfeff) ||
    code >= 0x10000
  );
}

type Style = 'plain' | 'single' | 'double' | 'literal';

function styleOf(value: string, isKey: boolean): Style {
  const isSpecial =
    [...value].some((char) => char !== '\n' && !isPrintable(char)) || value.includes(' \n');
  if (value.includes('\n')) {
    if (isKey || isSpecial || value.endsWith(' ')) return 'double';
    return 'literal';
  }
  if (resolvesToNonString(value)) return 'double';
  if (isSpecial) return 'double';
  return canBePlain(value) ? 'plain' : 'single';
}

/** Whether a string can be a plain (unquoted) scalar in block context. */
function canBePlain(value: string): boolean {
  if (value.startsWith('---') || value.startsWith('...')) return false;
  if (/^[#,[\]{}&*!|>'"%@`]/.test(value) || /^[?:-](\s|$)/.test(value)) return false;
  if (/^\s|\s$/.test(value)) return false;
  return !/:(\s|$)|\s#/.test(value);
}

const reservedWords = new Set([
  '',
  '~',
  'null',
  'Null',
  'NULL',
  'y',
  'Y',
  'yes',
  'Yes',
  'YES',
  'true',
  'True',
  'TRUE',
  'on',
  'On',
  'ON',
  'n',
  'N',
  'no',
  'No',
  'NO',
  'false',
  'False',
  'FALSE',
  'off',
  'Off',
  'OFF',
  '.nan',
  '.NaN',
  '.NAN',
  '.inf',
  '.Inf',
  '.INF',
  '+.inf',
  '+.Inf',
  '+.INF',
  '-.inf',
  '-.Inf',
  '-.INF',
  '<<',
]);
const yamlFloat = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/;
const goInt = /^[-+]?(0[xX][0-9a-fA-F]+|0[oO]?[0-7]+|0[bB][01]+|0|[1-9][0-9]*)$/;
const base60 = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/;
const timestamp =
  /^\d{4}-\d\d?-\d\d?(?:(?:[Tt]|\s+)\d\d?:\d\d?:\d\d?(?:\.\d+)?(?:[Zz]|\s*[-+]\d\d?(?::\d\d)?)?)?$/;

/** Whether YAML would parse the unquoted string as null, a boolean, a number or a timestamp. */
export function resolvesToNonString(value: string): boolean {
  if (reservedWords.has(value)) return true;
  if (!/^[-+.0-9]/.test(value)) return false;
  const digits = value.replaceAll('_', '');
  return (
    goInt.test(digits) || yamlFloat.test(digits) || base60.test(value) || timestamp.test(value)
  );
}

const isLetter = (char: string): boolean => /\p{L}/u.test(char);
const isDigit = (char: string | undefined): boolean => char !== undefined && /[0-9]/.test(char);

/** Returns the keys in go-yaml's order: numbers by value, and letters after other characters. */
export function naturalKeys(map: JsonObject): readonly string[] {
  return Object.keys(map)
    .filter((key) => map[key] !== undefined)
    .sort(compareKeys);
}

function compareKeys(a: string, b: string): number {
  const shorter = Math.min(a.length, b.length);
  for (let i = 0; i < shorter; i += 1) {
    const [x = '', y = ''] = [a[i], b[i]];
    if (x === y) continue;
    const [isX, isY] = [isLetter(x), isLetter(y)];
    if (isX && isY) return x < y ? -1 : 1;
    if (isX || isY) return isY ? -1 : 1;
    return compareNumbers(a, b, i);
  }
  return a.length - b.length;
}

function compareNumbers(a: string, b: string, from: number): number {
  let head = 0;
  if (a[from] === '0' || b[from] === '0') {
    for (let j = from - 1; j >= 0 && isDigit(a[j]); j -= 1) if (a[j] !== '0') head = 1;
  }
  const [x, endX] = numberAt(a, from, head);
  const [y, endY] = numberAt(b, from, head);
  if (x !== y) return x < y ? -1 : 1;
  if (endX !== endY) return endX - endY;
  return (a[from] ?? '') < (b[from] ?? '') ? -1 : 1;
}

function numberAt(text: string, from: number, head: number): readonly [number, number] {
  let value = head;
  let at = from;
  for (; isDigit(text[at]); at += 1) value = value * 10 + Number(text[at]);
  return [value, at];
}
