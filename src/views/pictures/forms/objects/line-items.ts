/** Draws fields as a table of labels and values. */
import {
  column,
  foldable,
  grid,
  type Items,
  row,
  shrinking,
  space,
  text,
} from '../../../../lib/picture/items.ts';
import { moreText, sampleOf } from '../../../../lib/picture/list.ts';
import type { Group, Item, Part, Text, TextStyle } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/all-forms.ts';
import { shorten, shortImage } from '../../object-items.ts';
import { type Line, shortActor } from './cards.ts';
import type { FieldValue } from './field-values.ts';

/** Returns a text that gets shorter with the room. */
export function fittedText(style: TextStyle, whole: string, part?: Part, prefix = ''): Text {
  const versions = [32, 22, 16].map((length) => prefix + shorten(whole, length));
  const [full = '', ...shorter] = [...versions, shorten(whole, 16)];
  return shrinking([full, ...shorter], (each) => text(style, each, part));
}

export function valueText({ type, keys, value }: FieldValue, part?: Part): Text {
  const named = { field: { path: keys.join('.') }, ...part };
  if (type === 'secret') return text('value', '••••', named);
  const whole = value.slice(0, 500).trim().replaceAll(/\s+/g, ' ') || '""';
  const style = type === 'text' ? (/^\d{1,5}$/.test(whole) ? 'focus' : 'value') : 'pair';
  return fittedText(style, type === 'image' ? shortImage(whole) : whole, {
    names: [whole],
    ...named,
  });
}

/** `3 → 5 → 3`, with all but the current value struck out. */
export function valueHistory(line: Line, hasActors: boolean): Item[] {
  const { edits } = line;
  const [first] = edits;
  if (first === undefined) return [valueText(line)];
  const old =
    first.before === undefined
      ? []
      : [valueText({ ...line, value: first.before }, { removedIn: first.moment })];
  return [
    ...old,
    ...edits.map(({ moment, before, after, actor }, index) => {
      const added = { tone: 'accent', addedIn: moment } as const;
      const part = { ...added, badge: moment, removedIn: edits[index + 1]?.moment };
      if (after === undefined) return text('caption', say('deleted'), part);
      const value = valueText({ ...line, value: after }, part);
      const author = text('caption', shorten(shortActor(actor), 20), {
        addedIn: moment,
        priority: 'high',
      });
      return row(
        [
          text('value', before === undefined ? '+' : '→', added),
          hasActors ? column([value, author], { gap: 0 }) : value,
        ],
        { align: 'start' },
      );
    }),
  ];
}

/** A variable's name or a mount's path does not say what it is. */
const prefixes: ReadonlyMap<unknown, string> = new Map([
  ['env', 'env '],
  ['volumeMounts', 'mount '],
]);

function labelOf({ type, label, keys }: FieldValue): Text {
  const names = type === 'label' ? [label, label === 'labels' ? 'label' : 'selector'] : [label];
  const part = { names, field: { path: keys.join('.') } };
  // The end of a long key says more than its domain.
  const key = label.length > 32 ? label.replace(/^[a-z.\d-]+\.[a-z]+\//, '…/') : label;
  return fittedText('caption', key, part, prefixes.get(keys.at(-2)));
}

/**
 * The pairs of one map share their label.
 * @param fewest the rows that stay when room is shortest. With 0, only those that matter do.
 */
export function fieldTable<Field extends FieldValue>(
  fields: readonly Field[],
  valuesOf: (field: Field) => Items,
  matters: (field: Field) => boolean,
  fewest: number,
): Group | false {
  function tableOf(count: number): Group | false {
    const shown =
      count === 0
        ? fields.filter(matters).slice(0, 2)
        : sampleOf(fields, count + 1, (field) => (matters(field) ? 0 : 1));
    const cells = shown.flatMap((field, index) => [
      field.type === 'label' && shown[index - 1]?.label === field.label ? space() : labelOf(field),
      row(valuesOf(field), { align: 'start', wraps: 'whole' }),
    ]);
    const table = grid(2, cells, { align: 'start', keepsSize: true });
    return shown.length > 0 && column([table, moreText(fields.length - shown.length)]);
  }
  const [full, medium, least] = [7, 4, fewest].map(tableOf);
  return !!full && !!medium && foldable('medium', full, foldable('high', medium, least));
}
