/** Draws the machines, Pods, devices and headers on a packet's way. */
import type { Pod } from '../../../../api/types.gen.ts';
import { box, column, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Text, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/overlay.ts';
import { resultOf } from '../../../diagrams/request-path/result.ts';
import { ipOf, portOf } from '../../../diagrams/request-path/services.ts';
import type { FormContext } from '../../form.ts';
import { heading, podState, shortName, shorten } from '../../object-items.ts';
import type { PacketFacts } from './facts.ts';
import type { Stop } from './journey.ts';

export interface Style {
  readonly context: FormContext;
  readonly width: 'wide' | 'medium' | 'narrow';
}

export const isSmall = ({ width }: Style): boolean => width === 'narrow';

const addressOf = (machine: string, { observer }: FormContext): string | undefined =>
  observer.definition.machines.find(({ name }) => name === machine)?.ip;

export const machinePadding = (style: Style): readonly [number, number] =>
  isSmall(style) ? [5, 5] : [14, 8];

export function machineBox(machine: string, items: Items, style: Style): Group {
  const { context, width } = style;
  const ip = addressOf(machine, context);
  const name = row([
    !isSmall(style) && context.observer.nodeOn(machine) && text('caption', say('node')),
    text(
      'name',
      ip === undefined && !context.observer.nodeOn(machine)
        ? say('internet')
        : shorten(machine, isSmall(style) ? 13 : 18),
    ),
  ]);
  const title = column([name, ip !== undefined && text('name', ip, { tone: 'node' })], { gap: 0 });
  return box('machine', [title, ...items], {
    id: `machine/${machine}`,
    key: ip && `machine/${machine}`,
    names: [machine],
    tone: 'node',
    gap: 7,
    padding: machinePadding(style),
    verticalAlign: 'start',
    minWidth: { wide: 236, medium: 180, narrow: 136 }[width],
  });
}

/** @param ip the address in the packet, since a new Pod may send before its status has one. */
export function endBox(pod: Pod, id: string, style: Style, ip = pod.status?.podIP ?? ''): Group {
  const { uid, name } = pod.metadata;
  const present = style.context.observer.cluster.of<Pod>('Pod').get(uid) ?? pod;
  const { tone, word } = podState(present, style.context);
  const title = isSmall(style) ? text('name', shortName(pod, 13)) : heading(pod);
  return column(
    [title, text('name', ip, { tone: 'network' }), tone !== 'ready' && !isSmall(style) && word],
    {
      id,
      key: uid,
      names: [name],
      tone,
      gap: 0,
      frame: 'pod',
      padding: isSmall(style) ? [10, 6] : undefined,
    },
  );
}

/** The height of a device at the wire. */
export const wireDeviceHeight = 54;

export function deviceBox({ type, device }: Stop, id: string, style: Style): Group {
  const name = text('name', shorten(device, isSmall(style) ? 10 : 16));
  const options = { id, names: [device], gap: 0, minHeight: wireDeviceHeight };
  if (type === 'card') return box('card', [name, text('caption', say('card'))], options);
  if (type !== 'wraps' && type !== 'unwraps')
    return box(
      'card',
      [row([type === 'bridge' && !isSmall(style) && text('caption', say('bridge')), name])],
      { id, names: [device], padding: isSmall(style) && type === 'veth' ? [12, 2] : undefined },
    );
  const moment = type === 'wraps' ? 'wrapped' : 'unwrapped';
  return box('card', [name, text('caption', say(type), { tone: 'accent', addedIn: moment })], {
    ...options,
    names: [device, ...device.split('.', 1)],
    tone: 'accent',
    badge: moment,
  });
}

export function ttlLabel({ ttl, isRouted }: Stop, { context, width }: Style): Text | undefined {
  if (ttl === undefined || !context.fields.has('ttl')) return undefined;
  return text('caption', isRouted && width === 'wide' ? say('router', ttl) : `ttl ${ttl}`, {
    names: ['ttl'],
    tone: isRouted ? 'accent' : undefined,
  });
}

function addressLine(from: string, to: string, tone: Tone, { width }: Style): Group {
  const isWide = width === 'wide';
  const texts = [ipOf(from), isWide ? '→' : '↓', ipOf(to)].map((each) =>
    text(isWide ? 'focus' : 'name', each, { tone }),
  );
  return isWide ? row(texts) : column(texts, { gap: -3 });
}

/** The packet as it leaves the first machine: inside another one, if that machine wrapped it. */
export function packetBox(
  { near: { machine, leg }, exchange: { start, arrival } }: PacketFacts,
  style: Style,
): Group {
  const {
    last: { src, dst, protocol },
    tunnel,
    next,
  } = leg;
  const isWide = style.width === 'wide';
  const title = (word: 'outer' | 'inner' | 'packet', kind: string | false): Group =>
    (isWide ? row : column)(
      [
        text(isSmall(style) ? 'caption' : 'title', say(word), { tone: 'plain' }),
        kind !== false && text('caption', kind),
      ],
      { gap: [10, 0] },
    );
  const rewrites = (
    [
      ['SNAT', start.src, src],
      ['DNAT', start.dst, dst],
    ] as const
  )
    .filter(([, before, after]) => isWide && ipOf(before) !== ipOf(after))
    .map(([kind, before, after]) => text('caption', `${kind}: ${ipOf(before)} → ${ipOf(after)}`));
  const isPlain = tunnel === undefined && (next ?? arrival) !== undefined;
  const inner = box(
    'card',
    [
      title(
        tunnel ? 'inner' : 'packet',
        protocol === 'icmp' ? 'ping' : `${protocol.toUpperCase()} ${portOf(dst)}`,
      ),
      addressLine(src, dst, 'network', style),
      ...rewrites,
      isPlain && text('caption', say('notWrapped')),
    ],
    { id: 'packet', tone: 'network', addedIn: 'sent', gap: isWide ? 5 : 0 },
  );
  if (tunnel === undefined) return { ...inner, badge: 'wire' };
  return box(
    'area',
    [
      title(
        'outer',
        style.context.fields.has('protocol') &&
          `${isSmall(style) ? '' : 'VXLAN · '}UDP ${portOf(tunnel)}`,
      ),
      addressLine(addressOf(machine, style.context) ?? '', tunnel, 'node', style),
      inner,
    ],
    {
      id: 'outer-packet',
      names: ['overlay-network', 'VXLAN'],
      tone: 'node',
      addedIn: 'wrapped',
      badge: 'wire',
      gap: isWide ? 8 : 1,
      padding: isSmall(style) ? [9, 8] : undefined,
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
  const line = (items: Items): Group => row(items, { id: 'result', minHeight: 22 });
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
