/** Adds to a drawing what its form left out: the outlines of goals, and the learner's other objects. */
import { column, foldable, itemsIn, row, text } from '../../lib/picture/items.ts';
import { moreText } from '../../lib/picture/list.ts';
import type { Arrangement, Group } from '../../lib/picture/picture.ts';
import { say } from '../../lib/picture/words/all-forms.ts';
import type { FormContext } from './form.ts';
import { outlineCard } from './cards.ts';
import { heading, idOf, podState, shorten } from './object-items.ts';
import type { OtherObject, OthersBeside } from './other-objects.ts';

const maxObjects = 5;
/** A list that is cut anyway, such as an add-on's objects, must not outweigh the subject. */
const maxOfMany = 2;

export function withStrip(
  { root, links }: Arrangement,
  othersBeside: OthersBeside,
  context: FormContext,
): Arrangement {
  const items = itemsIn(root);
  // Lanes show the subject by its history, or by its Pods.
  const keys = items.flatMap((item) =>
    item.type === 'lanes'
      ? [
          ...item.runs.flatMap(({ lanes }) => lanes.flatMap(({ key }) => key ?? [])),
          ...context.objects.map(({ metadata }) => metadata.uid),
        ]
      : (item.key ?? []),
  );
  const all = othersBeside(new Set(keys));
  const outlines = context.outlines.filter(
    (outline) => !items.some(({ id }) => id === idOf(outline)),
  );

  function stripOf(others: readonly OtherObject[], most: number): Group | false {
    const count = others.length > most ? Math.min(most, maxOfMany) : others.length;
    return (
      others.length + outlines.length > 0 &&
      row(
        [
          ...outlines.map((outline) => outlineCard(outline, { columns: 2, wraps: 'whole' })),
          others.length > 0 && text('caption', say('alsoCreated')),
          ...others.slice(0, count).map((other) => smallBox(other, context)),
          moreText(others.length - count),
        ],
        { id: 'strip', gap: [8, 5], keepsSize: true, wraps: 'whole' },
      )
    );
  }

  const staying = all.filter(({ mayGiveWay }) => !mayGiveWay);
  const [whole, brief] = [stripOf(all, maxObjects), stripOf(staying, 1)];
  if (!whole) return { root, links };
  // The ids of shapes derive from that of their root, and must not change with the strip.
  const drawing = { ...root, id: root.id ?? 'root', keepsSize: true };
  const strip = foldable('low', whole, brief);
  return {
    root: column([drawing, strip], { id: 'with-strip', gap: 'wide', wraps: 'whole' }),
    links,
  };
}

function smallBox({ object, failingPod }: OtherObject, context: FormContext): Group {
  const { uid, name, namespace } = object.metadata;
  const cluster = context.observer.clusterOf(uid);
  return row(
    [
      heading(object),
      !!namespace && namespace !== 'default' && text('value', `-n ${shorten(namespace)}`),
      cluster !== undefined && text('caption', cluster),
      failingPod && podState(failingPod, context).word,
    ],
    {
      id: `strip/${uid}`,
      key: uid,
      names: [name],
      frame: object.kind === 'Pod' ? 'pod' : 'card',
      padding: 'slim',
      keepsSize: true,
      tone: failingPod && 'failed',
    },
  );
}
