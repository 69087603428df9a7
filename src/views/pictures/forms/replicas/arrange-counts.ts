/** Arranges each workload above the Pods that it counts. */
import { sizeOf } from '../../../../k8s/controllers/deployment/rollout.ts';
import { isControlledBy } from '../../../../k8s/controllers/owner.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import type { FormContext } from '../../form.ts';
import { deletionOf } from '../../object-histories.ts';
import { heading, outlineBox, partOf } from '../../object-items.ts';
import { sampleOf } from '../../sample.ts';
import type { Actor } from './actors.ts';
import { countCard } from './count-card.ts';
import { countedPod } from './counted-pod.ts';
import { type Facts, isWorkload } from './facts.ts';
import { creationMoment, keepingOf } from './moments.ts';
import { actorsItem, moreItem, refusalText, sortOfPod } from './shared-items.ts';
import { changesBy, type CountChange, isByCollector, type Tally } from './tally.ts';

interface Options {
  /** The Pods in one row, and in all rows, over all workloads. */
  readonly columns: number;
  readonly places: number;
  readonly isDense?: boolean;
  readonly isStacked?: boolean;
  readonly isBare?: boolean;
}

const small = { isDense: true, isStacked: true, isBare: true };
const choices: readonly Options[] = [
  { columns: 6, places: 12 },
  { columns: 8, places: 8, isDense: true },
  { columns: 6, places: 12, isDense: true, isStacked: true },
  { columns: 4, places: 8, isDense: true },
  { columns: 4, places: 8, ...small },
  { columns: 3, places: 6, ...small },
  { columns: 2, places: 4, ...small },
  { columns: 3, places: 3, ...small },
  { columns: 1, places: 2, ...small },
];

const maxWorkloads = 3;
const areaIdOf = ({ holder }: Tally): string => `pods of ${holder.object.metadata.uid}`;

/** Returns the last thing that Kubernetes did to a workload's Pods. */
const lastActionOf = ({ changes }: Tally): CountChange | undefined =>
  changes.findLast(({ cause }) => ['created', 'removed', 'collected'].includes(cause));

export const arrangeCounts = (
  facts: Facts,
  actors: readonly Actor[],
  context: FormContext,
): Arrangement[] => choices.map((options) => arrange(facts, actors, context, options));

