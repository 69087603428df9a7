/** Draws connections between Pods, and the NetworkPolicies that stand between them. */
import { appliesTo, rootChain, rulesOf } from '../../../../addons/policy-rules.ts';
import { formatLabelSelector } from '../../../../api/selectors.ts';
import type {
  LabelSelector,
  NetworkPolicy,
  NetworkPolicyPeer,
  Pod,
} from '../../../../api/types.gen.ts';
import { box, column, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import { resultOf } from '../../../diagrams/request-path/result.ts';
import { ipOf } from '../../../diagrams/request-path/services.ts';
import type { TracedRequest } from '../../../diagrams/request-path/tracker.ts';
import type { ConnectionReading } from '../../connection-reader.ts';
import type { Form, FormContext } from '../../form.ts';
import { outlineCard } from '../../cards.ts';
import { heading, labelPair, partOf, shortLabel, shortName } from '../../object-items.ts';
import {
  allOf,
  missingBox,
  namedOf,
  onlyInLessons,
  requestsOfStep,
  tight,
  verdictText,
  wayOf,
} from './shared.ts';

interface Client {
  readonly pod: Pod;
  /** Undefined if it has not tried. */
  readonly hasPassed: boolean | undefined;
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
  async function hasPassed(pod: Pod): Promise<boolean | undefined> {
    if (fields.has('verdict'))
      return server && pod.status?.podIP && portOf(server, context)
        ? (await askNodes(pod, server, context)).every((node) => node?.isAccepted !== false)
        : undefined;
    const call = sentBy(pod).findLast((each) =>
      each.call?.packet.hops.some(({ dst }) => ipOf(dst) === server?.status?.podIP),
    )?.call;
    return call && call.arrival !== undefined;
  }
  const clients = await Promise.all(
    others
      .flatMap((each) => podsOf(each, observer).slice(0, 1))
      .map(async (pod) => ({ pod, hasPassed: await hasPassed(pod) })),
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
  return box('card', [heading(policy), selects, ...lines], {
    ...partOf(policy, context),
    ...tight,
    gap: 2,
  });
}

function policiesBox({ context, enforcer }: Facts, isBrief: boolean): Group {
  const cards = [
    ...namedOf<NetworkPolicy>('NetworkPolicy', context).map((each) => policyBox(each, context)),
    ...context.outlines
      .filter(({ kind }) => kind === 'NetworkPolicy')
      .map((one) => outlineCard(one)),
  ];
  const items = [
    ...(cards.length > 0
      ? cards.slice(isBrief ? -1 : 0)
      : [missingBox('none', say('missing', 'NetworkPolicy'))]),
    context.fields.has('enforcer') &&
      verdictText(!!enforcer, enforcer ? say('enforcedBy', enforcer) : say('notEnforced')),
  ];
  return box('area', items, { id: 'policies', padding: [7, 7], gap: 5, keepsSize: true });
}

function podItem(pod: Pod, context: FormContext, more: Item | false, isBrief: boolean): Group {
  const { namespace = '', labels = {} } = pod.metadata;
  const [label] = Object.entries(labels);
  const items = [
    text('name', shortName(pod, 14)),
    !isBrief && label && labelPair(...label),
    !isBrief && namespace !== 'default' && text('caption', say('inNamespace', namespace)),
    more,
  ];
  return box('pod', items, { ...partOf(pod, context), padding: [8, 3], gap: 0 });
}

function arrange(facts: Facts, axis: 'x' | 'y', isBrief = false): Arrangement {
  const { context, server, clients, hasResolved } = facts;
  const { fields } = context;
  const port = fields.has('port') ? portOf(server, context) : undefined;
  const resultText = (hasPassed: boolean | undefined): Item | false =>
    hasPassed !== undefined && verdictText(hasPassed, say(hasPassed ? 'allowed' : 'blocked'));
  // With the DNS, each destination has its own result.
  const hasDns = fields.has('dns');
  const hasArrived = clients.some(({ hasPassed }) => hasPassed) || undefined;
  const serverLine = hasDns
    ? resultText(clients[0]?.hasPassed)
    : port !== undefined && text('caption', say('listensOn', String(port)), { tone: 'network' });
  const passed = fields.has('verdict') ? 'allowed' : 'answered';
  const left = clients.map(({ pod, hasPassed }): Group => ({
    ...podItem(
      pod,
      context,
      !hasDns &&
        clients.length < 3 &&
        hasPassed !== undefined &&
        verdictText(hasPassed, say(hasPassed ? passed : 'blocked')),
      isBrief,
    ),
    ...(!hasDns && hasPassed !== undefined && ({ tone: hasPassed ? 'ready' : 'failed' } as const)),
  }));
  const right = [
    server && podItem(server, context, serverLine, isBrief),
    hasDns &&
      box('pod', [text('title', say('clusterDns')), resultText(hasResolved)], {
        id: 'dns',
        ...tight,
      }),
  ];
  const links: Link[] = clients.map(({ pod, hasPassed }) => ({
    from: partOf(pod, context).id,
    to: 'policies',
    axis,
    ...wayOf(hasPassed),
    tone: hasPassed === false ? 'failed' : undefined,
  }));
  if (server)
    links.push({ from: 'policies', to: partOf(server, context).id, axis, ...wayOf(hasArrived) });
  if (hasDns) links.push({ from: 'policies', to: 'dns', axis, ...wayOf(hasResolved) });
  const [along, across] = axis === 'x' ? [row, column] : [column, row];
  const side = { gap: 6, keepsSize: true };
  return {
    root: along([across(left, side), policiesBox(facts, isBrief), across(right, side)], {
      gap: axis === 'x' ? 46 : 22,
    }),
    links,
  };
}

export const policy: Form = {
  title: say('policyTitle'),
  appliesTo: onlyInLessons,
  async draw(context) {
    const facts = await readFacts(context);
    const arrangements = [arrange(facts, 'x'), arrange(facts, 'y'), arrange(facts, 'y', true)];
    return { arrangements, moments: [] };
  },
};
