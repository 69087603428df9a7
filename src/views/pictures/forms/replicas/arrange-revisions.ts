/** Arranges a Deployment above its ReplicaSets, one for each revision. */
import type { Deployment, Pod } from '../../../../api/types.gen.ts';
import { sizeOf } from '../../../../k8s/controllers/deployment/rollout.ts';
import { box, column, type Items, row, text } from '../../../../lib/picture/items.ts';
import {
  afterReplay,
  type Arrangement,
  type Group,
  type Item,
  type Link,
} from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import type { FormContext } from '../../form.ts';
import { deletionOf, type History, lastChangeOf } from '../../object-histories.ts';
import { heading, partOf, shortName } from '../../object-items.ts';
import { sampleOf } from '../../sample.ts';
import type { Actor } from './actors.ts';
import { type Facts, isPastDeadline, templateChangeOf } from './facts.ts';
import { rolloutChart } from './rollout-chart.ts';
import type { Rollout } from './rollout.ts';
import {
  actorsItem,
  arrow,
  imagePair,
  moreItem,
  refusalText,
  sortOfPod,
  stateOf,
  templateImage,
} from './shared-items.ts';
import { deletionCause, isActive, isServing, type Tally } from './tally.ts';
import { briefImage, changedContainer, imageOf, revisionOf } from './versions.ts';

interface Options {
  /** Where a ReplicaSet's Pods are, or that they are only counted. */
  readonly pods: 'beside' | 'below' | 'counted';
  readonly sets: number;
  readonly isDense?: boolean;
  readonly hasStacks?: boolean;
}

const choices: readonly Options[] = [
  { pods: 'beside', sets: 4, hasStacks: true },
  { pods: 'beside', sets: 3, hasStacks: true, isDense: true },
  { pods: 'below', sets: 3, hasStacks: true, isDense: true },
  { pods: 'counted', sets: 3, hasStacks: true, isDense: true },
  { pods: 'counted', sets: 3, isDense: true },
  { pods: 'counted', sets: 2, isDense: true },
];

export interface Revisions extends Facts {
  readonly deployment: History<Deployment>;
  readonly rollout: Rollout | undefined;
}

export const arrangeRevisions = (
  facts: Revisions,
  actors: readonly Actor[],
  context: FormContext,
): Arrangement[] => choices.map((options) => arrange(facts, actors, context, options));

function arrange(
  facts: Revisions,
  actors: readonly Actor[],
  context: FormContext,
  options: Options,
): Arrangement {
  const { deployment, tallies, current, rollout } = facts;
  const { isDense = false, hasStacks = false } = options;
  const isInUse = ({ pods, isDeleted }: Tally): number => Number(pods.length > 0 || isDeleted);
  const kept = tallies
    .toSorted(
      (a, b) =>
        Number(b === current) - Number(a === current) ||
        isInUse(b) - isInUse(a) ||
        revisionOf(b.holder.object) - revisionOf(a.holder.object),
    )
    .slice(0, options.sets);
  const shown = tallies.filter((each) => kept.includes(each));
  const container = changedContainer(shown);
  const sets = row(
    [
      moreItem(tallies.length - shown.length),
      ...shown.map((tally) => setCard(tally, facts, container, context, options)),
    ],
    { gap: isDense ? 8 : 16 },
  );
  const links = shown

    .map((tally): Link => {
      const { object, first } = tally.holder;
      const ends = {
        from: partOf(deployment.object, context).id,
        to: partOf(object, context).id,
        axis: 'y',
      } as const;
      if (tally.isDeleted)
        return {
          ...ends,
          style: 'dashed',
          isBroken: true,
          addedIn: 'replicaset-deleted',
          label: isDense ? undefined : text('caption', say('noRollback'), { tone: 'failed' }),
        };
      if (tally !== current)
        return {
          ...ends,
          style: 'relation',
          label: text('caption', say(!isDense && readyIn(tally) > 0 ? 'stillReady' : 'old')),
        };
      if (!first)
        return {
          ...ends,
          style: 'path',
          addedIn: 'replicaset-created',
          label: text('caption', say('createsSet'), { tone: 'accent' }),
        };
      const tone = templateChangeOf(deployment) ? 'accent' : 'plain';
      return {
        ...ends,
        style: 'path',
        tone,
        addedIn: 'template',
        label: text('caption', say(tone === 'accent' ? 'rollsBack' : 'current'), { tone }),
      };
    });
  const tree = column([deploymentCard(facts, container, context, isDense), sets], {
    gap: isDense || rollout ? 26 : 42,
  });
  return {
    root: column(
      [tree, rollout && rolloutChart(rollout, container, hasStacks), actorsItem(actors, true)],
      { gap: hasStacks ? 7 : 4 },
    ),
    links,
  };
}

