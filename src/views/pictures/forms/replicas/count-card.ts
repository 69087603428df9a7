/** Draws a workload with its wanted and found numbers. */
import { sizeOf } from '../../../../k8s/controllers/deployment/rollout.ts';
import { box, column, grid, row, space, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import type { FormContext } from '../../form.ts';
import { deletionOf, lastChangeOf } from '../../object-histories.ts';
import { heading, labelPair, partOf } from '../../object-items.ts';
import { conditionPair, conditionsOf, isGeneratedKey } from '../labels/selectors.ts';
import { templateChangeOf } from './facts.ts';
import { creationMoment, deletionMoment } from './moments.ts';
import { arrow, templateImage } from './shared-items.ts';
import { isByCollector, type Tally } from './tally.ts';

export interface CardOptions {
  /** Whether the numbers are below the name, and small. */
  readonly isStacked: boolean;
  /** Whether a link from its Deployment carries the number of its creation or deletion. */
  readonly hasOwnerLink: boolean;
}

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
  isSmall: boolean,
  hasCaptions: boolean,
): Group {
  const below = (item: Item, caption?: Text): Item =>
    column([row([item], { minHeight: 35 }), hasCaptions && (caption ?? space({ height: 19 }))], {
      gap: 0,
    });
  const items = figures.flatMap(([marked, caption], index): Item[] => {
    const number = { ...marked, badge: undefined };
    const figure = isSmall ? { ...number, style: 'focus' as const } : below(number, caption);
    const step = arrow(number.addedIn);
    return index === 0 ? [figure] : [isSmall ? step : below(step), figure];
  });
  const [badge] = figures.flatMap(([number]) => number.badge ?? []);
  const title = text('caption', say(word), { tone: 'plain' });
  if (isSmall)
    return row([badge !== undefined && text('caption', '', { badge }), title, ...items], {
      gap: 4,
    });
  return box('area', [title, row(items, { gap: 4 })], {
    gap: 0,
    minHeight: 77,
    padding: [12, 2],
    badge,
  });
}

export function countCard(
  tally: Tally,
  context: FormContext,
  { isStacked, hasOwnerLink }: CardOptions,
): Group {
  const { holder } = tally;
  const { object } = holder;
  const { fields } = context;
  const part = {
    ...partOf(object, context),
    padding: [isStacked && (holder.first || hasOwnerLink) ? 6 : 12, 5],
  } as const;
  if (tally.isDeleted) {
    const removedIn = deletionMoment(holder);
    return box(
      'card',
      [
        { ...heading(object), columns: isStacked ? 1 : 2 },
        text('caption', common('deleted'), { addedIn: removedIn }),
      ],
      {
        ...part,
        padding: isStacked ? [6, 10] : part.padding,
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
      grid(3, template),
    ]);
  const about = [heading(object), selector, templateRow];
  const hasCaptions = tally.imbalance !== undefined;
  const counters = [
    counter('wanted', wantedFigures(tally), isStacked, hasCaptions),
    counter('found', foundFigures(tally), isStacked, hasCaptions),
  ];
  const addedIn = holder.first ? undefined : creationMoment(holder);
  const options = {
    ...part,
    frame: 'card',
    addedIn,
    badge: hasOwnerLink ? undefined : addedIn,
  } as const;
  return isStacked
    ? column([...about, row(counters, { gap: 14 })], { ...options, gap: 2 })
    : row([column(about, { gap: 6 }), ...counters], { ...options, gap: 14 });
}
