/** The syntax of `--set` and its relatives: `a.b=1,list[0].c={x,y}`. Follows Helm's pkg/strvals. */
import { checkNesting } from '../../../kernel/limits.ts';
import { parseJsonWithinDepth } from '../../../lib/depth.ts';
import { type Value, getKey, isMap, setKey, typeNameOf } from '../../../lib/go-template/value.ts';
import { strconvError } from '../../../lib/go/strconv.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { ChartError } from '../chart/chart.ts';
import type { Values } from './values.ts';

/** How to read the text after `=`: as JSON, literally to the end, or item by item with a function. */
export type ValueSyntax = 'json' | 'literal' | ((text: string) => Value);

const maxIndex = 65536;
const maxLevels = 30;

/** Gives a value of `--set` its type. A number with a leading zero or a dot stays a string. */
export function typedValue(text: string): Value {
  const lower = text.toLowerCase();
  if (lower === 'true' || lower === 'false') return lower === 'true';
  if (lower === 'null') return null;
  if (!/^(0|[1-9]\d*|[-+]\d+)$/.test(text)) return text;
  const integer = BigInt(text);
  return BigInt.asIntN(64, integer) === integer ? integer : text;
}

/** Applies the assignments in `text` to `values`. Throws a ChartError. */
export function parseSetInto(values: Values, text: string, syntax: ValueSyntax): void {
  const parser = new SetParser(text, syntax);
  while (!parser.isAtEnd) parser.assign(values, 0);
}

function conversionError(value: Value, type: string): ChartError {
  const actual = value === null ? 'nil' : typeNameOf(value);
  return new ChartError(
    `unable to parse key: interface conversion: interface {} is ${actual}, not ${type}`,
  );
}

class SetParser {
  private readonly text: string;
  private readonly syntax: ValueSyntax;
  private at = 0;

  constructor(text: string, syntax: ValueSyntax) {
    this.text = text;
    this.syntax = syntax;
  }

  get isAtEnd(): boolean {
    return this.at >= this.text.length;
  }

  /** Reads up to one of `stops`. Returns the text, and the stop or '' at the end. */
  private readUntil(stops: string): [string, string] {
    let read = '';
    while (!this.isAtEnd) {
      const char = this.text.charAt(this.at++);
      if (stops.includes(char)) return [read, char];
      read += char === '\\' && this.syntax !== 'literal' ? this.text.charAt(this.at++) : char;
    }
    return [read, ''];
  }

  assign(map: Values, level: number): void {
    if (level > maxLevels)
      throw new ChartError(
        `value name nested level is greater than maximum supported nested level of ${maxLevels}`,
      );
    const [key, stop] = this.readUntil(this.syntax === 'literal' ? '=[.' : '=[,.');
    if (stop === '' && key === '') return;
    if (stop === '') throw new ChartError(`key ${goQuote(key)} has no value`);
    if (stop === ',') throw new ChartError(`key ${goQuote(key)} has no value (cannot end with ,)`);
    const old = getKey(map, key);
    let value: Value;
    if (stop === '=') value = this.readValue();
    else if (stop === '[') value = this.assignItem(old, level);
    else {
      if (old !== undefined && !isMap(old)) throw conversionError(old, 'map[string]interface {}');
      const inner = old ?? {};
      this.assign(inner, level + 1);
      if (Object.keys(inner).length === 0) return;
      value = inner;
    }
    if (key !== '') setKey(map, key, value);
  }

  private readIndex(): number {
    const [digits, stop] = this.readUntil(']');
    if (stop === '') throw new ChartError('error parsing index: EOF');
    if (!/^[-+]?\d+$/.test(digits))
      throw new ChartError(`error parsing index: ${strconvError('Atoi', digits)}`);
    const index = Number(digits);
    if (index < 0) throw new ChartError(`negative ${index} index not allowed`);
    if (index > maxIndex)
      throw new ChartError(
        `index of ${index} is greater than maximum supported index of ${maxIndex}`,
      );
    return index;
  }

  private assignItem(old: Value, level: number): Value[] {
    const index = this.readIndex();
    if (old !== undefined && !Array.isArray(old)) throw conversionError(old, '[]interface {}');
    const list = old ?? [];
    const [rest, stop] = this.readUntil('[.=');
    if (rest !== '')
      throw new ChartError(
        `unexpected data at end of array index: [${[...rest].map((char) => `'${char}'`).join(' ')}]`,
      );
    if (stop === '') return list;
    let item: Value = list[index] ?? undefined;
    if (stop === '=') item = this.readValue();
    else if (stop === '[') item = this.assignItem(item, checkNesting(level + 1));
    else {
      const inner = isMap(item) ? item : {};
      this.assign(inner, level + 1);
      item = inner;
    }
    while (list.length < index) list.push(null);
    list[index] = item;
    return list;
  }

  private readValue(): Value {
    const { syntax } = this;
    if (syntax === 'literal') return this.readUntil('')[0];
    if (syntax === 'json') return this.readJson();
    if (this.isAtEnd) return '';
    if (this.text[this.at] !== '{') return syntax(this.readUntil(',')[0]);
    this.at += 1;
    const list: Value[] = [];
    for (;;) {
      const [item, stop] = this.readUntil(',}');
      if (stop === '') throw new ChartError("list must terminate with '}'");
      list.push(syntax(item));
      if (stop === '}') break;
    }
    if (this.text[this.at] === ',') this.at += 1;
    return list;
  }

  /** Reads JSON up to the next comma that is outside its strings and brackets. */
  private readJson(): Value {
    const start = this.at;
    let [depth, isInString] = [0, false];
    for (; !this.isAtEnd; this.at += 1) {
      const char = this.text.charAt(this.at);
      if (char === '"') isInString = !isInString;
      else if (isInString) this.at += char === '\\' ? 1 : 0;
      else if (char === ',' && depth === 0) break;
      else depth += Number('[{'.includes(char)) - Number(']}'.includes(char));
    }
    const json = this.text.slice(start, this.at++).trim();
    try {
      return json === '' ? null : (parseJsonWithinDepth(json) as Value);
    } catch {
      throw new ChartError('invalid JSON');
    }
  }
}
