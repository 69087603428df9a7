/** Draws an object's fields as boxes inside boxes, as its YAML indents them, and the Pods that its template made. */
import type { Pod } from '../../../../api/types.gen.ts';
import { box, column, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { podCard } from '../../cards.ts';
import { partOf, shorten } from '../../object-items.ts';
import { moreText } from './card-items.ts';
import type { Card } from './cards.ts';
import { type FieldValue, readFields } from './field-values.ts';
import { valueText } from './line-items.ts';

const characters = 22;
const maxPods = 3;
const template = 'spec.template';
const start = { align: 'start' } as const;
const meanings: ReadonlyMap<string, Phrase> = new Map([
  ['kind', say('typeOfObject')],
  ['metadata', say('identity')],
  ['spec', say('wanted')],
  [template, say('eachPod')],
]);

export function arrangeNesting({ object, pods }: Card, context: FormContext): Arrangement[] {
  const fields = readFields(object, ['.kind', ...context.fields]);
  const hasTemplate = fields.some(({ id }) => id.startsWith(template));
  const made = hasTemplate ? pods.filter(({ deletedAt }) => deletedAt === undefined) : [];
  const shown = made.slice(0, maxPods).map((pod) => pod.object as Pod);
  const links = shown.map((pod): Link => ({
    from: template,
    to: partOf(pod, context).id,
    style: 'dashed',
    tone: 'ready',
    axis: 'x',
  }));
  return [12, 5].map((padding) => {
    const boxes = shown.map((pod) =>
      podCard(
        pod,
        context,
        readFields(pod, ['image']).map((image) => valueText(image, characters)),
        { padding: [padding + 5, 9] },
      ),
    );
    const manifest = column(itemsAt(fields, 0, padding), { ...partOf(object, context), gap: 8 });
    const copies = column([...boxes, moreText(made.length - maxPods)], {
      verticalAlign: 'end',
      padding: [0, 16],
    });
    return { root: row([manifest, shown.length > 0 && copies], { gap: 4 * padding }), links };
  });
}

/** @param fields have the same keys above `depth`. */
function itemsAt(fields: readonly FieldValue[], depth: number, padding: number): Group[] {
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
    const framed = { ...part, padding: [padding, 7] } as const;
    const name = typeof key === 'number' ? '-' : `${shorten(key, characters)}:`;
    const tone = path === template ? 'ready' : undefined;
    const meaning = meanings.get(path);
    const caption = meaning !== undefined && text('caption', meaning, { tone });
    if (first.keys.length === depth + 1) {
      const value = valueText(first, characters);
      const indent =
        typeof first.keys[depth - 1] === 'string' && text('name', '··', { tone: 'accent' });
      return depth === 0
        ? row([text('name', name), value, caption], { ...framed, frame: 'card' })
        : row([indent, text('value', name), value], part);
    }
    const below = fields.filter(({ keys }) => keys[depth] === key && keys.length > depth + 1);
    const inner = itemsAt(below, depth + 1, padding);
    if (typeof key === 'number')
      return row([text('name', name), column(inner)], {
        ...framed,
        frame: 'card',
        verticalAlign: 'start',
      });
    return box(tone ? 'pod' : 'card', [row([text('name', name), caption], start), ...inner], {
      ...framed,
      gap: 2,
      tone,
    });
  });
}
