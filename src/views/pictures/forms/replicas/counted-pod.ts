/** Draws a Pod with what made it start or stop counting. */
import { matches } from '../../../../api/selectors.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { controllerRefOf } from '../../../../k8s/controllers/owner.ts';
import { box, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import type { FormContext } from '../../form.ts';
import { deletionOf, type History } from '../../object-histories.ts';
import { heading, partOf, shorten, shortName } from '../../object-items.ts';
import { isLabelChanged, labelItem } from '../labels/label-items.ts';
import { conditionsOf, isGeneratedKey } from '../labels/selectors.ts';
import { type Facts, imagesOf } from './facts.ts';
import { additionOf, creationMoment, relabellingOf } from './moments.ts';
import { imagePair, stateOf } from './shared-items.ts';
import { changesBy, deletionCause, isGone, isServing, type Tally } from './tally.ts';

export interface PodOptions {
  readonly isDense: boolean;
  /** Whether to leave out the unchanged labels that match the selector, and a deleted Pod's image. */
  readonly isBare: boolean;
  /** The moment whose number is on the arrow to the Pods. */
  readonly onArrow?: string | undefined;
}

function labelItems(
  pod: History<Pod>,
  tally: Tally | undefined,
  { fields }: FormContext,
  isBare: boolean,
): Item[] {
  if (!fields.has('selector') && !fields.has('labels')) return [];
  const { labels = {} } = pod.object.metadata;
  const conditions = (tally && conditionsOf(tally.holder.object)) ?? [];
  const keys = [
    ...conditions
      .filter(
        (each) =>
          isLabelChanged(pod, each.key) ||
          (!isGeneratedKey(each.key) && !(isBare && matches([each], labels))),
      )
      .map(({ key }) => key),
    ...Object.keys(labels)
      .filter((key) => (!tally || fields.has('labels')) && !isGeneratedKey(key))
      .slice(0, 3),
  ];
  return [...new Set(keys)].map((key) => labelItem(pod, key));
}

/** Says how long a deleted Pod took to disappear. */
function goneText(pod: History<Pod>): Text | false {
  const [start, end] = [deletionOf(pod), pod.writes.at(-1)];
  if (!start || !end || !isGone(pod)) return false;
  return text('caption', say('goneAfter', ((end.at - start.at) / 1000).toFixed(1)), {
    badge: 'gone',
    addedIn: 'gone',
  });
}

/** @param tally undefined for a Pod that none counts. */
export function countedPod(
  pod: History<Pod>,
  tally: Tally | undefined,
  facts: Facts,
  context: FormContext,
  { isDense, isBare, onArrow }: PodOptions,
): Group {
  const { object, first } = pod;
  const { fields } = context;
  const { tone, word } = stateOf(pod, context);
  const deletion = deletionOf(pod);
  const removedIn = deletion && deletionCause(deletion);
  const addedIn = first ? undefined : additionOf(pod) ? 'added' : 'created';
  const badge = [
    addedIn === 'added' ? addedIn : undefined,
    relabellingOf(pod) && 'relabelled',
    addedIn,
  ].find((each) => each !== undefined && each !== onArrow);
  const gapMoment = tally && (tally.holder.first ? 'gap' : creationMoment(tally.holder));
  const scheduled = first ? undefined : 'scheduled';
  const { nodeName } = object.spec;

  function status(): Item {
    if (removedIn)
      return {
        ...word,
        addedIn: removedIn,
        badge: onArrow === removedIn ? undefined : removedIn,
      };
    if (tally && changesBy(tally, 'adopted').some((each) => each.pod === pod))
      return row([
        text('caption', say('adopted'), { tone: 'accent', badge: 'adopted', addedIn: 'adopted' }),
        tone !== 'ready' && word,
      ]);
    if (first || tone !== 'ready') return word;
    const added = text('caption', common('added'), { tone: 'accent' });
    return isDense ? { ...added, badge: word.badge } : row([added, word]);
  }

  const isOwnerless = fields.has('owner') && !controllerRefOf(object);
  return box(
    'pod',
    [
      isDense ? text('name', shortName(object)) : heading(object),
      ...labelItems(pod, tally ?? facts.tallies.at(-1), context, isBare),
      fields.has('image') &&
        !(isBare && deletion) &&
        imagePair(imagesOf(object.spec)[0] ?? '', { field: { path: 'spec.containers.0.image' } }),
      fields.has('node') &&
        (nodeName
          ? text('caption', say('onNode', shorten(nodeName)), {
              names: [nodeName],
              badge: scheduled,
              addedIn: scheduled,
            })
          : text('caption', say('noNode'))),
      status(),
      fields.has('times') && goneText(pod),
      !tally &&
        !deletion &&
        (isOwnerless || facts.tallies.some(({ isDeleted }) => !isDeleted)) &&
        text('caption', say(isOwnerless ? 'noOwner' : 'notCounted'), {
          tone: 'warning',
          addedIn: relabellingOf(pod) && 'relabelled',
        }),
    ],
    // A replay shows a deleted Pod as it was.
    {
      ...partOf(object, context),
      tone: deletion && isServing(deletion.before) ? 'ready' : tone,
      addedIn,
      missingIn: addedIn === 'created' ? gapMoment : undefined,
      removedIn,
      badge,
      padding: isDense ? [badge ? 10 : 7, 7] : [11, 8],
      gap: isDense ? 1 : 3,
    },
  );
}
