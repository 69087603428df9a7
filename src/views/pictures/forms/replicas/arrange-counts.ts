/** Arranges each workload above the Pods that it counts. */
import { sizeOf } from '../../../../k8s/controllers/deployment/rollout.ts';
import { isControlledBy } from '../../../../k8s/controllers/owner.ts';
import { box, briefText, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Arrangement, Group, Link, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import type { FormContext } from '../../form.ts';
import { deletionOf } from '../../object-histories.ts';
import { objectCard, outlineCard } from '../../cards.ts';
import { partOf } from '../../object-items.ts';
import { list, moreText, sampleOf } from '../../../../lib/picture/list.ts';
import type { Actor } from './actors.ts';
import { countCard } from './count-card.ts';
import { countedPod } from './counted-pod.ts';
import { type Facts, isWorkload } from './facts.ts';
import { creationMoment, keepingOf } from './moments.ts';
import { actorsItem, refusalText, sortOfPod } from './shared-items.ts';
import { changesBy, type CountChange, isByCollector, type Tally } from './tally.ts';

const maxWorkloads = 3;
const areaIdOf = ({ holder }: Tally): string => `pods of ${holder.object.metadata.uid}`;

/** Returns the last thing that Kubernetes did to a workload's Pods. */
const lastActionOf = ({ changes }: Tally): CountChange | undefined =>
  changes.findLast(({ cause }) => ['created', 'removed', 'collected'].includes(cause));

export function arrangeCounts(
  facts: Facts,
  actors: readonly Actor[],
  context: FormContext,
): Arrangement {
  const tallies = sampleOf(facts.tallies, maxWorkloads, ({ changes }) =>
    Number(changes.length === 0),
  );
  const outlines = context.outlines
    .filter(isWorkload)
    .map((each) => outlineCard(each, { minHeight: 83 }));
  const owner = ownerCard(facts, context);
  const sharing = Math.max(1, tallies.filter(({ pods }) => pods.length > 0).length);
  const areas = tallies.map((tally) => podArea(tally, facts, context, sharing));
  const cards = tallies.map((tally) => countCard(tally, context, owner !== undefined));
  const transfers = transferLinks(tallies);
  const workloads = grid(cards.length + outlines.length, [...cards, ...outlines, ...areas], {
    gap: 'links',
  });
  const main = row(
    [
      workloads.items.length > 0 && column([owner, workloads], { gap: 'links', keepsSize: true }),
      moreText(facts.tallies.length - tallies.length),
      facts.outsiders.length > 0 &&
        list(facts.outsiders, (pod) => countedPod(pod, undefined, facts, context), {
          columns: tallies.length > 0 ? 1 : 3,
          places: tallies.length > 0 ? 2 : 6,
          sortOf: sortOfPod,
          keepsSize: true,
        }),
    ],
    { gap: 'wide', verticalAlign: tallies.length > 0 ? 'end' : undefined },
  );
  const links = tallies.flatMap((tally) => [
    ...(owner ? ownerLink(tally, facts, context) : []),
    ...podsLink(tally, context, sharing > 1),
  ]);
  const body =
    main.items.length > 0
      ? main
      : box('area', [text('caption', say('noPods'))], { minWidth: 220, minHeight: 83 });
  return { root: column([body, actorsItem(actors)]), links: [...links, ...transfers] };
}

function ownerCard(
  { deployment, tallies, current }: Facts,
  context: FormContext,
): Group | undefined {
  if (!deployment) return undefined;
  const removedIn = deletionOf(deployment) && 'deployment-deleted';
  const wanted = sizeOf(deployment.object);
  // Its controller has not passed the new number on to the ReplicaSet.
  const isAhead = !removedIn && current?.isDeleted === false && current.wanted !== wanted;
  if (
    !context.fields.has('deployment') &&
    !(isAhead && context.fields.has('controller')) &&
    !removedIn &&
    !tallies.some(({ isDeleted }) => isDeleted)
  )
    return undefined;
  const addedIn = deployment.first ? undefined : 'applied';
  return objectCard(deployment.object, context, [], {
    beside: [
      isAhead &&
        row(
          [
            text('caption', say('wanted')),
            text('focus', String(wanted), { tone: 'accent', badge: 'scaled' }),
          ],
          { field: { path: 'spec.replicas' } },
        ),
      removedIn && text('caption', common('deleted'), { addedIn: removedIn }),
    ],
    padding: 'slim',
    addedIn,
    removedIn,
    badge: removedIn ?? addedIn,
  });
}

/** @param sharing the number of workloads that show Pods side by side. */
function podArea(tally: Tally, facts: Facts, context: FormContext, sharing: number): Group {
  const { holder, pods } = tally;
  const missing = tally.isDeleted ? 0 : tally.wanted - tally.found;
  const onArrow = refusalText(tally, context) ? undefined : lastActionOf(tally)?.cause;
  const orphans = changesBy(tally, 'orphaned').length;
  const empty =
    orphans > 0
      ? column([text('caption', say('pods', orphans)), text('caption', say('lostOwner'))])
      : text('caption', say('noPods'));
  const gap = box('outline', [text('title', say('missing', missing), { tone: 'accent' })], {
    id: `missing ${areaIdOf(tally)}`,
    tone: 'accent',
  });
  return list(pods, (pod) => countedPod(pod, tally, facts, context, onArrow), {
    id: areaIdOf(tally),
    frame: 'area',
    columns: Math.ceil(6 / sharing),
    places: 12 / sharing - Number(missing > 0),
    sortOf: sortOfPod,
    after: [missing > 0 ? gap : pods.length === 0 && empty],
    addedIn: holder.first || pods.some(({ first }) => first) ? undefined : creationMoment(holder),
  });
}

const actionLink = (from: string, to: string, moment: string, label: Text): Link => ({
  from,
  to,
  axis: 'y',
  style: 'path',
  badge: moment,
  addedIn: moment,
  label,
});

const actionText = (full: Phrase, brief = full): Text =>
  briefText('caption', full, brief, { tone: 'accent' });

const relationLink = (from: string, to: string, word: 'owns' | 'counts'): Link => ({
  from,
  to,
  axis: 'y',
  style: 'relation',
  label: text('caption', say(word), { names: word === 'owns' ? ['owner'] : [] }),
});

const collectionLabel = ({ fields }: FormContext, isShort = false): Text =>
  actionText(
    say(fields.has('controller') && !isShort ? 'collectorDeletes' : 'deletedWithOwner'),
    say('deletedWithOwner'),
  );

function ownerLink({ holder }: Tally, { deployment }: Facts, context: FormContext): Link[] {
  if (!deployment || !isControlledBy(holder.object, deployment.object)) return [];
  const [from, to] = [partOf(deployment.object, context).id, partOf(holder.object, context).id];
  const deletion = deletionOf(holder);
  if (isByCollector(deletion))
    return [actionLink(from, to, 'replicaset-deleted', collectionLabel(context))];
  if (deletion) return [];
  return [
    holder.first
      ? relationLink(from, to, 'owns')
      : actionLink(from, to, 'replicaset-created', actionText(say('createsSet'))),
  ];
}

function podsLink(
  tally: Tally,

  context: FormContext,
  isShort: boolean,
): Link[] {
  const { fields } = context;
  const [from, to] = [partOf(tally.holder.object, context).id, areaIdOf(tally)];
  const refusal = refusalText(tally, context);
  if (refusal) return [{ ...actionLink(from, to, 'refused', refusal), isBroken: true }];
  if (keepingOf(tally))
    return [{ ...actionLink(from, to, 'kept', actionText(say('keeps'))), style: 'relation' }];
  const action = lastActionOf(tally);
  if (!action)
    return tally.isDeleted
      ? []
      : [
          relationLink(
            from,
            to,
            fields.has('deployment') || fields.has('owner') ? 'owns' : 'counts',
          ),
        ];
  const { cause } = action;
  if (cause === 'collected')
    return [actionLink(from, to, cause, collectionLabel(context, isShort))];
  const count = changesBy(tally, cause).length;
  const verb = cause === 'created' ? 'creates' : 'deletes';
  const actor = fields.has('controller')
    ? 'controller'
    : tally.holder.object.kind === 'ReplicaSet'
      ? 'ReplicaSet'
      : 'Kubernetes';
  const label = actionText(say(verb, isShort ? '' : actor, count), say(verb, '', count));
  return [actionLink(from, to, cause, label)];
}

/** Returns an arrow for Pods that went from a ReplicaSet to the one beside it. */
const transferLinks = (tallies: readonly Tally[]): Link[] =>
  tallies.flatMap((giver, index) =>
    [tallies[index - 1], tallies[index + 1]].flatMap((taker): Link | [] =>
      taker && giver.changes.some(({ pod }) => taker.pods.includes(pod))
        ? {
            from: areaIdOf(giver),
            to: areaIdOf(taker),
            axis: 'x',
            style: 'path',
            addedIn: 'adopted',
          }
        : [],
    ),
  );
