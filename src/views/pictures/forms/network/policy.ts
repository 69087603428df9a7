/** Draws connections between Pods, and the NetworkPolicies that stand between them. */
import { appliesTo, rootChain, rulesOf } from '../../../../addons/policy-rules.ts';
import { formatLabelSelector } from '../../../../api/selectors.ts';
import type {
  LabelSelector,
  NetworkPolicy,
  NetworkPolicyPeer,
  Pod,
} from '../../../../api/types.gen.ts';
import { box, column, type Items, row, text } from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group, Item, Moment, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { say as sayService } from '../../../../lib/picture/words/service.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import { resultOf } from '../../../diagrams/request-path/result.ts';
import { ipOf } from '../../../diagrams/request-path/services.ts';
import type { Exchange, TracedRequest } from '../../../diagrams/request-path/tracker.ts';
import type { ConnectionReading } from '../../connection-reader.ts';
import type { FormContext } from '../../form.ts';
import { objectCard, outlineCard, podCard } from '../../cards.ts';
import { labelPair, partOf, shortLabel } from '../../object-items.ts';
import {
  allOf,
  missingBox,
  namedOf,
  networkForm,
  requestMoments,
  requestsOfStep,
  verdictText,
  wayOf,
} from './shared.ts';

interface Client {
  readonly pod: Pod;
  /** Undefined if it has not tried. */
  readonly hasPassed: boolean | undefined;
  /** Its latest request to the server. */
  readonly call: Exchange | undefined;
}

interface Facts {
  readonly context: FormContext;
  readonly server: Pod | undefined;
  readonly clients: readonly Client[];
  readonly hasResolved: boolean | undefined;
  /** The add-on that enforces policies. */
  readonly enforcer: string | undefined;
}

const portOf = (pod: Pod | undefined, { observer }: FormContext): number | undefined =>
  observer.runtime.get(pod?.metadata.uid ?? '')?.listening?.[0];

/** Returns the finished requests since a policy last changed. */
function currentRequests(context: FormContext): TracedRequest[] {
  const versionsOf = (all: Iterable<NetworkPolicy>): string =>
    [...all]
      .map(({ metadata }) => metadata.resourceVersion)
      .toSorted()
      .join();
  const now = versionsOf(allOf('NetworkPolicy', context));
  return requestsOfStep(context).filter(
    (request) =>
      versionsOf(request.cluster.of<NetworkPolicy>('NetworkPolicy').values()) === now &&
      resultOf(request, context.world.now).type !== 'waiting',
  );
}

/** Asks the policies' chains on the nodes of both Pods about a connection between them. */
function askNodes(
  from: Pod,
  to: Pod,
  context: FormContext,
): Promise<(ConnectionReading | undefined)[]> {
  const [src = '0.0.0.0', dst = '0.0.0.0'] = [from.status?.podIP, to.status?.podIP];
  const query = {
    type: 'connection',
    chain: rootChain,
    src,
    dst,
    dport: portOf(to, context) ?? 0,
  } as const;
  return Promise.all(
    [from, to].map(
      async (pod) =>
        (await context.world.queryMachine(context.observer.machineOf(pod), query))?.connection,
    ),
  );
}

async function readFacts(context: FormContext): Promise<Facts> {
  const { objects, observer, fields } = context;
  const [first, ...others] = objects.filter(({ kind }) => kind !== 'NetworkPolicy');
  const [server] = podsOf(first, observer);
  const example = server ?? allOf<Pod>('Pod', context).find(({ spec }) => spec.nodeName);
  const enforcer = example && (await askNodes(example, example, context))[0]?.enforcer;
  const requests = currentRequests(context);
  const sentBy = ({ metadata }: Pod): TracedRequest[] =>
    requests.filter(({ pod }) => pod?.metadata.uid === metadata.uid);
  async function clientOf(pod: Pod): Promise<Client> {
    const call = sentBy(pod).findLast((each) =>
      each.call?.packet.hops.some(({ dst }) => ipOf(dst) === server?.status?.podIP),
    )?.call;
    if (!fields.has('verdict')) return { pod, call, hasPassed: call && call.arrival !== undefined };
    const nodes =
      server && pod.status?.podIP && portOf(server, context)
        ? await askNodes(pod, server, context)
        : undefined;
    const hasPassed = nodes?.every((node) => node?.isAccepted !== false);
    // A request to another port may have had another result.
    return { pod, hasPassed, call: hasPassed === (call?.arrival !== undefined) ? call : undefined };
  }
  const clients = await Promise.all(
    others.flatMap((each) => podsOf(each, observer).slice(0, 1)).map(clientOf),
  );
  const lookups = clients
    .flatMap(({ pod }) => sentBy(pod))
    .findLast((each) => each.lookups.length > 0)?.lookups;
  const hasResolved = lookups?.some(({ reply }) => reply !== undefined);
  return { context, server, clients, enforcer, hasResolved };
}

function selectorItem(selector: LabelSelector | undefined): Item {
  const written = formatLabelSelector(selector);
  return written === '<none>'
    ? text('caption', say('allPods'))
    : text('pair', shortLabel(written), { names: [written] });
}

function peerItem({ ipBlock, podSelector, namespaceSelector }: NetworkPolicyPeer): Item {
  if (ipBlock) return text('value', ipBlock.cidr);
  const namespace = formatLabelSelector(namespaceSelector)
    .replace('kubernetes.io/metadata.name=', '')
    .replace('<none>', '*');
  return column(
    [
      selectorItem(podSelector),
      namespaceSelector && text('caption', say('inNamespace', namespace)),
    ],
    { gap: 0 },
  );
}

