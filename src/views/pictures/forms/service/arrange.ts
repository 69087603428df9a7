/** Arranges a Service: above its Pods, or on the way of a request. */
import {
  box,
  briefText,
  chain,
  column,
  foldable,
  grid,
  type Items,
  row,
  type Step,
  text,
} from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group, Link, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import { ipOf } from '../../../diagrams/request-path/services.ts';
import { nodeCard, podCard } from '../../cards.ts';
import { shorten } from '../../object-items.ts';
import {
  backendCard,
  backendLink,
  backendList,
  noPodsBox,
  outcomeText,
  sortOfBackend,
  tallyItem,
} from './backend-items.ts';
import type { Backend } from './backends.ts';
import type { Caller } from './call.ts';
import type { Ping, Rule, ServiceFacts } from './facts.ts';
import { portTexts, subjectCard } from './service-card.ts';

export function arrangeService(facts: ServiceFacts): Group {
  const { service, context, access, rule } = facts;
  if (service?.spec.type === 'ExternalName') return alias(facts, service.spec.externalName ?? '');
  if (context.path === undefined) return tree(facts);
  if (access.by === 'endpoints') return direct(facts);
  return rule ? throughRule(facts, rule) : throughPorts(facts);
}

/** An ExternalName Service is only a DNS record. */
function alias(facts: ServiceFacts, name: string): Group {
  const service = subjectCard({ ...facts, port: undefined });
  const field = { path: 'spec.externalName', uid: service.key ?? '' };
  const rows = [
    text('caption', 'externalName'),
    text('name', shorten(name, 44), { names: [name], field }),
  ];
  const label = text('caption', say('alias'));
  return chain([
    service,
    { style: 'dashed', tone: 'network', label },
    box('card', rows, { id: 'alias' }),
  ]);
}

/** The Service above its Pods, without a caller. */
function tree(facts: ServiceFacts): Group {
  const { backends, endpoints, context } = facts;
  const { observer, fields } = context;
  const service = subjectCard(facts, [
    text('title', say('endpoints', endpoints.now.length), {
      names: ['endpoint', 'Endpoints'],
      badge: 'endpoints',
      addedIn: 'endpoints',
      tone: endpoints.now.length === 0 ? 'failed' : undefined,
    }),
  ]);
  const nodeOf = ({ pod }: Backend): string =>
    pod && fields.has('node') ? observer.machineOf(pod) : '';
  const nodes = [...new Set(backends.map(nodeOf))].toSorted();
  const draw = (each: Backend): Group =>
    column([
      backendCard(each, backendLink(service.id ?? '', each, facts), facts),
      fields.has('count') && { ...tallyItem(each, facts), keepsSize: true },
    ]);
  function placeOf(node: string): Group {
    const pods = list(
      backends.filter((each) => nodeOf(each) === node),
      draw,
      {
        places: Math.max(2, Math.floor(6 / nodes.length)),
        wraps: undefined,
        gap: 'wide',
        sortOf: (each) => sortOfBackend(each, facts),
      },
    );
    const ip = fields.has('address') && observer.machines.get(node)?.description.ip;
    const address = !!ip && text('value', ip, { tone: 'node' });
    return node ? nodeCard(node, [address], { above: [pods] }) : pods;
  }
  const after = [nodes.length === 0 && noPodsBox()];
  const places = list(nodes, placeOf, { places: 4, wraps: undefined, after });
  return column([{ ...service, keepsSize: true }, places], { gap: 'links' });
}

/** The caller's card has no Pod's id, since a Pod may call its own Service. */
function callerCard(
  caller: Caller | undefined,
  { context }: ServiceFacts,
  rows: Items,
  id = 'caller',
): Group {
  const options = { id, keepsSize: true };
  if (caller === undefined) return box('pod', [text('caption', say('anyPod'))], options);
  const { pod, machine, program } = caller;
  if (pod) return podCard(pod, context, rows, { ...options, state: false, tone: undefined });
  const title =
    program === 'chromium' ? say('browser') : program === '' ? say('visitors') : machine;
  return box('card', [text('title', title), ...rows], { ...options, names: [machine] });
}

