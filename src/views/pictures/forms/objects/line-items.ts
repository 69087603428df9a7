/** Draws fields as a table of labels and values. */
import { column, grid, row, space, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Part, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/all-forms.ts';
import { shorten, shortImage } from '../../object-items.ts';
import { type Line, shortActor } from './cards.ts';
import type { FieldValue } from './field-values.ts';

/** @param length the most characters to draw. */
export function valueText({ type, keys, value }: FieldValue, length: number, part?: Part): Text {
  const named = { field: { path: keys.join('.') }, ...part };
  if (type === 'secret') return text('value', '••••', named);
  const whole = value.slice(0, 500).trim().replaceAll(/\s+/g, ' ') || '""';
  const short = shorten(type === 'image' ? shortImage(whole) : whole, length);
  const style = type === 'text' ? (/^\d{1,5}$/.test(whole) ? 'focus' : 'value') : 'pair';
  return text(style, short, { names: [whole], ...named });
}

/** `3 → 5 → 3`, with all but the current value struck out. */
export function valueHistory(
  line: Line,
  length: number,
  badgeOf: (moment: string) => string | undefined,
  hasActors = false,
): Item[] {
  const { edits } = line;
  const [first] = edits;
  if (first === undefined) return [valueText(line, length)];
  const old =
    first.before === undefined
      ? []
      : [valueText({ ...line, value: first.before }, length, { removedIn: first.moment })];
  return [
    ...old,
    ...edits.flatMap(({ moment, before, after, actor }, index) => {
      const added = { tone: 'accent', addedIn: moment } as const;
      const part = { ...added, badge: badgeOf(moment), removedIn: edits[index + 1]?.moment };
      if (after === undefined) return text('caption', say('deleted'), part);
      const value = valueText({ ...line, value: after }, length, part);
      const author = text('caption', shorten(shortActor(actor), 20), { addedIn: moment });
      return [
        text('value', before === undefined ? '+' : '→', added),
        hasActors ? column([value, author], { gap: 0 }) : value,
      ];
    }),
  ];
}

/** A variable's name or a mount's path does not say what it is. */
const prefixes: ReadonlyMap<unknown, string> = new Map([
  ['env', 'env '],
  ['volumeMounts', 'mount '],
]);

/** The pairs of one map share their label. */
export function fieldTable<Field extends FieldValue>(
  fields: readonly Field[],
  length: number,
  valuesOf: (field: Field) => readonly (Item | false)[],
): Group | false {
  const cells = fields.flatMap((field, index) => [
    field.type === 'label' && fields[index - 1]?.label === field.label
      ? space()
      : text('caption', (prefixes.get(field.keys.at(-2)) ?? '') + shorten(field.label, length), {
          names:
            field.type === 'label'
              ? [field.label, field.label === 'labels' ? 'label' : 'selector']
              : [field.label],
          field: { path: field.keys.join('.') },
        }),
    row(valuesOf(field), { align: 'start', gap: 4 }),
  ]);
  return fields.length > 0 && grid(2, cells, { align: 'start', keepsSize: true });
}