function arrange(
  facts: Facts,
  actors: readonly Actor[],
  context: FormContext,
  options: Options,
): Arrangement {
  const { isDense = false, isStacked = false } = options;
  const tallies = sampleOf(facts.tallies, maxWorkloads, ({ changes }) =>
    Number(changes.length === 0),
  );
  const outlines = context.outlines
    .filter(isWorkload)
    .map((each) =>
      outlineBox(each, { minWidth: isDense ? 0 : 220, minHeight: isStacked ? 0 : 83 }),
    );
  const owner = ownerCard(facts, context);
  const sharing = Math.max(1, tallies.filter(({ pods }) => pods.length > 0).length);
  const share = {
    ...options,
    columns: Math.ceil(options.columns / sharing),
    places: Math.max(2, options.places / sharing),
  };
  const areas = tallies.map((tally) =>
    podArea(
      tally,
      facts,
      context,
      tally.isDeleted && sharing > 1 && options.isBare
        ? { ...share, columns: 1, places: 2 }
        : share,
    ),
  );
  const cards = tallies.map((tally) =>
    countCard(tally, context, { isStacked, hasOwnerLink: owner !== undefined }),
  );
  const rise = isStacked ? 27 : owner || isDense ? 36 : 46;
  const transfers = isStacked ? [] : transferLinks(tallies);
  const workloads = grid(cards.length + outlines.length, [...cards, ...outlines, ...areas], {
    gap: [transfers.length > 0 ? 36 : isDense ? 8 : 20, rise],
  });
  const main = row(
    [
      workloads.items.length > 0 && column([owner, workloads], { gap: rise, keepsSize: true }),
      moreItem(facts.tallies.length - tallies.length),
      outsidersItem(facts, context, isDense),
    ],
    { gap: isDense ? 6 : 22, verticalAlign: tallies.length > 0 ? 'end' : undefined },
  );
  const links = tallies.flatMap((tally, index) => [
    ...(owner ? ownerLink(tally, facts, context, isDense) : []),
    ...podsLink(
      tally,
      facts.outsiders.length === 0 ? areas[index] : undefined,
      context,
      isDense || sharing > 1,
    ),
  ]);
  const body =
    main.items.length > 0
      ? main
      : box('area', [text('caption', say('noPods'))], { minWidth: 220, minHeight: 83 });
  return {
    root: column([body, actorsItem(actors, isDense)], { gap: isDense ? 4 : 10 }),
    links: [...links, ...transfers],
  };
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
  return row(
    [
      heading(deployment.object),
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
    {
      ...partOf(deployment.object, context),
      frame: 'card',
      padding: [12, 5],
      addedIn,
      removedIn,
      badge: removedIn ?? addedIn,
    },
  );
}

function podArea(
  tally: Tally,
  facts: Facts,
  context: FormContext,
  { columns, places, isDense = false, isBare = false }: Options,
): Group {
  const missing = tally.isDeleted ? 0 : tally.wanted - tally.found;
  const shown = sampleOf(tally.pods, missing > 0 ? places - 1 : places, sortOfPod);
  const onArrow = refusalText(tally, context) ? undefined : lastActionOf(tally)?.cause;
  const orphans = changesBy(tally, 'orphaned').length;
  const items = [
    ...shown.map((pod) => countedPod(pod, tally, facts, context, { isDense, isBare, onArrow })),
    moreItem(tally.pods.length - shown.length),
    missing > 0 &&
      box('outline', [text('title', say('missing', missing), { tone: 'accent' })], {
        id: `missing ${areaIdOf(tally)}`,
        tone: 'accent',
        padding: [8, 8],
        minWidth: isDense ? 96 : 140,
      }),
  ].filter((item) => item !== false);
  const empty =
    orphans > 0
      ? column([text('caption', say('pods', orphans)), text('caption', say('lostOwner'))])
      : text('caption', say('noPods'));
  const evenColumns = Math.ceil(items.length / Math.ceil(items.length / columns));
  return grid(evenColumns || 1, items.length > 0 ? items : [empty], {
    id: areaIdOf(tally),
    frame: 'area',
    addedIn:
      tally.holder.first || shown.some(({ first }) => first)
        ? undefined
        : creationMoment(tally.holder),
    gap: isDense ? 3 : 10,
    padding: isDense ? [4, 4] : [12, 12],
  });
}

function outsidersItem(facts: Facts, context: FormContext, isDense: boolean): Group | false {
  const { outsiders, tallies } = facts;
  const columns = tallies.length > 0 ? 1 : 3;
  const shown = sampleOf(outsiders, 2 * columns, sortOfPod);
  const pods = shown.map((pod) =>
    countedPod(pod, undefined, facts, context, { isDense, isBare: false }),
  );
  return (
    pods.length > 0 &&
    grid(columns, [...pods, moreItem(outsiders.length - pods.length)], {
      keepsSize: true,
      padding: [0, isDense ? 6 : 12],
    })
  );
}

const actionLink = (from: string, to: string, moment: string, label: Phrase): Link => ({
  from,
  to,
  axis: 'y',
  style: 'path',
  badge: moment,
  addedIn: moment,
  label: text('caption', label, { tone: 'accent' }),
});

const relationLink = (from: string, to: string, word: 'owns' | 'counts'): Link => ({
  from,
  to,
  axis: 'y',
  style: 'relation',
  label: text('caption', say(word), { names: word === 'owns' ? ['owner'] : [] }),
});

const collectionLabel = ({ fields }: FormContext, isShort: boolean): Phrase =>
  say(fields.has('controller') && !isShort ? 'collectorDeletes' : 'deletedWithOwner');

function ownerLink(
  { holder }: Tally,
  { deployment }: Facts,
  context: FormContext,
  isShort: boolean,
): Link[] {
  if (!deployment || !isControlledBy(holder.object, deployment.object)) return [];
  const [from, to] = [partOf(deployment.object, context).id, partOf(holder.object, context).id];
  const deletion = deletionOf(holder);
  if (isByCollector(deletion))
    return [actionLink(from, to, 'replicaset-deleted', collectionLabel(context, isShort))];
  if (deletion) return [];
  return [
    holder.first
      ? relationLink(from, to, 'owns')
      : actionLink(from, to, 'replicaset-created', say('createsSet')),
  ];
}

/** @param area lets the arrow end at one of its Pods. The label then needs free room on the right. */
function podsLink(
  tally: Tally,
  area: Group | undefined,
  context: FormContext,
  isShort: boolean,
): Link[] {
  const { fields } = context;
  const [from, to] = [partOf(tally.holder.object, context).id, areaIdOf(tally)];
  const refusal = refusalText(tally, context);
  if (refusal) return [{ ...actionLink(from, to, 'refused', ''), label: refusal, isBroken: true }];
  if (keepingOf(tally))
    return [{ ...actionLink(from, to, 'kept', say('keeps')), style: 'relation' }];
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
  const { cause, pod } = action;
  if (cause === 'collected')
    return [actionLink(from, to, cause, collectionLabel(context, isShort))];
  const count = changesBy(tally, cause).length;
  const verb = cause === 'created' ? 'creates' : 'deletes';
  const actor = fields.has('controller')
    ? 'controller'
    : tally.holder.object.kind === 'ReplicaSet'
      ? 'ReplicaSet'
      : 'Kubernetes';
  const target = area?.items
    .slice(0, area.columns)
    .find(({ key }) => key === pod.object.metadata.uid);
  return [
    actionLink(
      from,
      count === 1 && !isShort ? (target?.id ?? to) : to,
      cause,
      say(verb, isShort ? '' : actor, count),
    ),
  ];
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
