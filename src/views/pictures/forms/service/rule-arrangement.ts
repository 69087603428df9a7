/** Draws a request as it really travels: through a rule on a node, with the Service beside its path. */
import { box, column, grid, type Items, row, space, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import { ipOf } from '../../../diagrams/request-path/services.ts';
import { shorten } from '../../object-items.ts';
import { backendLinks, backendList } from './backend-items.ts';
import type { Backend } from './backends.ts';
import { callerBox, nodeHeading, programLabel, sentLink } from './caller-items.ts';
import type { Ping, Rule, ServiceFacts } from './facts.ts';
import { serviceBox, type Width } from './service-box.ts';

const ruleWidths = { wide: 270, medium: 220, narrow: 180 };

function ruleBox({ node, address, endpoints }: Rule, facts: ServiceFacts, width: Width): Group {
  const { call, service, access, context } = facts;
  const title = text('title', width === 'narrow' ? say('ruleOn', shorten(node, 14)) : say('rule'));
  const called = call?.address ?? address;
  const match = text('value', width === 'narrow' ? called : say('to', called), {
    names: [ipOf(called)],
    tone: 'network',
  });
  const options = { id: 'rule', minWidth: ruleWidths[width], minHeight: 82 };
  if (call?.endpoint) {
    const rewritten = text(width === 'narrow' ? 'name' : 'focus', say('to', call.endpoint), {
      names: [ipOf(call.endpoint)],
      tone: 'accent',
      addedIn: 'forwarded',
    });
    return box('card', [title, { ...match, removedIn: 'forwarded' }, rewritten], {
      ...options,
      tone: 'accent',
      badge: 'forwarded',
    });
  }
  const isMissing = endpoints === undefined || call?.obstacle === 'noRule';
  const policy =
    service?.spec[access.by === 'ClusterIP' ? 'internalTrafficPolicy' : 'externalTrafficPolicy'];
  const areElsewhere = policy === 'Local' && facts.endpoints.now.length > 0 && !context.hidesCauses;
  const action =
    isMissing || endpoints.length === 0
      ? text(
          'title',
          say(isMissing ? 'noRule' : areElsewhere ? 'noLocalEndpoints' : 'noEndpoints'),
          { tone: 'failed' },
        )
      : text('caption', say('toOneOf', endpoints.length));
  return box(isMissing ? 'outline' : 'card', [title, match, action], {
    ...options,
    tone: action.tone,
    badge: 'failed',
  });
}

function proxyLink(from: string, rule: Rule, { context }: ServiceFacts, width: Width): Link {
  const isBroken = !rule.isProxyRunning && !context.hidesCauses;
  const sentence = say(isBroken ? 'proxyStopped' : 'writes');
  const tone = isBroken ? 'failed' : 'network';
  const label = text(
    'caption',
    width === 'wide' && !context.hidesCauses ? sentence : 'kube-proxy',
    { tone, names: ['kube-proxy'] },
  );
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

const nodeBox = (node: string, items: Items): Group =>
  box('machine', items, { id: `machine/${node}`, key: `machine/${node}`, names: [node], gap: 4 });

/** Returns a ping's sender, a gap, and the rule that it does not match. */
function pingCells(
  { caller, node = '', rulePort }: Ping,
  hasHeading: boolean,
  width: Width,
): Items {
  const sender = callerBox(caller, 'pinger');
  const lines = [
    rulePort !== undefined &&
      text(width === 'wide' ? 'title' : 'caption', say('onlyPort', rulePort)),
    text('caption', say(rulePort === undefined ? 'noRule' : 'noPort'), {
      tone: 'failed',
      addedIn: 'ping',
    }),
  ];
  const end = box('card', lines, { id: 'ping-end', tone: 'failed', badge: 'ping' });
  if (width !== 'wide')
    return [sender, space({ width: 44 }), { ...end, gap: -2, padding: [14, 1] }];
  return [
    column([hasHeading && nodeHeading(node), sender], { gap: 3, grows: true }),
    space({ width: 80 }),
    { ...end, minWidth: ruleWidths.wide },
  ];
}

const isCallerOn = ({ node }: Rule, { access: { caller } }: ServiceFacts): boolean =>
  caller === undefined || caller.machine === node;

/** The request runs from left to right, below the Service. */
function sideways(service: Group, rule: Rule, facts: ServiceFacts): Group {
  const { access, ping } = facts;
  const [caller, card, title] = [
    callerBox(access.caller),
    ruleBox(rule, facts, 'wide'),
    nodeHeading(rule.node),
  ];
  const isInside = isCallerOn(rule, facts);
  const sharesNode = isInside && ping?.node === rule.node;
  const pingLane = ping ? pingCells(ping, !sharesNode, 'wide') : [];
  const lane = [
    column([title, caller, space({ height: 19 })], { gap: 3, grows: true }),
    space({ width: 80 }),
    card,
  ];
  const request = isInside
    ? nodeBox(rule.node, [grid(3, [...lane, ...(sharesNode ? pingLane : [])], { gap: [0, 10] })])
    : row([caller, nodeBox(rule.node, [card, title])], { gap: 70, align: 'end' });
  const otherNode = ping &&
    !sharesNode && { ...nodeBox(ping.node ?? '', [row(pingLane, { gap: 0 })]), id: 'ping-node' };
  return column([service, column([request, otherNode], { gap: 8 })], { gap: 34 });
}

/** The request runs down to the rule, above the Service. */
function downwards(service: Group, rule: Rule, facts: ServiceFacts, width: Width): Group {
  const [caller, card] = [callerBox(facts.access.caller), ruleBox(rule, facts, width)];
  if (width === 'narrow') return column([caller, card, service], { gap: 26 });
  const title = nodeHeading(rule.node);
  const request = isCallerOn(rule, facts)
    ? [nodeBox(rule.node, [title, column([caller, card], { gap: 30 })])]
    : [caller, nodeBox(rule.node, [title, card])];
  return column([...request, service], { gap: 32 });
}

export function arrangeRule(
  facts: ServiceFacts,
  rule: Rule,
  shown: readonly Backend[],
  width: Width,
): Arrangement {
  const { ping } = facts;
  const isWide = width === 'wide';
  const service = serviceBox(facts, width);
  const entry = width === 'narrow' || isCallerOn(rule, facts) ? 'rule' : `machine/${rule.node}`;
  const links = [
    proxyLink(service.id ?? '', rule, facts, width),
    sentLink(facts, entry, isWide ? 'x' : 'y'),
    ...backendLinks('rule', shown, facts, 'x'),
  ];
  if (ping)
    links.push({
      from: 'pinger',
      to: 'ping-end',
      style: 'path',
      axis: 'x',
      addedIn: 'ping',
      label: programLabel(ping.caller),
    });
  const left = isWide ? sideways(service, rule, facts) : downwards(service, rule, facts, width);
  const main = row([left, backendList(shown, facts, width)], {
    gap: { wide: 96, medium: 56, narrow: 32 }[width],
  });
  return {
    root: column(
      [main, ping && !isWide && row(pingCells(ping, false, width), { align: 'start' })],
      { gap: 8 },
    ),
    links,
  };
}
