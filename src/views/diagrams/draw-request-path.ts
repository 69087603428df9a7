/** Draws a request's result, and its steps inside the machines that it passed. */
import { box, chain, column, type Items, row, text } from '../../lib/picture/items.ts';
import { list, moreText } from '../../lib/picture/list.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import type { Frame, Group, Item } from '../../lib/picture/picture.ts';
import { say as common } from '../../lib/picture/words/all-forms.ts';
import { type PlainWord, say } from '../../lib/picture/words/diagrams.ts';
import type { Causes } from '../diagnosis/diagnosis.ts';
import { nodeCard } from '../pictures/cards.ts';
import type { DiagramForm } from './builder.ts';
import { ageText, cut, earlierOptions, line, verdict } from './items.ts';
import { hasRequests, readRequestPaths } from './request-path.ts';
import type { PathProblem, PathStep, RequestPath, ServiceStep } from './request-path-data.ts';

type Hop = Exclude<PathStep, { type: 'link' }>;

export const requestPath: DiagramForm = {
  appliesTo: ({ kind, object }, source) =>
    kind === 'Service' || kind === 'Ingress' || hasRequests(object, source),

  async draw({ subject, option, world }) {
    const requests = await readRequestPaths(subject?.object, world);
    const request = requests[Number(option)] ?? requests[0];
    if (request === undefined) return undefined;
    return {
      root: column([headline(request, world.now), machines(request.steps), tally(request)], {
        gap: 'wide',
      }),
      options: earlierOptions(requests.length),
      problem: request.steps.find((step) => step.type === 'problem'),
    };
  },
};

function headline({ title, result, at }: RequestPath, now: number): Group {
  const answer = result.type === 'answered' ? result : undefined;
  const isGood = answer ? !answer.isError : result.type === 'connected';
  return line([
    cut('focus', title, 48),
    verdict(result.type === 'waiting' ? undefined : isGood, answer?.status || say(result.type)),
    !!answer?.by && text('caption', say('from', answer.by), { priority: 'medium' }),
    ageText(now - at),
  ]);
}

function machines(steps: readonly PathStep[]): Group {
  const visits: { machine: string; cards: Item[]; link?: Phrase }[] = [];
  let count = 0;
  for (const step of steps) {
    let visit = visits.at(-1);
    if (visit?.machine !== step.machine || visit.link)
      visits.push((visit = { machine: step.machine, cards: [] }));
    if (step.type === 'link') visit.link = say(step.by);
    else visit.cards.push(hopCard(step, (count += 1)));
  }
  return chain(
    visits.flatMap(({ machine, cards, link }, index) => [
      nodeCard(machine, [column(cards, { wraps: 'rows' })], { id: `visit/${index}`, role: false }),
      index < visits.length - 1 && {
        style: 'path' as const,
        label: link === undefined ? undefined : text('caption', link, { priority: 'medium' }),
      },
    ]),
  );
}

function hopCard(step: Hop, number: number): Group {
  const card = (frame: Frame, title: Items, rows: Items = []): Group =>
    box(frame, [row([text('caption', `${number}.`), line(title)]), ...rows], {
      padding: 'slim',
      tone: step.type === 'problem' ? 'failed' : undefined,
    });
  const named = (kind: string, name: string): Items => [
    text('caption', kind, { priority: 'high' }),
    cut('name', name, 28, { names: [name] }),
  ];
  switch (step.type) {
    case 'client':
    case 'server': {
      const address = text('value', step.address, { tone: 'network' });
      if (step.pod)
        return card('pod', [...named('Pod', step.pod), { ...address, priority: 'low' }]);
      return card('card', [step.type === 'client' && text('name', step.program), address]);
    }
    case 'source':
    case 'destination':
      return card('card', [text('caption', say(step.type)), text('value', step.to)]);
    case 'dns': {
      const server = text('value', step.server, { priority: 'low' });
      const lookups = list(
        step.lookups,
        ({ name, answer, isFound }) =>
          line([
            cut('value', name, 44),
            verdict(isFound || undefined, answer || say('unanswered')),
          ]),
        { columns: 1, places: 4, wraps: undefined, sortOf: ({ isFound }) => Number(!isFound) },
      );
      return card('card', [text('caption', say('dns')), server], [lookups]);
    }
    case 'service':
      return card('virtual', [...named('Service', step.name), calledBy(step)], [endpoints(step)]);
    case 'ingress':
      return card('card', named(step.kind ?? 'Ingress', step.name), [
        line([cut('value', step.rule, 36), cut('value', `→ ${step.service}`, 28)]),
      ]);
    case 'problem':
      return card('card', [verdict(false, labelOf(step))]);
  }
}

