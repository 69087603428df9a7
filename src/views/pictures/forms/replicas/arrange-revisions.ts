/** Arranges a Deployment above its ReplicaSets, one for each revision. */
import type { Deployment, Pod } from '../../../../api/types.gen.ts';
import { sizeOf } from '../../../../k8s/controllers/deployment/rollout.ts';
import { box, briefText, column, foldable, row, text } from '../../../../lib/picture/items.ts';
import {
  afterReplay,
  type Arrangement,
  type Group,
  type Item,
  type Link,
} from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import { podCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { deletionOf, type History, lastChangeOf } from '../../object-histories.ts';
import { heading, partOf } from '../../object-items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Actor } from './actors.ts';
import { type Facts, isPastDeadline, templateChangeOf } from './facts.ts';
import { rolloutChart } from './rollout-chart.ts';
import type { Rollout } from './rollout.ts';
import {
  actorsItem,
  arrow,
  imagePair,
  refusalText,
  sortOfPod,
  stateOf,
  templateImage,
} from './shared-items.ts';
import { deletionCause, isActive, isServing, type Tally } from './tally.ts';
import { briefImage, changedContainer, imageOf, revisionOf } from './versions.ts';

const maxSets = 4;

export interface Revisions extends Facts {
  readonly deployment: History<Deployment>;
  readonly rollout: Rollout | undefined;
}

export function arrangeRevisions(
  facts: Revisions,
  actors: readonly Actor[],
  context: FormContext,
): Arrangement {
  const { tallies, current, rollout } = facts;
  const isInUse = ({ pods, isDeleted }: Tally): number => Number(pods.length > 0 || isDeleted);
  const ranked = tallies.toSorted(
    (a, b) =>
      Number(b === current) - Number(a === current) ||
      isInUse(b) - isInUse(a) ||
      revisionOf(b.holder.object) - revisionOf(a.holder.object),
  );
  const container = changedContainer(tallies.filter((each) => ranked.indexOf(each) < maxSets));
  const sets = list(tallies, (tally) => setCard(tally, facts, container, context), {
    places: maxSets + Number(tallies.length > maxSets),
    fewest: 2,
    sortOf: (tally) => ranked.indexOf(tally),
    wraps: undefined,
  });
  const tree = column([deploymentCard(facts, container, context), sets], { gap: 'links' });
  const chart = rollout && rolloutChart(rollout, container);
  return { root: column([tree, chart, actorsItem(actors.slice(-1))]), links: [] };
}

function linkTo(tally: Tally, { deployment, current }: Revisions, context: FormContext): Link {
  const { object, first } = tally.holder;
  const [from, to] = [partOf(deployment.object, context).id, partOf(object, context).id];
  const ends = { from, to, axis: 'y' } as const;
  if (tally.isDeleted) {
    const label = text('caption', say('noRollback'), { tone: 'failed', priority: 'low' });
    return { ...ends, style: 'dashed', isBroken: true, addedIn: 'replicaset-deleted', label };
  }
  if (tally !== current) {
    const label = briefText('caption', say(readyIn(tally) > 0 ? 'stillReady' : 'old'), say('old'));
    return { ...ends, style: 'relation', label };
  }
  if (!first) {
    const label = text('caption', say('createsSet'), { tone: 'accent' });
    return { ...ends, style: 'path', addedIn: 'replicaset-created', label };
  }
  const tone = templateChangeOf(deployment) ? 'accent' : 'plain';
  const label = text('caption', say(tone === 'accent' ? 'rollsBack' : 'current'), { tone });
  return { ...ends, style: 'path', tone, addedIn: 'template', label };
}

function strategyItem({ object, first = object }: History<Deployment>): Item {
  const [now, before] = [object, first].map(({ spec }) => spec.strategy?.rollingUpdate);
  if (!now)
    return row([
      text('caption', 'strategy'),
      text('name', 'Recreate', { field: { path: 'spec.strategy.type' } }),
    ]);
  const limits = (['maxSurge', 'maxUnavailable'] as const).map((name) =>
    row([text('caption', name), ...valueItems(now[name] ?? '', before?.[name], 'template')], {
      names: [name],
      field: { path: `spec.strategy.rollingUpdate.${name}` },
      gap: 4,
    }),
  );
  return row(limits, { gap: 'wide', wraps: 'whole' });
}

/** Returns a value, after the one that it had before a moment. */
function valueItems(
  now: string | number,
  before: string | number | undefined,
  moment: string,
): Item[] {
  if (before === undefined || before === now) return [text('focus', String(now))];
  return [
    text('focus', String(before), { tone: 'quiet' }),
    arrow(moment),
    text('focus', String(now), { tone: 'accent', addedIn: moment }),
  ];
}

const wantedItems = (now: number, before: number | undefined, moment: string): Item[] => [
  // The chart has the number of a rollout.
  ...((before ?? now) === now || moment === 'rolled'
    ? []
    : [text('caption', '', { badge: moment })]),
  text('caption', say('wanted')),
  ...valueItems(now, before, moment),
];

const readyIn = ({ pods }: Tally): number =>
  pods.filter((pod) => isActive(pod) && isServing(pod.object)).length;

function deploymentCard(
  { deployment, tallies }: Revisions,
  container: number,
  context: FormContext,
): Group {
  const { object } = deployment;
  const before = lastChangeOf(deployment, sizeOf)?.before;
  const ready = tallies.reduce((sum, tally) => sum + readyIn(tally), 0);
  const template = row([
    text('caption', say('template'), { names: ['pod-template'] }),
    ...templateImage(deployment, container, briefImage),
  ]);
  const counts = [
    row([...wantedItems(sizeOf(object), before && sizeOf(before), 'scaled')], {
      field: { path: 'spec.replicas' },
      names: ['replicas'],
    }),
    text('title', say('ready', ready), { tone: ready < sizeOf(object) ? 'warning' : 'ready' }),
  ];
  return box(
    'card',
    [
      row(
        [
          row([heading(object), row(counts, { gap: 'wide' })], { gap: 'wide', wraps: 'whole' }),
          template,
        ],
        { gap: 'wide', wraps: 'whole' },
      ),
      context.fields.has('strategy') && strategyItem(deployment),
      object.spec.paused === true && text('caption', say('paused'), { tone: 'warning' }),
      isPastDeadline(object) &&
        text('value', 'ProgressDeadlineExceeded', {
          tone: 'failed',
          badge: 'deadline',
          addedIn: 'deadline',
        }),
    ],
    {
      ...partOf(object, context),
      padding: 'slim',
      badge: deployment.first ? undefined : 'applied',
    },
  );
}

function podPill(pod: History<Pod>, { rollout, current }: Revisions, context: FormContext): Group {
  const { tone, word } = stateOf(pod, context);
  const deletion = deletionOf(pod);
  const removedIn = deletion && deletionCause(deletion);
  const sign = text('caption', tone === 'ready' ? '✓' : '…', { tone });
  const isUsual = tone === 'ready' || tone === 'waiting';
  return podCard(pod.object, context, [], {
    beside: [isUsual && sign],
    state: !isUsual && (removedIn ? { ...word, addedIn: removedIn, badge: removedIn } : word),
    removedIn,
    addedIn: pod.first
      ? undefined
      : rollout
        ? 'rolled'
        : current?.holder.first
          ? 'replicaset-scaled'
          : 'replicaset-created',
    padding: 'slim',
  });
}

/** Returns a ReplicaSet's Pods. When room is short, it only counts those that are as expected. */
function podsItem(tally: Tally, facts: Revisions, context: FormContext): Group {
  // The Pods that a rollout replaced are in its chart.
  const pods = tally.pods.filter(
    (pod) => isActive(pod) || (!facts.rollout && tally.pods.length <= 2),
  );
  const refusal = refusalText(tally, context);
  const note = refusal
    ? { ...refusal, badge: 'refused' }
    : pods.length === 0 &&
      text('caption', say('noPods'), { addedIn: tally.foundBefore > 0 ? afterReplay : undefined });
  const unusual = pods.find((pod) => sortOfPod(pod) <= 1);
  const ready = readyIn(tally);
  const counted = column([
    (ready > 0 || (!note && !unusual)) &&
      text('caption', say('readyPods', ready), { tone: ready > 0 ? 'ready' : 'waiting' }),
    unusual && podPill(unusual, facts, context),
    note,
  ]);
  const isKept =
    tally.found > 0 &&
    tally.changes.length === 0 &&
    tally === facts.current &&
    templateChangeOf(facts.deployment);
  const each = list(pods, (pod) => podPill(pod, facts, context), {
    columns: 1,
    places: facts.rollout ? 3 : 5,
    sortOf: sortOfPod,
    wraps: undefined,
    gap: 3,
    after: [isKept && text('caption', say('unchanged'), { tone: 'ready', priority: 'low' }), note],
  });
  return foldable('medium', column([each], { keepsSize: true }), counted);
}

function setCard(tally: Tally, facts: Revisions, container: number, context: FormContext): Group {
  const { object, first } = tally.holder;
  const image = imageOf(tally, container);
  const removedIn = tally.isDeleted ? 'replicaset-deleted' : undefined;
  const addedIn = first ? undefined : 'replicaset-created';
  const scaledIn = facts.rollout ? 'rolled' : 'replicaset-scaled';
  const hasRevision = context.fields.has('revisions');
  const kind = text('caption', object.kind, { priority: hasRevision ? 'high' : undefined });
  const about = column([
    foldable('low', { ...heading(object), columns: facts.rollout ? 2 : 1 }, kind),
    hasRevision &&
      row(
        [
          text('title', say('revision')),
          ...valueItems(revisionOf(object), first && revisionOf(first), 'template'),
        ],
        { names: ['revision'], gap: 4 },
      ),
    imagePair(image, {}, briefImage(image)),
    removedIn
      ? text('caption', common('deleted'), { addedIn: removedIn })
      : row(wantedItems(tally.wanted, first && sizeOf(first), scaledIn), { gap: 4 }),
  ]);
  return box('card', [about, !removedIn && podsItem(tally, facts, context)], {
    ...partOf(object, context),
    columns: tally.pods.some(isActive) ? 2 : 1,
    wraps: 'whole',
    gap: [12, 3],
    addedIn,
    removedIn,
    badge: removedIn ?? addedIn,
    grows: true,
    links: [linkTo(tally, facts, context)],
  });
}
