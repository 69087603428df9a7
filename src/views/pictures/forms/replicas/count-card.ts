/** Draws a workload with its wanted and found numbers. */
import { sizeOf } from '../../../../k8s/controllers/deployment/rollout.ts';
import { box, column, foldable, grid, row, space, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import { objectCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { deletionOf, lastChangeOf } from '../../object-histories.ts';
import { heading, labelPair, partOf } from '../../object-items.ts';
import { conditionPair, conditionsOf, isGeneratedKey } from '../labels/selectors.ts';
import { templateChangeOf } from './facts.ts';
import { creationMoment, deletionMoment } from './moments.ts';
import { arrow, templateImage } from './shared-items.ts';
import { isByCollector, type Tally } from './tally.ts';

/** A number, and the word below it. */
type Figure = readonly [number: Text, caption?: Text | undefined];

function wantedFigures({ holder, wanted }: Tally): Figure[] {
  const before = lastChangeOf(holder, sizeOf)?.before;
  const now = text('number', String(wanted), {
    field: { path: 'spec.replicas' },
    names: ['replicas', 'replica'],
  });
  if (!before) return [[now]];
  return [
    [text('number', String(sizeOf(before)), { tone: 'quiet' })],
    [{ ...now, tone: 'accent', addedIn: 'scaled', badge: 'scaled' }],
  ];
}

/** Returns the count before the changes, at its worst, and now. */
function foundFigures({ holder, found, foundBefore, imbalance, changes }: Tally): Figure[] {
  if (!imbalance) return [[text('number', String(found))]];
  const { id, size } = imbalance;
  const hasMoved = holder.first !== undefined && foundBefore !== imbalance.found;
  // The controller may start to correct while a command still deletes, so the difference is never whole.
  const corrected = changes.filter(
    ({ cause }) => cause === (id === 'gap' ? 'created' : 'removed'),
  ).length;
  const caption =
    corrected > size && found !== imbalance.found
      ? say(id === 'gap' ? 'lowest' : 'highest')
      : say(id === 'gap' ? 'missing' : 'tooMany', size);
  const figures: Figure[] = [
    [
      text('number', String(imbalance.found), {
        tone: 'accent',
        badge: id,
        addedIn: hasMoved ? id : undefined,
      }),
      text('caption', caption, {
        tone: 'accent',
        addedIn: id,
      }),
    ],
  ];
  const addedIn = changes.at(-1)?.cause;
  if (hasMoved) figures.unshift([text('number', String(foundBefore), { tone: 'quiet' })]);
  if (found !== imbalance.found)
    figures.push([
      text('number', String(found), { addedIn }),
      text('caption', say('now'), { addedIn }),
    ]);
  return figures;
}

/** A badge goes at the edge, since among the figures it would look like one of them. */
function counter(
  word: 'wanted' | 'found',
  figures: readonly Figure[],
  hasCaptions: boolean,
): Group {
  const [badge] = figures.flatMap(([number]) => number.badge ?? []);
  const title = text('caption', say(word), { tone: 'plain' });
  const withArrows = (draw: (number: Text, caption?: Text) => Item): Item[] =>
    figures.flatMap(([number, caption], index) => [
      ...(index > 0 ? [draw(arrow(number.addedIn))] : []),
      draw({ ...number, badge: undefined }, caption),
    ]);
  const large = withArrows((item, caption) =>
    column([row([item], { minHeight: 35 }), hasCaptions && (caption ?? space({ height: 19 }))], {
      gap: 0,
    }),
  );
  const small = withArrows((item) =>
    item.style === 'number' ? { ...item, style: 'focus' } : item,
  );
  return foldable(
    'low',
    box('area', [title, row(large, { gap: 4 })], {
      gap: 0,
      minHeight: 77,
      padding: [12, 2],
      badge,
    }),
    row([badge !== undefined && text('caption', '', { badge }), title, ...small], { gap: 4 }),
  );
}

/** @param hasOwnerLink whether a link from its Deployment carries the number of its creation or deletion. */
export function countCard(tally: Tally, context: FormContext, hasOwnerLink: boolean): Group {
  const { holder } = tally;
  const { object } = holder;
  const { fields } = context;
  if (tally.isDeleted) {
    const removedIn = deletionMoment(holder);
    return objectCard(
      object,
      context,
      [text('caption', common('deleted'), { addedIn: removedIn })],
      {
        removedIn,
        badge: hasOwnerLink && isByCollector(deletionOf(holder)) ? undefined : removedIn,
      },
    );
  }
  const conditions = (conditionsOf(object) ?? [])
    .filter(({ key }) => !isGeneratedKey(key))
    .map((each) => conditionPair(each));
  const labels = Object.entries(object.spec.template?.metadata?.labels ?? {})
    .filter(([key]) => fields.has('labels') && !isGeneratedKey(key))
    .map(([key, value]) =>
      labelPair(key, value, { field: { path: `spec.template.metadata.labels.${key}` } }),
    );
  const template = [...(fields.has('image') ? templateImage(holder, 0) : []), ...labels];
  const selector =
    fields.has('selector') &&
    row([text('caption', say('selector'), { names: ['selector'] }), column(conditions)]);
  const templateRow =
    template.length > 0 &&
    row([
      text('caption', say('template'), {
        names: ['pod-template'],
        badge: !fields.has('image') && templateChangeOf(holder) ? 'template' : undefined,
      }),
      grid(3, template, { wraps: 'rows' }),
    ]);
  const about = [heading(object), selector, templateRow];
  const hasCaptions = tally.imbalance !== undefined;
  const counters = [
    counter('wanted', wantedFigures(tally), hasCaptions),
    counter('found', foundFigures(tally), hasCaptions),
  ];
  const addedIn = holder.first ? undefined : creationMoment(holder);
  return row([column(about), row(counters, { gap: 'wide', wraps: 'whole' })], {
    ...partOf(object, context),
    frame: 'card',
    padding: 'slim',
    // Below the other rows, a counter needs room for the number on its corner.
    gap: [14, 9],
    wraps: 'whole',
    addedIn,
    badge: hasOwnerLink ? undefined : addedIn,
  });
}
