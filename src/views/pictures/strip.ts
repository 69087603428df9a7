/** Adds to a drawing what its form left out: the outlines of goals, and the learner's other objects. */
import { column, grid, itemsIn, row, text } from '../../lib/picture/items.ts';
import type { Arrangement, Group } from '../../lib/picture/picture.ts';
import { say } from '../../lib/picture/words/all-forms.ts';
import type { FormContext } from './form.ts';
import { heading, idOf, outlineBox, podState, shorten } from './object-items.ts';
import type { OtherObject, OthersBeside } from './other-objects.ts';

interface StripPlace {
  readonly isBeside: boolean;
  readonly isStacked: boolean;
  /** Further objects are only counted. */
  readonly maxObjects: number;
}

/** The layout takes the first that is readable. */
const places: readonly StripPlace[] = [
  { isBeside: false, isStacked: false, maxObjects: 5 },
  { isBeside: true, isStacked: true, maxObjects: 5 },
  { isBeside: false, isStacked: true, maxObjects: 3 },
  { isBeside: false, isStacked: false, maxObjects: 1 },
  { isBeside: false, isStacked: true, maxObjects: 1 },
];

/** A list that is cut anyway, such as an add-on's objects, must not outweigh the subject. */
const maxOfMany = 2;

export function withStrip(
  arrangements: readonly Arrangement[],
  othersBeside: OthersBeside,
  context: FormContext,
): Arrangement[] {
  return arrangements.flatMap(({ root, links }) => {
    const items = itemsIn(root);
    const all = othersBeside(new Set(items.flatMap(({ key }) => key ?? [])));
    const outlines = context.outlines.filter(
      (outline) => !items.some(({ id }) => id === idOf(outline)),
    );
    if (all.length + outlines.length === 0) return { root, links };
    // The ids of shapes derive from that of their root, and must not change with the strip.
    const drawing = { ...root, id: root.id ?? 'root', keepsSize: true };
    const staying = all.filter(({ mayGiveWay }) => !mayGiveWay);
    const choices = (staying.length < all.length ? [all, staying] : [all]).flatMap((others) =>
      places.map((place) => ({ ...place, others })),
    );
    return choices.map(({ others, isBeside, isStacked, maxObjects }) => {
      if (others.length + outlines.length === 0) return { root, links };
      const count = others.length > maxObjects ? Math.min(maxObjects, maxOfMany) : others.length;
      const strip = (isStacked ? column : row)(
        [
          ...outlines.map((outline) => outlineBox(outline, { columns: 2 })),
          others.length > 0 && text('caption', say('alsoCreated')),
          ...others.slice(0, count).map((other) => smallBox(other, context)),
          others.length > count && text('caption', say('more', others.length - count)),
        ],
        { id: 'strip', gap: [8, 5], keepsSize: true },
      );
      return {
        root: grid(isBeside ? 2 : 1, [drawing, strip], { id: 'with-strip', gap: [24, 12] }),
        links,
      };
    });
  });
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
      padding: [12, 4],
      keepsSize: true,
      tone: failingPod && 'failed',
    },
  );
}