function calledBy({ by, address }: ServiceStep): Item {
  const place = by === 'NodePort' ? address.split(':')[1] : address;
  return by === 'endpoints'
    ? text('caption', say('viaEndpoints'), { priority: 'medium' })
    : text('value', `${by} ${place}`, { priority: 'medium' });
}

const endpoints = ({ endpoints: all, more }: ServiceStep): Group | false =>
  all.length > 0 &&
  list(
    all,
    ({ name, isReady, isChosen }) =>
      row([
        cut('value', isChosen ? `→ ${name}` : name, 26, { tone: isChosen ? 'accent' : 'quiet' }),
        !isReady && text('caption', common('notReady'), { tone: 'warning' }),
      ]),
    {
      columns: 2,
      sortOf: ({ isChosen, isReady }) => (isChosen ? 0 : isReady ? 2 : 1),
      after: [moreText(more)],
    },
  );

/** The short names of causes. The others that take no values are about a proxy's rules. */
const labels: Partial<Record<keyof Causes, PlainWord>> = {
  nameUnresolved: 'unknownName',
  dnsError: 'dnsError',
  noReadyEndpoint: 'noEndpoints',
  selectorMatchesNothing: 'noEndpoints',
  serviceWithoutSelector: 'noEndpoints',
  endpointsNotApplied: 'noEndpoints',
  noLocalEndpoint: 'noLocalEndpoint',
  referenceNotGranted: 'invalidBackend',
  addressUnused: 'unknownAddress',
  routeMissing: 'noRoute',
  addressOnlyInCluster: 'noRouteIn',
  serviceRuleMissing: 'noNodeRule',
  serviceIgnoresPing: 'noPingRule',
  machineCableCut: 'linkDown',
  machinePoweredOff: 'off',
  networkPartitioned: 'partition',
  packetLost: 'packetLost',
  firewallBlocks: 'firewall',
  packetDropped: 'dropped',
};

function labelOf({ recorded: { cause, chain: objects }, isReply }: PathProblem): Phrase {
  if (isReply) return say('replyDropped');
  switch (cause.is) {
    case 'policyBlocksRequest':
      return `NetworkPolicy ${objects.map(({ name }) => name).join(', ')}`;
    case 'servicePortUnknown':
    case 'backendPortUnknown':
      return say('noPort', `${cause.wanted}`);
    case 'podPortClosed':
      return say('portClosed', `${cause.wanted}`);
    case 'machinePortClosed':
    case 'listensOnLoopback':
      return say('portClosed', `${cause.port}`);
    case 'routeTargetMissing':
      return say('noSuch', cause.kind);
    case 'proxyResponse':
      return `HTTP ${cause.status}`;
    default:
      return say(labels[cause.is] ?? 'noRule');
  }
}

function tally({ tally: counts }: RequestPath): Group | false {
  const total = counts.reduce((sum, { count }) => sum + count, 0);
  const answers = list(
    counts,
    ({ name, count }) =>
      row([
        name ? cut('value', name, 24) : verdict(false, say('failed')),
        text('name', `×${count}`),
      ]),
    { places: 5, gap: 'wide' },
  );
  return total > 1 && line([text('caption', say('tally', total)), answers], { priority: 'high' });
}
