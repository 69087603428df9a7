/** Draws what a Service's visitors got during a step, and which Pods served or failed them. */
import { isPodActive } from '../../../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../../../api/object.ts';
import type {
  Deployment,
  HorizontalPodAutoscaler,
  Pod,
  PodDisruptionBudget,
  Service,
} from '../../../../api/types.gen.ts';
import {
  box,
  chain,
  changedValue,
  column,
  foldable,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { Group, Item } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { say as sayService } from '../../../../lib/picture/words/service.ts';
import { byName } from '../../../diagrams/builder.ts';
import { serviceCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted, partOf, shorten } from '../../object-items.ts';
import { momentAt } from '../../shown-moments.ts';
import { isBehind } from '../service/backends.ts';
import type { ServiceTraffic } from '../service/call-log.ts';
import { endpointsOf, specChangedAt } from '../service/facts.ts';
import { sumOf } from '../service/tallies.ts';
import {
  allOf,
  changeMoment,
  missingBox,
  namedOf,
  networkForm,
  nodeBelow,
  readyCountOf,
  stepStartOf,
  verdictText,
} from './shared.ts';
import { groupAlike, groupCard, type PodGroup } from './traffic-pods.ts';

const trafficOf = ({ metadata }: Service, context: FormContext, since = context.since) =>
  context.observer.serviceCalls.trafficOf(metadata.uid, context.world.now, since);

/** The latest `hey` command, and the answers a second since it began. */
function loadTestLines(service: Service, context: FormContext): Item[] {
  const command = context.observer.actions
    .since(stepStartOf(context))
    .findLast(({ type, text: line }) => type === 'line' && line.startsWith('hey '));
  if (!command) return [];
  const { tallies, lastEndedAt = 0 } = trafficOf(service, context, command.at);
  const seconds = (lastEndedAt - command.at) / 1000;
  const rate = Math.round(sumOf(tallies.values()).answered / seconds);
  return [
    text('value', shorten(command.text.replace(/ \S+:\/\/\S+/, ''))),
    ...(seconds > 1 ? [text('title', say('perSecond', rate), { tone: 'accent' })] : []),
  ];
}

function visitorsBox(service: Service, traffic: ServiceTraffic, context: FormContext): Group {
  const { answered, failed } = sumOf(traffic.tallies.values());
  const test = context.fields.has('load-test') ? loadTestLines(service, context) : [];
  const { name, namespace } = service.metadata;
  const rate = [...context.observer.traffic.streams.values()]
    .filter(({ to }) => to?.name === name && to.namespace === namespace)
    .reduce((sum, stream) => sum + stream.rate, 0);
  const [first = 0, last = 0] = traffic.failedBetween ?? [];
  const items = [
    text('title', test.length > 0 ? say('loadTest') : sayService('visitors')),
    ...test,
    rate > 0 &&
      context.fields.has('rate') &&
      text('caption', say('rate', rate), { tone: 'accent' }),
    verdictText(true, say('answers', answered)),
    text('title', sayService('failures', failed), {
      tone: failed > 0 ? 'failed' : 'quiet',
      badge: 'failed',
    }),
    failed > 0 &&
      context.fields.has('times') &&
      text('caption', say('failuresLasted', Math.ceil((last - first) / 1000))),
  ];
  return box('card', items, { id: 'visitors', keepsSize: true });
}

function readyCard(service: Service, context: FormContext, badge?: string): Group {
  const ready = readyCountOf(service, context);
  const unserved = trafficOf(service, context).tallies.get('')?.failed ?? 0;
  const items = [
    text('caption', say('readyPods', ready), { tone: ready === 0 ? 'failed' : undefined, badge }),
    unserved > 0 && verdictText(false, say('noEndpoint', unserved)),
  ];
  return serviceCard(service, context, items, { keepsSize: true, tone: 'network' });
}

/** The objects that are meant to protect the Pods. */
function safeguardBoxes(context: FormContext): Group[] {
  const { fields, changes } = context;
  const boxOf = (object: ApiObject, title: string, ...lines: (Item | false)[]): Group =>
    box('card', [text('caption', title), ...lines], {
      ...partOf(object, context),
      wraps: 'whole',
      keepsSize: true,
    });
  const budgets = namedOf<PodDisruptionBudget>('PodDisruptionBudget', context).map((each) => {
    const field = each.spec?.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable';
    const [now = '', before = now] = [each, changes.before(each)].map(
      (one) =>
        one &&
        Object.entries(one.spec?.selector?.matchLabels ?? {})
          .map((pair) => pair.join('='))
          .join(','),
    );
    const selector =
      now !== before &&
      row([
        text('caption', 'selector'),
        text('value', shorten(before), { removedIn: 'changed' }),
        text('value', `→ ${shorten(now)}`, { tone: 'accent' }),
      ]);
    return boxOf(each, each.kind, text('name', `${field}: ${each.spec?.[field]}`), selector);
  });
  const spreads = namedOf<Deployment>('Deployment', context).flatMap((each) =>
    (each.spec.template.spec?.topologySpreadConstraints ?? [])
      .slice(0, 1)
      .map(({ maxSkew }) =>
        boxOf(each, 'topologySpreadConstraints', text('name', `maxSkew: ${maxSkew}`)),
      ),
  );
  const autoscalers = namedOf<HorizontalPodAutoscaler>('HorizontalPodAutoscaler', context).map(
    (each) => {
      const [now = '', before] = [each, changes.before(each)].map(
        (one) => one && String(one.spec?.minReplicas),
      );
      const minimum = changedValue(text('name', now), before, 'changed');
      return boxOf(each, each.kind, row([text('value', 'minReplicas'), minimum]));
    },
  );
  const noBudget = missingBox('budget', say('missing', 'PodDisruptionBudget'));
  return [
    ...(fields.has('budget') ? (budgets.length > 0 ? budgets : [noBudget]) : []),
    ...(fields.has('spread') ? spreads : []),
    ...(fields.has('autoscaler') ? autoscalers : []),
  ];
}

/** The Pods, on their nodes if the subject asks for that. When room is short, those that are alike share a card. */
function podsArea(services: readonly [Service, ...Service[]], context: FormContext): Group {
  const { fields, changes, machines } = context;
  const [service] = services;
  const tallies = new Map(services.flatMap((each) => [...trafficOf(each, context).tallies]));
  const pods = [...changes.deleted.toSorted(byName), ...allOf('Pod', context)]
    .filter((each): each is Pod => each.kind === 'Pod')
    .filter((pod) => services.some((each) => isBehind(each, pod)));
  const nodeOf = ({ spec }: Pod): string => (fields.has('node') && spec.nodeName) || '';
  const cardOf = (group: PodGroup): Group =>
    groupCard(
      group,
      tallies,
      isBehind(service, group[0]) ? partOf(service, context).id : undefined,
      context,
    );
  const isCurrent = ([pod]: PodGroup): boolean => isPodActive(pod) && !isDeleted(pod, context);
  const places = [...new Set([...machines, ...pods.map(nodeOf)])].toSorted().map((node) => {
    const own = pods.filter((pod) => nodeOf(pod) === node);
    const groups = groupAlike(own, context);
    const [main] = groups.toSorted((a, b) => Number(isCurrent(b)) - Number(isCurrent(a)));
    const fewest = column([main && cardOf(main), moreText(own.length - (main?.length ?? 0))]);
    const cards = foldable(
      'low',
      row(own.map((pod) => cardOf([pod]))),
      foldable('high', row(groups.map(cardOf)), fewest),
    );
    return node
      ? nodeBelow(node, [own.length > 0 ? cards : text('caption', say('noPodHere'))], context)
      : cards;
  });
  return row(places, { id: 'pods', keepsSize: true });
}

export const traffic = networkForm(say('trafficTitle'), (context) => {
  const { fields } = context;
  const [service, ...rest] = namedOf<Service>('Service', context);
  if (!service) return { root: missingBox('service', say('missing', 'Service')), moments: [] };
  const others = fields.has('dependencies') ? rest : [];
  const seen = trafficOf(service, context);
  const pods = podsArea([service, ...(fields.has('node') ? others : [])], context);
  const dependencies = (fields.has('node') ? [] : others).map((each): Group => {
    const card = readyCard(each, context);
    return { ...card, links: [{ from: 'pods', to: card.id ?? '', style: 'dashed', axis: 'x' }] };
  });
  const front = chain(
    [
      visitorsBox(service, seen, context),
      { style: 'path' },
      readyCard(service, context, 'endpoints'),
    ],
    { wraps: undefined, keepsSize: true },
  );
  const back = row([pods, dependencies.length > 0 && column(dependencies)], { gap: 'links' });
  const safeguards = safeguardBoxes(context);
  const { now, changedAt } = endpointsOf(service, service.spec.ports?.[0], context);
  const [autoscaler] = namedOf('HorizontalPodAutoscaler', context);
  return {
    root: foldable(
      'low',
      column([row([front, ...safeguards], { gap: 'wide' }), back], { gap: 'links' }),
      column([column([front, back], { gap: 'links' }), ...safeguards]),
    ),
    moments: [
      ...changeMoment(autoscaler, autoscaler && specChangedAt(autoscaler, context)),
      ...momentAt('failed', seen.failedBetween?.[0], say('firstFailure')),
      ...momentAt('endpoints', changedAt, sayService('found', now.length)),
    ],
  };
});
