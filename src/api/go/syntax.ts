/**
 * Go values as Go's `%#v` writes them, which is how the API server shows a struct that it refuses. What a
 * pointer leads to is not shown, but where it lies.
 */
import { goQuantity } from '../kinds/go-quantity.ts';
import { fnv32a } from '../names.ts';
import type { Json } from '../../lib/json.ts';
import { fieldsOf } from './diff/types.ts';
import { goQuote, type GoText, goText } from '../../lib/go/text.ts';
import { type Named, typeName, type Value, valueOf } from './value.ts';

/** A part of an object for a field error. @param type as `structs.ts` writes it. */
export const goValue = (type: string, part: unknown): GoText =>
  goText(valueSyntax(valueOf(type, part as Json | undefined, fieldsOf)));

/** `core.PodTemplateSpec{ObjectMeta:v1.ObjectMeta{Name:"", …`, as the API server has it inside. */
export function valueSyntax(value: Value): string {
  const type = typeName(value.type, 'core');
  switch (value.is) {
    case 'plain':
      return typeof value.json === 'string' ? goQuote(value.json) : String(value.json);
    case 'quantity':
      return goQuantity(value.text).goText;
    case 'pointer':
      // Times write themselves, and one that is not there says so.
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

const named = (values: readonly Named[], shown: (name: string) => string): string =>
  values.map(({ name, value }) => `${shown(name)}:${valueSyntax(value)}`).join(', ');

/** Somewhere in the memory of a Go program: the same for the same value. */
const addressOf = (value: Value): string =>
  `0xc0${(fnv32a(JSON.stringify(value)) & ~7 & 0x7fffffff).toString(16).padStart(8, '0')}`;
