/** Draws an object's fields as boxes inside boxes, as its YAML indents them. */
import { box, column, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { partOf, shorten } from '../../object-items.ts';
import type { Card } from './cards.ts';
import { type FieldValue, readFields } from './field-values.ts';
import { valueText } from './line-items.ts';

const characters = 22;
const start = { align: 'start', verticalAlign: 'start' } as const;

export function arrangeNesting({ object }: Card, context: FormContext): Arrangement[] {
  const items = itemsAt(readFields(object, ['.kind', 'metadata.name', ...context.fields]), 0);
  const part = { ...partOf(object, context), ...start, gap: 6 };
  const beside = [column(items.slice(0, 2), start), column(items.slice(2), start)];
  return [column(items, part), row(beside, part)].map((root) => ({ root, links: [] }));
}

/** @param fields have the same keys above `depth`. */
function itemsAt(fields: readonly FieldValue[], depth: number): Group[] {
  const firsts = fields.filter(
    (field) => fields.find(({ keys }) => keys[depth] === field.keys[depth]) === field,
  );
  return firsts.map((first) => {
    const key = first.keys[depth] ?? '';
    const part = {
      names: [String(key)],
      field: { path: first.keys.slice(0, depth + 1).join('.') },
    };
    const isItem = typeof key === 'number';
    const name = isItem ? '-' : `${shorten(key, characters)}:`;
    if (first.keys.length === depth + 1)
      return row([text('value', name, part), valueText(first, characters)], { align: 'start' });
    const inner = itemsAt(
      fields.filter(({ keys }) => keys[depth] === key && keys.length > depth + 1),
      depth + 1,
    );
    if (isItem)
      return row([text('name', name), column(inner, start)], { ...part, ...start, frame: 'card' });
    const isPod = key === 'template';
    const title = row(
      [text('name', name), isPod && text('caption', say('eachPod'), { tone: 'ready' })],
      start,
    );
    return box(isPod ? 'pod' : 'card', [title, ...inner], {
      ...part,
      ...start,
      gap: 2,
      tone: isPod ? 'ready' : undefined,
    });
  });
}