/** If several counted requests shared the latest connection: the rows that say so, for the caller and for what chooses the Pod. */
function reuseRows({ call, context }: ServiceFacts): { caller: Text[]; chooser: Text[] } {
  const count = context.fields.has('count') ? (call?.numberOnConnection ?? 1) : 1;
  if (count < 2) return { caller: [], chooser: [] };
  const part = { tone: 'accent', addedIn: 'sent', priority: 'high' } as const;
  return {
    caller: [
      text('caption', say('requests', count), part),
      text('title', say('oneConnection'), part),
    ],
    chooser: [text('caption', say('choosesPod'), part), text('title', say('perConnection'), part)],
  };
}

/** Without a rule, the caller shows the failure of a request that was sent to no Pod. */
function senderCard(facts: ServiceFacts): Group {
  const { access, call, rule } = facts;
  const failure = !rule && call?.obstacle && outcomeText(call);
  const rows = [...reuseRows(facts).caller, failure && { ...failure, badge: 'failed' }];
  return callerCard(access.caller, facts, rows);
}

const programLabel = ({ program }: Caller): Text | undefined =>
  program === '' || program === 'chromium'
    ? undefined
    : text('value', shorten(program, 12), { tone: 'accent' });

const sentStep = ({ call }: ServiceFacts): Step =>
  call === undefined
    ? { id: 'sent', style: 'possible' }
    : {
        id: 'sent',
        style: 'path',
        badge: 'sent',
        addedIn: 'sent',
        isBroken: call.obstacle === 'unreached',
        label: programLabel(call.caller),
      };

const beforeBackends = (way: Group, from: string, facts: ServiceFacts): Group =>
  row([way, backendList(facts, (each) => backendLink(from, each, facts))], { gap: 'links' });

/** The caller learns the Pods' addresses and connects to one itself: a headless Service's client, or a proxy. */
function direct(facts: ServiceFacts): Group {
  const label = text('caption', say('podAddresses'), { tone: 'network' });
  const step: Step = { style: 'dashed', tone: 'network', label, badge: 'endpoints' };
  const caller = { ...senderCard(facts), badge: 'sent', keepsSize: false };
  const way = chain([subjectCard(facts), step, caller], {
    columns: 1,
    wraps: undefined,
    keepsSize: true,
  });
  return beforeBackends(way, 'caller', facts);
}

function nodePortCard(facts: ServiceFacts): Group {
  const { access, port, context } = facts;
  const [name, number] = portTexts('nodePort', facts);
  const opening = port?.nodePort
    ? row([context.fields.has('ports') ? name : { ...name, text: say('port') }, number])
    : text('caption', say('noNodePort'));
  const options = { id: 'node', keepsSize: true };
  return access.node
    ? nodeCard(access.node, [opening], options)
    : box('machine', [text('title', say('anyNode')), opening], { ...options, names: ['node'] });
}

/** Caller, node, Service and Pods in the order of their ports. */
function throughPorts(facts: ServiceFacts): Group {
  const { access, call, chosen, port, backends } = facts;
  const service = { ...subjectCard(facts, reuseRows(facts).chooser), keepsSize: true };
  const node = access.by === 'NodePort' && nodePortCard(facts);
  const hasPassed = chosen !== undefined || call?.obstacle === 'noEndpoints';
  const forwarded: Step = {
    style: hasPassed ? 'path' : 'possible',
    badge: 'forwarded',
    addedIn: 'forwarded',
  };
  const stops = [senderCard(facts), sentStep(facts), node, node && forwarded, service];
  const way = chain(stops, { keepsSize: true });
  const marked = backends.find((each) => each !== chosen && each.port !== undefined);
  function linkOf(backend: Backend): Link | undefined {
    const link = backendLink(service.id ?? '', backend, facts);
    const badge =
      backend === marked ? 'endpoints' : backend === chosen && !node ? 'forwarded' : undefined;
    return link && { ...link, badge };
  }
  const links = way.links?.filter(({ from }) => from !== 'node' || port?.nodePort);
  return row([{ ...way, links }, backendList(facts, linkOf)], { gap: 'links' });
}

