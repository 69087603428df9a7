/** Arranges a packet's way: down through one machine, along the wire, and up through the other. */
import { box, column, row, space, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/overlay.ts';
import { ipOf } from '../../../diagrams/request-path/services.ts';
import { shorten } from '../../object-items.ts';
import type { PacketFacts, Side } from './facts.ts';
import {
  deviceBox,
  endBox,
  isSmall,
  machineBox,
  machinePadding,
  packetBox,
  resultLine,
  type Style,
  ttlLabel,
  wireDeviceHeight,
} from './items.ts';
import type { Stop } from './journey.ts';

type SideName = 'near' | 'far';

/** The boxes on one machine in the packet's order, and the links between them. */
interface Track {
  readonly boxes: readonly Group[];
  readonly links: readonly Link[];
}

/** From the wire down to the machines' lower edge: half a device, and the machine's padding. */
const belowWire = (style: Style): number => wireDeviceHeight / 2 + machinePadding(style)[1];

function socketBox(id: 'sender' | 'receiver', facts: PacketFacts, style: Style): Group {
  const { start, arrival } = facts.exchange;
  const [pod, address, badge] =
    id === 'sender'
      ? [facts.near.pod, start.src, 'sent']
      : [facts.receiver, arrival?.hop.dst ?? '', 'arrived'];
  if (pod) return { ...endBox(pod, id, style, ipOf(address)), badge };
  return box('card', [text('name', id === 'sender' ? shorten(facts.program, 12) : ipOf(address))], {
    id,
    padding: isSmall(style) ? [5, 8] : undefined,
    badge,
  });
}

function trackOf(place: SideName, facts: PacketFacts, style: Style, axis: Link['axis']): Track {
  const stops = facts[place]?.leg?.stops ?? [];
  function boxOf(stop: Stop, index: number): Group {
    const isFirst = place === 'near' && index === 0;
    if (stop.type === 'socket') return socketBox(isFirst ? 'sender' : 'receiver', facts, style);
    const id = `${place}-${index}`;
    if (!isFirst) return deviceBox(stop, id, style);
    const origin = text('caption', say('from', facts.exchange.start.machine));
    return box('card', [text('name', stop.device), origin], { id, badge: 'sent' });
  }
  const boxes = stops.map(boxOf);
  if (facts.dropPlace === place)
    boxes.push(
      box('outline', [text('caption', say('drop'), { tone: 'failed' })], {
        id: 'drop',
        tone: 'failed',
        addedIn: 'dropped',
      }),
    );
  const links = boxes.slice(1).map(({ id = '' }, index): Link => {
    const stop = stops[index + 1];
    const moment = place === 'near' ? 'sent' : facts.near.leg.tunnel ? 'unwrapped' : 'arrived';
    return {
      from: boxes[index]?.id ?? '',
      to: id,
      style: 'path',
      axis,
      label: stop && ttlLabel(stop, style),
      addedIn: stop ? moment : 'dropped',
    };
  });
  return { boxes, links };
}

const stackGap = (style: Style): number => (isSmall(style) ? 22 : 30);

/** Stacks boxes so that the last one lies at the machine's lower edge. */
function stack(top: readonly Group[], bottom: readonly Group[], style: Style): Group {
  const gap = stackGap(style);
  const spare = column([], { grows: true, minHeight: gap });
  return column([column(top, { gap }), spare, column(bottom, { gap })], { gap: 0, grows: true });
}

const networkLabel = (): Text => text('caption', say('network'), { tone: 'node' });

function acrossMachines(facts: PacketFacts, far: Side, style: Style): Arrangement {
  const { near, dropPlace } = facts;
  const [down, up] = [trackOf('near', facts, style, 'y'), trackOf('far', facts, style, 'y')];
  const hasLeft = (near.leg.next ?? near.leg.tunnel) !== undefined;
  const arrival = up.boxes.find(({ id }) => id === 'receiver');
  const receiver = arrival ?? (far.pod && endBox(far.pod, 'receiver', style));
  const packet = packetBox(facts, style);
  const footer = column([hasLeft && networkLabel()], {
    id: 'network',
    minHeight: belowWire(style),
  });
  const machines = row(
    [
      machineBox(near.machine, [stack(down.boxes.slice(0, 1), down.boxes.slice(1), style)], style),
      column([packet, footer], { gap: isSmall(style) ? 12 : 22, verticalAlign: 'end' }),
      machineBox(
        far.machine,
        [
          stack(
            receiver ? [receiver] : [],
            up.boxes.filter((each) => each !== arrival).toReversed(),
            style,
          ),
        ],
        style,
      ),
    ],
    { gap: { wide: 30, medium: 14, narrow: 8 }[style.width] },
  );
  const addedIn = dropPlace === 'wire' ? 'dropped' : 'wire';
  const wire: Link[] = [
    {
      id: 'wire',
      from: down.boxes.at(-1)?.id ?? '',
      to: up.boxes[0]?.id ?? `machine/${far.machine}`,
      style: 'path',
      axis: 'x',
      isBroken: dropPlace === 'wire',
      addedIn,
    },
    {
      from: packet.id ?? '',
      to: 'network',
      style: 'relation',
      axis: 'y',
      tone: packet.tone,
      addedIn,
    },
  ];
  return {
    root: column([machines, resultLine(facts, style.context)], { gap: 2 }),
    links: [
      ...down.links,
      ...wire.filter(({ id }) => hasLeft && (id === 'wire' || dropPlace !== 'wire')),
      ...up.links,
    ],
  };
}

function withinMachine(facts: PacketFacts, style: Style): Arrangement {
  const isWide = style.width === 'wide';
  const { boxes, links } = trackOf('near', facts, style, isWide ? 'x' : 'y');
  const unreached =
    facts.receiver &&
    !boxes.some(({ id }) => id === 'receiver') &&
    endBox(facts.receiver, 'receiver', style);
  const way = isWide
    ? row(
        [
          ...boxes.flatMap((each, index) => [
            index > 0 && space({ width: 50, link: links[index - 1] }),
            each,
          ]),
          unreached,
        ],
        { gap: 10 },
      )
    : column([...boxes, unreached], { gap: isSmall(style) ? 18 : stackGap(style) });
  const parts = [
    machineBox(facts.near.machine, [way], style),
    { ...packetBox(facts, style), keepsSize: true },
  ];
  return {
    root: column([(isWide ? column : row)(parts, { gap: 16 }), resultLine(facts, style.context)], {
      gap: 4,
    }),
    links,
  };
}

export const arrangePacket = (facts: PacketFacts, style: Style): Arrangement =>
  facts.far ? acrossMachines(facts, facts.far, style) : withinMachine(facts, style);

/** The two ends before any packet. */
export function arrangeIdle(sides: readonly Side[], style: Style): Arrangement {
  const empty = column([text('caption', say('noPods'))]);
  const ends = sides.map(({ pod }, index) =>
    pod ? endBox(pod, index === 0 ? 'sender' : 'receiver', style) : empty,
  );
  const [near, far] = sides;
  if (near === undefined) return { root: empty, links: [] };
  if (far === undefined || far.machine === near.machine)
    return { root: machineBox(near.machine, [row(ends)], style), links: [] };
  const machines = sides.map(({ machine }, index) =>
    machineBox(machine, ends.slice(index, index + 1), style),
  );
  return {
    root: row(machines, { gap: { wide: 380, medium: 180, narrow: 120 }[style.width] }),
    links: [
      {
        id: 'wire',
        from: `machine/${near.machine}`,
        to: `machine/${far.machine}`,
        style: 'relation',
        tone: 'node',
        label: networkLabel(),
      },
    ],
  };
}
