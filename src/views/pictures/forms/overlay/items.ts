/** Draws the machines, Pods, devices and headers on a packet's way. */
import type { Pod } from '../../../../api/types.gen.ts';
import {
  box,
  briefText,
  column,
  foldable,
  type Items,
  row,
  space,
  text,
} from '../../../../lib/picture/items.ts';
import type { Group, Link, Text, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/overlay.ts';
import { resultOf } from '../../../diagrams/request-path/result.ts';
import { ipOf, portOf } from '../../../diagrams/request-path/services.ts';
import { nodeCard, podCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import type { PacketFacts } from './facts.ts';
import type { Stop } from './journey.ts';

export const addressOf = (machine: string, { observer }: FormContext): string | undefined =>
  observer.definition.machines.find(({ name }) => name === machine)?.ip;

export function machineCard(machine: string, rows: Items, context: FormContext): Group {
  const [ip, isNode] = [addressOf(machine, context), context.observer.nodeOn(machine)];
  const options = { tone: 'node', verticalAlign: 'start', gap: 6 } as const;
  if (ip === undefined && !isNode)
    return box('machine', [text('name', say('internet')), ...rows], {
      ...options,
      id: `machine/${machine}`,
    });
  const address = ip !== undefined && text('name', ip, { tone: 'node', priority: 'high' });
  return nodeCard(machine, [address, ...rows], { ...options, ...(!isNode && { role: false }) });
}

/** Spreads boxes over the whole height, with room for the links between them. */
export const stack = (boxes: readonly Group[], links: readonly Link[]): Group =>
  column(
    boxes
      .flatMap((each, index) => {
        const ids = [boxes[index - 1]?.id, each.id];
        const link = links.find(({ from, to }) => ids.includes(from) && ids.includes(to));
        return [index > 0 && column([space({ axis: 'y', link })], { grows: true }), each];
      })
      .concat(boxes.length === 1 && column([], { grows: true })),
    { gap: 0, grows: true },
  );

/** @param ip the address in the packet, since a new Pod may send before its status has one. */
export function endCard(
  pod: Pod,
  id: string,
  context: FormContext,
  ip = pod.status?.podIP ?? '',
): Group {
  const present = context.observer.cluster.of<Pod>('Pod').get(pod.metadata.uid) ?? pod;
  return podCard(present, context, [text('name', ip, { tone: 'network' })], { id, gap: 0 });
}

export function deviceCard({ type, device }: Stop, id: string): Group {
  const name = briefText('name', shorten(device, 16), shorten(device, 10));
  const options = { id, names: [device], gap: 0 };
  if (type === 'card') return box('card', [name, text('caption', say('card'))], options);
  if (type !== 'wraps' && type !== 'unwraps') {
    const kind = type === 'bridge' && text('caption', say('bridge'), { priority: 'medium' });
    return box('card', [row([kind, name])], options);
  }
  const moment = type === 'wraps' ? 'wrapped' : 'unwrapped';
  return box('card', [name, text('caption', say(type), { tone: 'accent', addedIn: moment })], {
    ...options,
    names: [device, ...device.split('.', 1)],
    tone: 'accent',
    badge: moment,
  });
}

export function ttlLabel({ ttl, isRouted }: Stop, { fields }: FormContext): Text | undefined {
  if (ttl === undefined || !fields.has('ttl')) return undefined;
  const part = { names: ['ttl'], tone: isRouted ? 'accent' : undefined } as const;
  return briefText('caption', isRouted ? say('router', ttl) : `ttl ${ttl}`, `ttl ${ttl}`, part);
}

const addressLine = (from: string, to: string, tone: Tone): Group =>
  foldable(
    'low',
    row([ipOf(from), '→', ipOf(to)].map((each) => text('focus', each, { tone }))),
    column(
      [ipOf(from), '↓', ipOf(to)].map((each) => text('name', each, { tone })),
      { gap: -3 },
    ),
  );

const packetTitle = (word: 'outer' | 'inner' | 'packet', kind: Text | false): Group =>
  row([text('title', say(word), { tone: 'plain' }), kind], { wraps: 'whole' });

/** The packet as it leaves the first machine: inside another one, if that machine wrapped it. */
export function packetCard(
  { near: { machine, leg }, exchange: { start, arrival } }: PacketFacts,
  context: FormContext,
): Group {
  const {
    last: { src, dst, protocol },
    tunnel,
    next,
  } = leg;
  const rewrite = (kind: string, before: string, after: string): Text | false =>
    ipOf(before) !== ipOf(after) &&
    text('caption', `${kind}: ${ipOf(before)} → ${ipOf(after)}`, { priority: 'low' });
  const kind = protocol === 'icmp' ? 'ping' : `${protocol.toUpperCase()} ${portOf(dst)}`;
  const rows = [
    packetTitle(tunnel ? 'inner' : 'packet', text('caption', kind)),
    addressLine(src, dst, 'network'),
    rewrite('SNAT', start.src, src),
    rewrite('DNAT', start.dst, dst),
    tunnel === undefined && (next ?? arrival) !== undefined && text('caption', say('notWrapped')),
  ];
  const inner = box('card', rows, { id: 'packet', tone: 'network', addedIn: 'sent' });
  if (tunnel === undefined) return { ...inner, badge: 'wire' };
  const udp = `UDP ${portOf(tunnel)}`;
  const title = packetTitle(
    'outer',
    context.fields.has('protocol') && briefText('caption', `VXLAN · ${udp}`, udp),
  );
  return box(
    'area',
    [title, addressLine(addressOf(machine, context) ?? '', tunnel, 'node'), inner],
    {
      id: 'outer-packet',
      names: ['overlay-network', 'VXLAN'],
      tone: 'node',
      addedIn: 'wrapped',
      badge: 'wire',
    },
  );
}

/** Says whether a reply came, or where the packet or its reply was dropped. */
export function resultLine(
  { exchange, reason }: PacketFacts,
  { hidesCauses, world }: FormContext,
): Group {
  const { packet, replyDrop, reply, isConnected } = exchange;
  const drop = packet.drop ?? replyDrop;
  const failed = { tone: 'failed', addedIn: 'dropped' } as const;
  const line = (items: Items): Group => row(items, { id: 'result', minHeight: 22, wraps: 'whole' });
  if (drop && reason)
    return line([
      !hidesCauses &&
        text('caption', say(packet.drop ? 'droppedAt' : 'replyDroppedAt', drop.machine), failed),
      text('title', hidesCauses ? say('noReply') : reason, { ...failed, badge: 'dropped' }),
    ]);
  if (resultOf({ lookups: [], call: exchange }, world.now).type === 'refused')
    return line([text('title', say('refused'), { tone: 'failed', addedIn: 'arrived' })]);
  return line([
    (reply !== undefined || isConnected) &&
      text('caption', say('replied'), { tone: 'ready', addedIn: 'arrived' }),
  ]);
}