function ruleCard({ node, address, endpoints }: Rule, facts: ServiceFacts): Group {
  const { call, service, access, context } = facts;
  const title = briefText('title', say('rule'), say('ruleOn', shorten(node, 14)), {
    priority: 'medium',
  });
  const called = call?.address ?? address;
  const match = briefText('value', say('to', called), called, {
    names: [ipOf(called)],
    tone: 'network',
    priority: 'medium',
    removedIn: call?.endpoint && 'forwarded',
  });
  if (call?.endpoint) {
    const part = { names: [ipOf(call.endpoint)], tone: 'accent', addedIn: 'forwarded' } as const;
    const to = say('to', call.endpoint);
    const rows = [
      title,
      match,
      foldable('low', text('focus', to, part), text('name', to, part)),
      ...reuseRows(facts).chooser,
    ];
    return box('card', rows, { id: 'rule', tone: 'accent', badge: 'forwarded' });
  }
  const isMissing = endpoints === undefined || call?.obstacle === 'noRule';
  const policy =
    service?.spec[access.by === 'ClusterIP' ? 'internalTrafficPolicy' : 'externalTrafficPolicy'];
  const areElsewhere = policy === 'Local' && facts.endpoints.now.length > 0 && !context.hidesCauses;
  const failure = isMissing ? 'noRule' : areElsewhere ? 'noLocalEndpoints' : 'noEndpoints';
  const action =
    isMissing || endpoints.length === 0
      ? text('title', say(failure), { tone: 'failed' })
      : text('caption', say('toOneOf', endpoints.length));
  return box(isMissing ? 'outline' : 'card', [title, match, action], {
    id: 'rule',
    tone: action.tone,
    badge: 'failed',
  });
}

function proxyLink(from: string, { isProxyRunning }: Rule, { context }: ServiceFacts): Link {
  const isBroken = !isProxyRunning && !context.hidesCauses;
  const sentence = context.hidesCauses ? 'kube-proxy' : say(isBroken ? 'proxyStopped' : 'writes');
  const tone = isBroken ? 'failed' : 'network';
  const label = briefText('caption', sentence, 'kube-proxy', { tone, names: ['kube-proxy'] });
  return {
    from,
    to: 'rule',
    style: 'dashed',
    axis: 'y',
    tone,
    isBroken,
    label,
    badge: 'endpoints',
  };
}

/** A ping's sender, and the rule that it does not match. */
function pingWay({ caller, rulePort }: Ping, facts: ServiceFacts): Group {
  const rows = [
    rulePort !== undefined && text('title', say('onlyPort', rulePort)),
    text('caption', say(rulePort === undefined ? 'noRule' : 'noPort'), {
      tone: 'failed',
      addedIn: 'ping',
    }),
  ];
  const end = box('card', rows, { id: 'ping-end', tone: 'failed', badge: 'ping' });
  const step: Step = { style: 'path', addedIn: 'ping', label: programLabel(caller) };
  return chain([callerCard(caller, facts, [], 'pinger'), step, end], { wraps: undefined });
}

/** The request as it really travels: through a rule on a node, with the Service beside its path. */
function throughRule(facts: ServiceFacts, rule: Rule): Group {
  const { access, ping } = facts;
  const [service, caller, card] = [subjectCard(facts), senderCard(facts), ruleCard(rule, facts)];
  const links = [proxyLink(service.id ?? '', rule, facts)];
  const pinged = ping && pingWay(ping, facts);
  const isInside = access.caller === undefined || access.caller.machine === rule.node;
  const sharesNode = isInside && ping?.node === rule.node;
  const request = (end: Group, columns = 3): Group =>
    chain([caller, sentStep(facts), end], { columns, wraps: undefined });
  // The node's name is beside its first row, where no link crosses it.
  const onNode = (node: string, ways: readonly Group[], id = `machine/${node}`): Group => {
    const frame = nodeCard(node, [], { id });
    const cells = ways.flatMap(({ items }) =>
      items.map((each) => ({ ...each, grows: each === items.at(-1) })),
    );
    const all = grid(3, cells, {
      gap: [0, 8],
      links: ways.flatMap((way) => way.links ?? []),
      grows: true,
    });
    return {
      ...frame,
      columns: 2,
      items: [...frame.items, all],
    };
  };
  // Half of it is the room of the label above it.
  const wide = { ...card, minWidth: 220 };
  const nodes = [
    isInside
      ? onNode(rule.node, [request(wide), ...(sharesNode && pinged ? [pinged] : [])])
      : request(nodeCard(rule.node, [], { above: [wide], grows: true })),
    pinged && !sharesNode && onNode(ping.node ?? '', [pinged], 'ping-node'),
  ];
  const sideways = column([service, column(nodes)], { gap: 'links', links, keepsSize: true });
  const downwards = column([request(card, 1), service], { gap: 'links', links, keepsSize: true });
  return foldable(
    'medium',
    beforeBackends(sideways, 'rule', facts),
    column([beforeBackends(downwards, 'rule', facts), pinged], { gap: 8 }),
  );
}
