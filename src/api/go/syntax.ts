/**
 * Formats Go values like `%#v`, which is how the API server prints a struct that it rejects. A
 * pointer is printed as its address.
 */
import { goQuantity } from '../kinds/go-quantity.ts';
import { fnv32a } from '../names.ts';
import type { Json } from '../../lib/json.ts';
import { fieldsOf } from './diff/types.ts';
import { goQuote, type GoText } from '../../lib/go/text.ts';
import { type NamedValue, typeName, type GoValue, valueOf } from './value.ts';
import { marshal } from './marshal.ts';

/**
 * Formats part of an object for a field error.
 * @param type a Go type in the notation of `structs.ts`.
 */
export const goValue = (type: string, part: unknown): GoText => ({
  goText: valueSyntax(valueOf(type, part as Json | undefined, fieldsOf)),
  toJson: (release) => marshal(type, part as Json | undefined, release),
});

/** Formats a value with the server's internal types: `core.PodTemplateSpec{ObjectMeta:v1.Obj…`. */
function valueSyntax(value: GoValue): string {
  const type = typeName(value.type, 'core');
  switch (value.is) {
    case 'plain':
      return typeof value.json === 'string' ? goQuote(value.json) : String(value.json);
    case 'quantity':
      return goQuantity(value.text).goText;
    case 'pointer':
      // Times have their own formatter, which prints a nil time as `<nil>`.
      if (value.to === undefined) return type === '*v1.Time' ? '<nil>' : `(${type})(nil)`;
      return `(${type})(${addressOf(value.to)})`;
    case 'struct':
      if (type === 'v1.Time') return 'time.Date(1, time.January, 1, 0, 0, 0, 0, time.UTC)';
      return `${type}{${named(value.fields, (name) => name)}}`;
    case 'list':
      if (value.items === undefined) return `${type}(nil)`;
      return `${type}{${value.items.map(valueSyntax).join(', ')}}`;
    case 'map':
      return value.entries === undefined
        ? `${type}(nil)`
        : `${type}{${named(value.entries, goQuote)}}`;
  }
}

const named = (values: readonly NamedValue[], shown: (name: string) => string): string =>
  values.map(({ name, value }) => `${shown(name)}:${valueSyntax(value)}`).join(', ');

/** Returns a fake Go heap address. Equal values get the same address. */
const addressOf = (value: GoValue): string =>
  `0xc0${(fnv32a(JSON.stringify(value)) & ~7 & 0x7fffffff).toString(16).padStart(8, '0')}`;
