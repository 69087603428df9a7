/**
 * Dumps Go values with all their types, as Kubernetes does to hash them. Follows
 * github.com/davecgh/go-spew spew/format.go (`%#v`, sorted keys).
 */
import { quantityFieldsOf } from './quantity.ts';
import { type NamedValue, type GoValue, typeName } from './value.ts';

/** Dumps a value as `(v1.PodTemplateSpec){ObjectMeta:(v1.ObjectMeta){Name:(string) …`. */
export const dump = (value: GoValue): string => `(${typeName(value.type, 'v1')})${bare(value)}`;

/** Dumps a value without its own type, as for list elements and pointer targets. */
function bare(value: GoValue): string {
  switch (value.is) {
    case 'plain':
      return String(value.json);
    case 'pointer':
      return value.to === undefined ? '<nil>' : bare(value.to);
    case 'struct':
      return struct(value.fields);
    case 'quantity':
      return quantity(value.text);
    case 'list':
      return value.items === undefined ? '<nil>' : `[${value.items.map(bare).join(' ')}]`;
    case 'map':
      if (value.entries === undefined) return '<nil>';
      return `map[${value.entries.map((entry) => `${entry.name}:${bare(entry.value)}`).join(' ')}]`;
  }
}

const struct = (fields: readonly NamedValue[]): string =>
  `{${fields.map((field) => `${field.name}:${dump(field.value)}`).join(' ')}}`;

function quantity(text: string): string {
  const { value, scale, text: kept, format } = quantityFieldsOf(text);
  return (
    `{i:(resource.int64Amount){value:(int64)${value} scale:(resource.Scale)${scale}} ` +
    `d:(resource.infDecAmount){Dec:(*inf.Dec)<nil>} s:(string)${kept} ` +
    `Format:(resource.Format)${format}}`
  );
}
