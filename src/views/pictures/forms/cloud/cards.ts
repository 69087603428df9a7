/** Draws what stands beside the zones: the visitors, the load balancer, the autoscalers and the budget. */
import { metricText } from '../../../../api/kinds/autoscaler-metrics.ts';
import { totalSizeOf } from '../../../../api/node-pool.ts';
import type { PodDisruptionBudget, Service } from '../../../../api/types.gen.ts';
import {
  box,
  briefText,
  type GroupOptions,
  type Items,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import { afterReplay, type Group } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { say as network } from '../../../../lib/picture/words/network.ts';
import { say as placement } from '../../../../lib/picture/words/placement.ts';
import { say as service } from '../../../../lib/picture/words/service.ts';
import { nodeHoursIn, nodeHoursText } from '../../../provider-views.ts';
import { partOf } from '../../object-items.ts';
import { namedOf, stepStartOf, verdictText } from '../network/shared.ts';
import { sumOf } from '../service/tallies.ts';
import type { BalancerFacts, HpaFacts } from './facts.ts';
import { beforeReplay, changedText } from './moments.ts';
import type { Sheet } from './sheet.ts';

const medium = { priority: 'medium' } as const;

const card = (items: Items, options: GroupOptions): Group =>
  box('card', items, { padding: 'slim', gap: 0, ...options });

/** Draws the visitors' results during the step, beside its cost. */
function visitorsCard(sheet: Sheet): Group | false {
  const { context } = sheet;
  const { fields, observer, world, since } = context;
  const hours = nodeHoursIn(observer.provider?.nodeCounts ?? [], stepStartOf(context), world.now);
  const cost =
    fields.has('node-hours') &&
    text('title', say('nodeHours', nodeHoursText(hours)), { names: ['node-hours'] });
  if (!fields.has('visitors'))
    return cost && card([text('caption', say('cost')), cost], { id: 'visitors' });
  const [target] = namedOf<Service>('Service', context);
  const { tallies } = observer.serviceCalls.trafficOf(target?.metadata.uid ?? '', world.now, since);
  const { answered, failed } = sumOf(tallies.values());
  const rate = [...observer.traffic.streams.values()].reduce((sum, each) => sum + each.rate, 0);
  const failures = text('title', service('failures', failed), {
    tone: failed > 0 ? 'failed' : 'quiet',
  });
  return card(
    [
      row([
        text('title', service('visitors')),
        fields.has('rate') &&
          briefText('caption', network('rate', rate), `${rate}/s`, { tone: 'accent' }),
      ]),
      verdictText(true, network('answers', answered)),
      row([failures, cost], { gap: [14, 0], wraps: 'whole' }),
    ],
    { id: 'visitors', names: ['visitors'] },
  );
}

export const balancerId = ({ service: { metadata } }: BalancerFacts): string =>
  `balancer/${metadata.namespace}/${metadata.name}`;

export function balancerCard(facts: BalancerFacts, { moments }: Sheet): Group {
  const { address, addressAt, releasedAt } = facts;
  return card(
    [
      text('title', say('loadBalancer')),
      text('name', address ?? '<pending>', { tone: address ? 'network' : 'waiting' }),
      releasedAt !== undefined &&
        text('caption', common('deleted'), moments.signs('released', releasedAt, facts)),
    ],
    {
      id: balancerId(facts),
      frame: address ? 'card' : 'outline',
      names: ['load-balancer', 'LoadBalancer', 'EXTERNAL-IP', ...(address ? [address] : [])],
      tone: 'network',
      ...moments.signs('address', addressAt, facts),
      removedIn: moments.badge('released', facts) ?? moments.at(releasedAt),
    },
  );
}

function hpaCard(facts: HpaFacts, sheet: Sheet): Group {
  const { hpa, countBefore } = facts;
  const { spec, status } = hpa;
  const count = String(status?.desiredReplicas || (status?.currentReplicas ?? '?'));
  const [metric] = spec?.metrics ?? [];
  const signs = sheet.moments.signs('scaled', facts.scaledAt, facts);
  return card(
    [
      row([
        text('title', 'HPA'),
        metric && text('caption', metricText(metric, status?.currentMetrics?.[0])),
      ]),
      row([text('caption', say('wantedPods')), changedText(count, countBefore?.toString(), signs)]),
      text('caption', say('limits', spec?.minReplicas ?? 1, spec?.maxReplicas ?? 1), medium),
    ],
    { ...partOf(hpa, sheet.context), names: [hpa.kind, 'HPA'] },
  );
}

function budgetCards(sheet: Sheet): Group[] {
  const { context } = sheet;
  return namedOf<PodDisruptionBudget>('PodDisruptionBudget', context).map((budget) => {
    const { currentHealthy = 0, desiredHealthy = 0, disruptionsAllowed = 0 } = budget.status ?? {};
    return card(
      [
        briefText('title', say('budget'), 'PDB', medium),
        text('caption', placement('budgetCounts', currentHealthy, desiredHealthy), medium),
        text('caption', placement('evictionsAllowed', disruptionsAllowed), {
          tone: disruptionsAllowed > 0 ? 'ready' : 'warning',
        }),
      ],
      { ...partOf(budget, context), names: [budget.kind, 'PDB'] },
    );
  });
}

function poolLimitsText({ pool, context }: Sheet): Items[number] {
  if (pool === undefined) return undefined;
  const [now = '', before = now] = [pool, context.changes.before(pool) ?? pool].map(({ spec }) => {
    const { enabled, min = 0, max = 0 } = spec.autoscaling ?? {};
    return enabled ? say('limits', min, max) : say('fixedSize');
  });
  if (JSON.stringify(now) === JSON.stringify(before)) return text('caption', now);
  return row([
    text('caption', before, { removedIn: beforeReplay, priority: 'high' }),
    text('caption', now, { tone: 'accent', addedIn: beforeReplay }),
  ]);
}

function poolCard(sheet: Sheet): Group | false {
  const { pool, context, nodes, moments } = sheet;
  if (pool === undefined || !context.fields.has('pool')) return false;
  const size = totalSizeOf(pool.spec);
  const before = totalSizeOf((context.changes.before(pool) ?? pool).spec);
  const changedAt = context.changes
    .writesOf(pool)
    .find(({ record }) => totalSizeOf((record.object as typeof pool).spec) !== before)?.at;
  // The pool's size changes just before a node comes or goes.
  const addedIn = moments.all.find(({ at }) => at >= (changedAt ?? Infinity))?.id ?? afterReplay;
  const outdated = nodes.filter(
    ({ phase, revision }) => phase !== 'Gone' && revision !== pool.spec.revision,
  );
  const hasRevisions = context.fields.has('revisions');
  return card(
    [
      row([
        text('title', say('pool')),
        hasRevisions && text('caption', say('revision', pool.spec.revision), { priority: 'high' }),
      ]),
      row([text('caption', say('nodes')), changedText(String(size), String(before), { addedIn })]),
      hasRevisions && pool.status?.phase === 'Replacing'
        ? text('caption', say('replaced', Math.max(0, size - outdated.length), size), {
            tone: 'accent',
          })
        : poolLimitsText(sheet),
    ],
    { ...partOf(pool, context), names: [pool.metadata.name, pool.kind, 'node-pool'] },
  );
}

/** Returns the cards from cause to effect. */
export function cardsOf(sheet: Sheet): Group[] {
  const { context, balancers, hpas } = sheet;
  return [
    visitorsCard(sheet),
    ...balancers.map((each) => balancerCard(each, sheet)),
    ...hpas.map((each) => hpaCard(each, sheet)),
    ...(context.fields.has('budget') ? budgetCards(sheet) : []),
    poolCard(sheet),
  ].filter((each) => typeof each === 'object');
}
