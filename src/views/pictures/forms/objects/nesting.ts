/** Draws an object's fields as boxes inside boxes, as its YAML indents them, and the Pods that its template made. */
import type { Pod } from '../../../../api/types.gen.ts';
import { box, column, row, text } from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { podCard } from '../../cards.ts';
import { partOf, shorten } from '../../object-items.ts';
import type { Card } from './cards.ts';
import { type FieldValue, readFields } from './field-values.ts';
import { valueText } from './line-items.ts';

const template = 'spec.template';
const start = { align: 'start' } as const;
const meanings: ReadonlyMap<string, Phrase> = new Map([
  ['kind', say('typeOfObject')],
  ['metadata', say('identity')],
  ['spec', say('wanted')],
  [template, say('eachPod')],
]);

export function arrangeNesting({ object, pods }: Card, context: FormContext): Group {
  const fields = readFields(object, ['.kind', ...context.fields]);
  const hasTemplate = fields.some(({ id }) => id.startsWith(template));
  const made = hasTemplate ? pods.filter(({ deletedAt }) => deletedAt === undefined) : [];
  const shown = made.map((pod) => pod.object as Pod);
  const draw = (pod: Pod): Group =>
    podCard(
      pod,
      context,
      readFields(pod, ['image']).map((image) => ({ ...valueText(image), priority: 'high' })),
    );
  const copies = list(shown, draw, {
    places: 4,
    columns: 1,
    wraps: undefined,
    verticalAlign: 'end',
    padding: [0, 16],
  });
  const links = copies.items.flatMap(({ id: to }): Link | [] =>
    to === undefined ? [] : { from: template, to, style: 'dashed', tone: 'ready', axis: 'x' },
  );
  const manifest = column(itemsAt(fields, 0), partOf(object, context));
  return row([manifest, shown.length > 0 && copies], { gap: 'links', links });
}

/** @param fields have the same keys above `depth`. */
function itemsAt(fields: readonly FieldValue[], depth: number): Group[] {
  const firsts = fields.filter(
    (field) => fields.find(({ keys }) => keys[depth] === field.keys[depth]) === field,
  );
  return firsts.map((first) => {
    const key = first.keys[depth] ?? '';
    const path = first.keys.slice(0, depth + 1).join('.');
    const part = {
      id: path === template ? path : undefined,
      names: [String(key)],
      field: { path },
      ...start,
    };
    const name = typeof key === 'number' ? '-' : `${shorten(key, 22)}:`;
    const tone = path === template ? 'ready' : undefined;
    const meaning = meanings.get(path);
    const caption = meaning !== undefined && text('caption', meaning, { tone, priority: 'high' });
    if (first.keys.length === depth + 1) {
      const value = valueText(first);
      const indent =
        typeof first.keys[depth - 1] === 'string' && text('name', '··', { tone: 'accent' });
      return depth === 0
        ? row([text('name', name), value, caption], { ...part, frame: 'card' })
        : row([indent, text('value', name), value], part);
    }
    const below = fields.filter(({ keys }) => keys[depth] === key && keys.length > depth + 1);
    const inner = itemsAt(below, depth + 1);
    if (typeof key === 'number')
      return row([text('name', name), column(inner)], {
        ...part,
        frame: 'card',
        verticalAlign: 'start',
      });
    return box(tone ? 'pod' : 'card', [row([text('name', name), caption], start), ...inner], {
      ...part,
      gap: 2,
      tone,
    });
  });
}
