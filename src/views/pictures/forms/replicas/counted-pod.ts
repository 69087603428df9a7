/** Draws a Pod with what made it start or stop counting. */
import { matches } from '../../../../api/selectors.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { controllerRefOf } from '../../../../k8s/controllers/owner.ts';
import { foldable, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import { podCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { deletionOf, type History } from '../../object-histories.ts';
import { shorten } from '../../object-items.ts';
import { isLabelChanged, labelItem } from '../labels/label-items.ts';
import { conditionsOf, isGeneratedKey } from '../labels/selectors.ts';
import { type Facts, imagesOf } from './facts.ts';
import { additionOf, creationMoment, relabellingOf } from './moments.ts';
import { imagePair, stateOf } from './shared-items.ts';
import { changesBy, deletionCause, isGone, isServing, type Tally } from './tally.ts';

function labelItems(pod: History<Pod>, tally: Tally | undefined, { fields }: FormContext): Item[] {
  if (!fields.has('selector') && !fields.has('labels')) return [];
  const { labels = {} } = pod.object.metadata;
  const conditions = (tally && conditionsOf(tally.holder.object)) ?? [];
  const keys = [
    ...conditions
      .filter(({ key }) => isLabelChanged(pod, key) || !isGeneratedKey(key))
      .map(({ key }) => key),
    ...Object.keys(labels)
      .filter((key) => (!tally || fields.has('labels')) && !isGeneratedKey(key))
      .slice(0, 3),
  ];
  const isAsExpected = (key: string): boolean =>
    tally !== undefined &&
    !isLabelChanged(pod, key) &&
    conditions.some((each) => each.key === key && matches([each], labels));
  return [...new Set(keys)].map((key) => ({
    ...labelItem(pod, key),
    priority: isAsExpected(key) ? 'medium' : undefined,
  }));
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

/**
 * @param tally undefined for a Pod that none counts.
 * @param onArrow the moment whose number is on the arrow to the Pods.
 */
export function countedPod(
  pod: History<Pod>,
  tally: Tally | undefined,
  facts: Facts,
  context: FormContext,
  onArrow?: string,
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
    return foldable('low', row([added, word]), { ...added, badge: word.badge });
  }

  const isOwnerless = fields.has('owner') && !controllerRefOf(object);
  return podCard(
    object,
    context,
    [
      ...labelItems(pod, tally ?? facts.tallies.at(-1), context),
      fields.has('image') &&
        imagePair(imagesOf(object.spec)[0] ?? '', {
          field: { path: 'spec.containers.0.image' },
          priority: deletion && 'medium',
        }),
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
      state: false,
      tone: deletion && isServing(deletion.before) ? 'ready' : tone,
      addedIn,
      missingIn: addedIn === 'created' ? gapMoment : undefined,
      removedIn,
      badge,
    },
  );
}
