/** Draws what a Service's visitors got during a step, and which Pods served or failed them. */
import { isPodActive, isPodReady } from '../../../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../../../api/object.ts';
import type {
  Deployment,
  HorizontalPodAutoscaler,
  Pod,
  PodDisruptionBudget,
  Service,
} from '../../../../api/types.gen.ts';
import { box, changedValue, column, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { say as sayService } from '../../../../lib/picture/words/service.ts';
import { byName } from '../../../diagrams/builder.ts';
import type { Form, FormContext } from '../../form.ts';
import { heading, isDeleted, partOf, shorten } from '../../object-items.ts';
import { isBehind } from '../service/backends.ts';
import type { ServiceTraffic } from '../service/call-log.ts';
import { nodeHeading } from '../service/caller-items.ts';
import {
  allOf,
  missingBox,
  namedOf,
  onlyInLessons,
  readyCountOf,
  stepStartOf,
  tight,
  verdictText,
} from './shared.ts';
import { groupAlike, groupBox, type PodGroup, sumOf } from './traffic-pods.ts';

const card = { ...tight, keepsSize: true };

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
    text('title', sayService('failures', failed), { tone: failed > 0 ? 'failed' : 'quiet' }),
    failed > 0 &&
      context.fields.has('times') &&
      text('caption', say('failuresLasted', Math.ceil((last - first) / 1000))),
  ];
  return box('card', items, { id: 'visitors', ...card });
}

function serviceBox(service: Service, context: FormContext): Group {
  const ready = readyCountOf(service, context);
  const unserved = trafficOf(service, context).tallies.get('')?.failed ?? 0;
  const items = [
    heading(service),
    text('caption', say('readyPods', ready), { tone: ready === 0 ? 'failed' : undefined }),
    unserved > 0 && verdictText(false, say('noEndpoint', unserved)),
  ];
  return box('virtual', items, { ...partOf(service, context), ...card, tone: 'network' });
}

/** The objects that are meant to protect the Pods. */
function safeguardBoxes(context: FormContext): Group[] {
  const { fields, changes } = context;
  const boxOf = (object: ApiObject, title: string, line: Item): Group =>
    box('card', [text('caption', title), line], { ...partOf(object, context), ...card });
  const budgets = namedOf<PodDisruptionBudget>('PodDisruptionBudget', context).map((each) => {
    const field = each.spec?.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable';
    return boxOf(each, each.kind, text('name', `${field}: ${each.spec?.[field]}`));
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

function nodeBox(name: string, boxes: readonly Group[], { observer }: FormContext): Group {
  const isOn = observer.machines.get(name)?.isOn !== false;
  const state = isOn
    ? observer.nodeOn(name)?.spec?.unschedulable &&
      text('caption', say('cordoned'), { tone: 'warning' })
    : text('caption', say('poweredOff'), { tone: 'failed' });
  const pods = boxes.length > 0 ? row(boxes, { gap: 6 }) : text('caption', say('noPodHere'));
  return box('machine', [pods, row([nodeHeading(name), state])], {
    id: `machine/${name}`,
    key: `machine/${name}`,
    names: [name],
    tone: isOn ? undefined : 'failed',
    padding: [8, 7],
    gap: 4,
  });
}

interface Size {
  readonly isGrouped?: boolean;
  /** Whether the safeguards are below the Pods. */
  readonly isStacked?: boolean;
  /** Whether it leaves out the Pods that are being deleted, or are gone. */
  readonly isCurrent?: boolean;
  /** Whether it draws only the visitors and the Services. */
  readonly isBrief?: boolean;
}

const sizes: readonly Size[] = [
  {},
  { isStacked: true },
  { isGrouped: true },
  { isGrouped: true, isStacked: true },
  { isGrouped: true, isCurrent: true },
  { isGrouped: true, isCurrent: true, isStacked: true },
  { isBrief: true, isStacked: true },
];

function arrange(service: Service, context: FormContext, size: Size): Arrangement {
  const { fields, changes, machines } = context;
  const others = fields.has('dependencies') ? namedOf<Service>('Service', context).slice(1) : [];
  const drawn = fields.has('node') ? [service, ...others] : [service];
  const tallies = new Map(drawn.flatMap((each) => [...trafficOf(each, context).tallies]));
  const pods = [...changes.deleted.toSorted(byName), ...allOf('Pod', context)]
    .filter((each): each is Pod => each.kind === 'Pod' && !size.isBrief)
    .filter((pod) => drawn.some((each) => isBehind(each, pod)))
    .filter((pod) => !size.isCurrent || (isPodActive(pod) && !isDeleted(pod, context)));
  const groups = size.isGrouped ? groupAlike(pods, context) : pods.map((pod): PodGroup => [pod]);
  const boxesOf = (some: readonly PodGroup[]): Group[] =>
    some.map((each) => groupBox(each, tallies, context));
  const nodeOf = ([pod]: PodGroup): string => (fields.has('node') && pod.spec.nodeName) || '';
  const places = [...new Set([...(size.isBrief ? [] : machines), ...groups.map(nodeOf)])]
    .toSorted()
    .map((name) => {
      const boxes = boxesOf(groups.filter((each) => nodeOf(each) === name));
      return name ? nodeBox(name, boxes, context) : row(boxes, { gap: 8 });
    });
  const { id } = partOf(service, context);
  const links: Link[] = [
    { from: 'visitors', to: id, style: 'path', axis: 'x' },
    ...groups
      .filter(([pod]) => isPodActive(pod) && isPodReady(pod) && isBehind(service, pod))
      .filter(([pod]) => !isDeleted(pod, context))
      .map(([pod]): Link => ({
        from: id,
        to: partOf(pod, context).id,
        style: 'possible',
        axis: 'y',
      })),
  ];
  const safeguards = safeguardBoxes(context);
  const dependencies = others.map((each) => serviceBox(each, context));
  if (!fields.has('node') && pods.length > 0)
    for (const { id: to = '' } of dependencies)
      links.push({ from: 'pods', to, style: 'dashed', axis: 'x' });
  const top = [
    visitorsBox(service, trafficOf(service, context), context),
    serviceBox(service, context),
  ];
  const beside = size.isStacked ? [] : safeguards;
  const below = size.isStacked ? safeguards : [];
  const backends = row(places, { id: 'pods', gap: 10, keepsSize: true });
  const root = column(
    [
      row([...top, ...beside], { gap: 30 }),
      column(
        [
          row([backends, ...(fields.has('node') ? [] : dependencies)], { gap: 26 }),
          below.length > 0 && row(below),
        ],
        { gap: 8 },
      ),
    ],
    { gap: 34 },
  );
  return { root, links };
}

export const traffic: Form = {
  title: say('trafficTitle'),
  appliesTo: onlyInLessons,
  draw(context) {
    const [service] = namedOf<Service>('Service', context);
    const arrangements = service
      ? sizes.map((size) => arrange(service, context, size))
      : [{ root: missingBox('service', say('missing', 'Service')), links: [] }];
    return { arrangements, moments: [] };
  },
};
