/**
 * The syntax of `--set` and its relatives: `a.b=1,list[0].c={x,y}`. The rules are those of
 * helm/helm pkg/strvals/parser.go.
 */
import { checkNesting } from '../../../kernel/limits.ts';
import { parseJsonWithinDepth } from '../../../lib/depth.ts';
import { type Value, getKey, isMap, setKey, typeNameOf } from '../../../lib/go-template/value.ts';
import { strconvError } from '../../../lib/go/strconv.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { ChartError } from '../chart/chart.ts';
import type { Values } from './values.ts';

/** How to read the text after `=`: as JSON, literally to the end, or item by item with a function. */
export type ValueSyntax = 'json' | 'literal' | ((text: string) => Value);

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
  const input = new Input(text, syntax === 'literal');
  while (input.rest !== '') {
    const slot = followPath(input, values);
    if (input.skip('=')) slot.store(readValue(input, syntax));
    input.skip(',');
  }
}

const maxIndex = 65_536;
const maxDepth = 30;

const escapedTokens = {
  key: /^(?:[^\\=[.,]+|\\.?)*/s,
  index: /^(?:[^\\\]]+|\\.?)*/s,
  afterIndex: /^(?:[^\\=[.]+|\\.?)*/s,
  value: /^(?:[^\\,]+|\\.?)*/s,
  item: /^(?:[^\\,}]+|\\.?)*/s,
};

type Token = keyof typeof escapedTokens;

/** The tokens of `--set-literal`, where backslashes and commas are ordinary. */
const literalTokens: Partial<Record<Token, RegExp>> = {
  key: /^[^=[.]*/,
  index: /^[^\]]*/,
  afterIndex: /^[^=[.]*/,
  value: /^.*/s,
};

class Input {
  rest: string;
  private readonly isLiteral: boolean;

  constructor(text: string, isLiteral: boolean) {
    this.rest = text;
    this.isLiteral = isLiteral;
  }

  take(length: number): string {
    const taken = this.rest.slice(0, length);
    this.rest = this.rest.slice(length);
    return taken;
  }

  /** Takes a character if it is next, and returns whether it was. */
  skip(char: string): boolean {
    return this.rest.startsWith(char) && this.take(1) === char;
  }

  read(token: Token): string {
    const pattern = (this.isLiteral ? literalTokens : escapedTokens)[token];
    const text = this.take(pattern?.exec(this.rest)?.[0].length ?? 0);
    return this.isLiteral ? text : text.replace(/\\(.?)/gs, '$1');
  }
}

/** A map's key or a list's item, which need not exist yet. */
interface ValueSlot {
  readonly isItem: boolean;
  readonly value: Value;
  store(value: Value): void;
}

/** @param owner the map's own slot. A new map is stored there when it gets its first key. */
const slotInMap = (map: Values, key: string, owner?: ValueSlot): ValueSlot => ({
  isItem: false,
  value: getKey(map, key),
  store(value) {
    if (key === '') return;
    setKey(map, key, value);
    owner?.store(map);
  },
});

const slotInList = (list: Value[], index: number): ValueSlot => ({
  isItem: true,
  value: list[index] ?? undefined,
  store(value) {
    while (list.length < index) list.push(null);
    list[index] = value;
  },
});

function mapAt({ isItem, value, store }: ValueSlot): Values {
  if (isMap(value)) return value;
  const map = {};
  if (isItem) store(map);
  else if (value !== undefined) throw conversionError(value, map);
  return map;
}

function listAt({ value = [], store }: ValueSlot): Value[] {
  if (!Array.isArray(value)) throw conversionError(value, []);
  store(value);
  return value;
}

function conversionError(found: Value, wanted: Value): ChartError {
  const types = `${found === null ? 'nil' : typeNameOf(found)}, not ${typeNameOf(wanted)}`;
  return new ChartError(`unable to parse key: interface conversion: interface {} is ${types}`);
}

/** Reads a path, up to `=` or the end of the text, and returns the slot that it names. */
function followPath(input: Input, values: Values): ValueSlot {
  let slot = slotInMap(values, readKey(input));
  let depth = 0;
  for (;;) {
    if (input.skip('.')) {
      const map = mapAt(slot);
      if (++depth > maxDepth)
        throw new ChartError(
          `value name nested level is greater than maximum supported nested level of ${maxDepth}`,
        );
      slot = slotInMap(map, readKey(input), slot);
    } else if (input.skip('[')) {
      if (slot.isItem) checkNesting(++depth);
      const index = readIndex(input);
      slot = slotInList(listAt(slot), index);
      const extra = Array.from(input.read('afterIndex'), (char) => `'${char}'`).join(' ');
      if (extra !== '') throw new ChartError(`unexpected data at end of array index: [${extra}]`);
    } else return slot;
  }
}

function readKey(input: Input): string {
  const key = input.read('key');
  if (input.skip(',')) throw new ChartError(`key ${goQuote(key)} has no value (cannot end with ,)`);
  if (input.rest === '' && key !== '') throw new ChartError(`key ${goQuote(key)} has no value`);
  return key;
}

function readIndex(input: Input): number {
  const text = input.read('index');
  if (!input.skip(']')) throw new ChartError('error parsing index: EOF');
  if (!/^[-+]?\d+$/.test(text))
    throw new ChartError(`error parsing index: ${strconvError('Atoi', text)}`);
  const index = Number(text);
  if (index < 0) throw new ChartError(`negative ${index} index not allowed`);
  if (index <= maxIndex) return index;
  throw new ChartError(`index of ${index} is greater than maximum supported index of ${maxIndex}`);
}

function readValue(input: Input, syntax: ValueSyntax): Value {
  if (syntax === 'json') return parseJson(input.take(jsonLength(input.rest)));
  if (syntax === 'literal' || input.rest === '') return input.read('value');
  if (!input.skip('{')) return syntax(input.read('value'));
  const items: Value[] = [];
  do {
    const item = input.read('item');
    if (input.rest === '') throw new ChartError("list must terminate with '}'");
    items.push(syntax(item));
  } while (input.take(1) === ',');
  return items;
}

/** Returns the length of a text up to its first comma outside JSON's strings and brackets. */
function jsonLength(text: string): number {
  let open = 0;
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]+|\\.)*"?|[[\]{},]/gs)) {
    if (token === ',' && open === 0) return index;
    open += Number('[{'.includes(token)) - Number(']}'.includes(token));
  }
  return text.length;
}

function parseJson(text: string): Value {
  try {
    return parseJsonWithinDepth(text.trim() || 'null') as Value;
  } catch {
    throw new ChartError('invalid JSON');
  }
}