function policyBox(policy: NetworkPolicy, context: FormContext): Group {
  const sides = (['Ingress', 'Egress'] as const).filter((side) => appliesTo(side, policy));
  const lines = sides.flatMap((side): Item[] => {
    const rules = rulesOf(policy, side);
    if (rules.length === 0) return [text('caption', say('allowsNothing', side))];
    return rules.flatMap(({ peers, ports }) => {
      const numbers = [...new Set(ports.flatMap(({ port }) => port ?? []))].join(', ');
      const verb = text('caption', say(side === 'Ingress' ? 'allowsFrom' : 'allowsTo'));
      const items = peers.length > 0 ? peers.map(peerItem) : [text('caption', say('anywhere'))];
      return [
        ...items.map((peer) => row([verb, peer])),
        ...(numbers ? [text('caption', say('onPort', numbers), { tone: 'network' })] : []),
      ];
    });
  });
  const selects = row([text('caption', say('protects')), selectorItem(policy.spec.podSelector)]);
  return objectCard(policy, context, [selects, ...lines]);
}

function policiesBox({ context, enforcer, clients }: Facts): Group {
  const cards = [
    ...namedOf<NetworkPolicy>('NetworkPolicy', context).map((each) => policyBox(each, context)),
    ...context.outlines
      .filter(({ kind }) => kind === 'NetworkPolicy')
      .map((one) => outlineCard(one)),
  ];
  const rows = [
    // The last policy is the one that the step is about.
    ...cards.map((card) => (card === cards.at(-1) ? card : { ...card, priority: 'high' as const })),
    cards.length === 0 && missingBox('none', say('missing', 'NetworkPolicy')),
    context.fields.has('enforcer') &&
      verdictText(!!enforcer, enforcer ? say('enforcedBy', enforcer) : say('notEnforced')),
  ];
  // It spans many clients, so that their arrows do not cross.
  return box('area', rows, { id: 'policies', padding: [7, 7], keepsSize: clients.length < 3 });
}

function peerCard(pod: Pod, context: FormContext, rows: Items): Group {
  const { namespace = '', labels = {} } = pod.metadata;
  const [label] = Object.entries(labels);
  const place =
    namespace !== 'default' && text('caption', say('inNamespace', namespace), { priority: 'high' });
  const facts = row([label && { ...labelPair(...label), priority: 'high' }, place], {
    wraps: 'whole',
  });
  return podCard(pod, context, [facts, ...rows], {
    padding: 'slim',
    gap: 1,
    tone: undefined,
    state: false,
  });
}

function connectionMoments(client: Client | undefined, server: Pod | undefined): Moment[] {
  if (!client?.call || !server) return [];
  const { pod, call, hasPassed } = client;
  return requestMoments(call.at, {
    sent: sayService('sent', pod.metadata.name, call.start.dst),
    answered: hasPassed && say('reached', server.metadata.name),
    failed: !hasPassed && sayService('failedAt', server.metadata.name),
  });
}

export const policy = networkForm(say('policyTitle'), async (context) => {
  const facts = await readFacts(context);
  const { server, clients, hasResolved } = facts;
  const { fields } = context;
  const latest = clients
    .filter(({ call }) => call)
    .toSorted((a, b) => (a.call?.at ?? 0) - (b.call?.at ?? 0))
    .at(-1);
  const resultText = (
    hasPassed: boolean | undefined,
    passed: 'allowed' | 'answered' = 'allowed',
  ): Item | false =>
    hasPassed !== undefined && verdictText(hasPassed, say(hasPassed ? passed : 'blocked'));
  // With the DNS, each destination has its own result.
  const hasDns = fields.has('dns');
  function clientCard(client: Client): Group {
    const { pod, hasPassed } = client;
    const result =
      !hasDns &&
      clients.length < 3 &&
      resultText(hasPassed, fields.has('verdict') ? 'allowed' : 'answered');
    const [sent, ending] = client === latest ? ['sent', hasPassed ? undefined : 'failed'] : [];
    const tone: Tone | undefined =
      hasPassed === undefined ? undefined : hasPassed ? 'ready' : 'failed';
    const card = peerCard(pod, context, [result]);
    const way = { ...wayOf(hasPassed, sent), badge: ending, tone: hasPassed ? undefined : tone };
    return {
      ...card,
      badge: sent,
      tone: hasDns ? undefined : tone,
      links: [{ from: card.id ?? '', to: 'policies', layers: ['clients', 'policies'], ...way }],
    };
  }
  const port = fields.has('port') ? portOf(server, context) : undefined;
  const serverLine = hasDns
    ? resultText(clients[0]?.hasPassed)
    : port !== undefined && text('caption', say('listensOn', String(port)), { tone: 'network' });
  const arrival = wayOf(
    clients.some(({ hasPassed }) => hasPassed) || undefined,
    latest?.hasPassed ? 'answered' : undefined,
  );
  const receivers = [
    server && {
      ...peerCard(server, context, [serverLine]),
      badge: 'answered',
      links: [{ from: 'policies', to: partOf(server, context).id, ...arrival }],
    },
    hasDns &&
      box('pod', [text('title', say('clusterDns')), resultText(hasResolved)], {
        id: 'dns',
        links: [{ from: 'policies', to: 'dns', ...wayOf(hasResolved) }],
      }),
  ];
  const side = { wraps: 'whole', keepsSize: true } as const;
  const callers = list(clients, clientCard, { ...side, id: 'clients', columns: 1, fewest: 2 });
  return {
    root: row([callers, policiesBox(facts), column(receivers, side)], {
      gap: 'links',
      wraps: 'whole',
    }),
    moments: connectionMoments(latest, server),
  };
});