function strategyItem({ object, first = object }: History<Deployment>): Item {
  const [now, before] = [object, first].map(({ spec }) => spec.strategy?.rollingUpdate);
  if (!now) return text('value', 'Recreate', { field: { path: 'spec.strategy.type' } });
  const limits = (['maxSurge', 'maxUnavailable'] as const).map((name) =>
    row([text('caption', name), ...valueItems(now[name] ?? '', before?.[name], 'template')], {
      names: [name],
      field: { path: `spec.strategy.rollingUpdate.${name}` },
      gap: 4,
    }),
  );
  return row(limits, { gap: 16 });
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
  isDense: boolean,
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
      row([heading(object, isDense ? 16 : undefined), !isDense && template, ...counts], {
        gap: isDense ? 14 : 26,
      }),
      isDense && template,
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
      padding: [12, isDense ? 3 : 6],
      gap: isDense ? 1 : 3,
      badge: deployment.first ? undefined : 'applied',
    },
  );
}

function podPill(
  pod: History<Pod>,
  { rollout, current }: Revisions,
  context: FormContext,
  isDense: boolean,
): Group {
  const { tone, word } = stateOf(pod, context);
  const deletion = deletionOf(pod);
  const removedIn = deletion && deletionCause(deletion);
  const name = isDense ? text('name', shortName(pod.object, 16)) : heading(pod.object);
  const sign = text('caption', tone === 'ready' ? '✓' : '…', { tone });
  const isUsual = tone === 'ready' || tone === 'waiting';
  return box(
    'pod',
    [
      row([name, isUsual && sign], { gap: 4 }),
      !isUsual && (removedIn ? { ...word, addedIn: removedIn, badge: removedIn } : word),
    ],
    {
      ...partOf(pod.object, context),
      tone,
      removedIn,
      addedIn: pod.first
        ? undefined
        : rollout
          ? 'rolled'
          : current?.holder.first
            ? 'replicaset-scaled'
            : 'replicaset-created',
      padding: [9, rollout || isDense ? 2 : 5],
      gap: 0,
    },
  );
}

function podItems(
  tally: Tally,
  facts: Revisions,
  context: FormContext,
  { pods: place, isDense = false }: Options,
): Items {
  // The Pods that a rollout replaced are in its chart.
  const pods = tally.pods.filter(
    (pod) => isActive(pod) || (!facts.rollout && tally.pods.length <= 2),
  );
  const refusal = refusalText(tally, context);
  const note = refusal
    ? { ...refusal, badge: 'refused' }
    : pods.length === 0 &&
      text('caption', say('noPods'), { addedIn: tally.foundBefore > 0 ? afterReplay : undefined });
  if (place === 'counted') {
    const unusual = pods.find((pod) => sortOfPod(pod) <= 1);
    const ready = readyIn(tally);
    return [
      (ready > 0 || (!note && !unusual)) &&
        text('caption', say('readyPods', ready), { tone: ready > 0 ? 'ready' : 'waiting' }),
      unusual && podPill(unusual, facts, context, true),
      note,
    ];
  }
  const isKept =
    !isDense &&
    tally.found > 0 &&
    tally.changes.length === 0 &&
    tally === facts.current &&
    templateChangeOf(facts.deployment);
  const shown = sampleOf(pods, facts.rollout ? 3 : 5, sortOfPod);
  return [
    ...shown.map((pod) => podPill(pod, facts, context, isDense)),
    moreItem(pods.length - shown.length),
    isKept && text('caption', say('unchanged'), { tone: 'ready' }),
    note,
  ];
}

function setCard(
  tally: Tally,
  facts: Revisions,
  container: number,
  context: FormContext,
  options: Options,
): Group {
  const { object, first } = tally.holder;
  const { isDense = false } = options;
  const image = imageOf(tally, container);
  const removedIn = tally.isDeleted ? 'replicaset-deleted' : undefined;
  const addedIn = first ? undefined : 'replicaset-created';
  const scaledIn = facts.rollout ? 'rolled' : 'replicaset-scaled';
  const about = [
    context.fields.has('revisions') &&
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
      : row([...wantedItems(tally.wanted, first && sizeOf(first), scaledIn)], { gap: 4 }),
  ];
  const pods =
    !removedIn && column(podItems(tally, facts, context, options), { gap: 3, keepsSize: true });
  const isBeside =
    options.pods === 'beside' && pods && pods.items.some(({ type }) => type === 'group');
  const title = isDense
    ? text('caption', object.kind)
    : { ...heading(object), columns: facts.rollout ? 2 : 1, gap: [7, 0] as const };
  const hasRoomForTitle = options.hasStacks === true || !context.fields.has('revisions');
  const gap = facts.rollout || isDense ? 1 : 6;
  return box(
    'card',
    isBeside
      ? [row([column([title, ...about], { gap }), pods], { gap: 12 })]
      : [hasRoomForTitle && title, ...about, pods],
    {
      ...partOf(object, context),
      padding: isDense ? [6, 4] : [12, gap + 4],
      gap,
      addedIn,
      removedIn,
      badge: removedIn ?? addedIn,
      grows: true,
    },
  );
}
