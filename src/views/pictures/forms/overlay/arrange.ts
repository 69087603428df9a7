/** Arranges a packet's way: down through one machine, along the wire, and up through the other. */
import { box, chain, column, foldable, row, space, text } from '../../../../lib/picture/items.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/overlay.ts';
import { ipOf } from '../../../diagrams/request-path/services.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import type { PacketFacts, Side } from './facts.ts';
import {
  deviceCard,
  endCard,
  machineCard,
  packetCard,
  resultLine,
  stack,
  ttlLabel,
} from './items.ts';
import type { Stop } from './journey.ts';

/** The boxes on one machine in the packet's order, and the links between them. */
interface Track {
  readonly boxes: readonly Group[];
  readonly links: readonly Link[];
}

/** From the wire down to the machines' lower edge: half a device, and the machine's padding. */
const belowWire = 34;

const networkLabel = text('caption', say('network'), { tone: 'node' });

function socketCard(id: 'sender' | 'receiver', facts: PacketFacts, context: FormContext): Group {
  const { start, arrival } = facts.exchange;
  const [pod, address, badge] =
    id === 'sender'
      ? [facts.near.pod, start.src, 'sent']
      : [facts.receiver, arrival?.hop.dst ?? '', 'arrived'];
  if (pod) return { ...endCard(pod, id, context, ipOf(address)), badge };
  const name = id === 'sender' ? shorten(facts.program, 12) : ipOf(address);
  return box('card', [text('name', name)], { id, badge });
}

function trackOf(place: 'near' | 'far', facts: PacketFacts, context: FormContext): Track {
  const stops = facts[place]?.leg?.stops ?? [];
  function cardOf(stop: Stop, index: number): Group {
    const isFirst = place === 'near' && index === 0;
    if (stop.type === 'socket') return socketCard(isFirst ? 'sender' : 'receiver', facts, context);
    const id = `${place}-${index}`;
    if (!isFirst) return deviceCard(stop, id);
    const origin = text('caption', say('from', facts.exchange.start.machine));
    return box('card', [text('name', stop.device), origin], { id, badge: 'sent' });
  }
  const drop = box('outline', [text('caption', say('drop'), { tone: 'failed' })], {
    id: 'drop',
    tone: 'failed',
    addedIn: 'dropped',
  });
  const boxes = [...stops.map(cardOf), ...(facts.dropPlace === place ? [drop] : [])];
  const moment = place === 'near' ? 'sent' : facts.near.leg.tunnel ? 'unwrapped' : 'arrived';
  const links = boxes.slice(1).map(({ id = '' }, index): Link => {
    const stop = stops[index + 1];
    const label = stop && ttlLabel(stop, context);
    return {
      from: boxes[index]?.id ?? '',
      to: id,
      style: 'path',
      label,
      addedIn: stop ? moment : 'dropped',
    };
  });
  return { boxes, links };
}

function acrossMachines(facts: PacketFacts, far: Side, context: FormContext): Group {
  const { near, dropPlace } = facts;
  const [down, up] = [trackOf('near', facts, context), trackOf('far', facts, context)];
  const hasLeft = (near.leg.next ?? near.leg.tunnel) !== undefined;
  const unreached =
    far.pod && up.boxes.at(-1)?.id !== 'receiver' ? [endCard(far.pod, 'receiver', context)] : [];
  const packet = packetCard(facts, context);
  const footer = column([hasLeft && networkLabel], {
    id: 'network',
    minHeight: belowWire,
    verticalAlign: 'end',
  });
  const isBroken = dropPlace === 'wire';
  const addedIn = isBroken ? 'dropped' : 'wire';
  const [from = '', to = `machine/${far.machine}`] = [down.boxes.at(-1)?.id, up.boxes[0]?.id];
  const wire: Link = { id: 'wire', from, to, style: 'path', axis: 'x', isBroken, addedIn };
  const onWire: Link = {
    from: packet.id ?? '',
    to: 'network',
    style: 'relation',
    axis: 'y',
    tone: packet.tone,
    addedIn,
  };
  return row(
    [
      machineCard(near.machine, [stack(down.boxes, down.links)], context),
      column([packet, footer], { gap: 14, verticalAlign: 'end' }),
      machineCard(
        far.machine,
        [stack([...unreached, ...up.boxes.toReversed()], up.links)],
        context,
      ),
    ],
    {
      links: [...down.links, ...(!hasLeft ? [] : isBroken ? [wire] : [wire, onWire]), ...up.links],
    },
  );
}

function withinMachine(facts: PacketFacts, context: FormContext): Group {
  const { boxes, links } = trackOf('near', facts, context);
  const isReached = boxes.some(({ id }) => id === 'receiver');
  const unreached =
    facts.receiver && !isReached
      ? [{ style: 'relation' } as const, endCard(facts.receiver, 'receiver', context)]
      : [];
  const way = chain(
    [...boxes.flatMap((each, index) => [links[index - 1], each]), ...unreached],
    {},
  );
  const machine = machineCard(facts.near.machine, [{ ...way, links }], context);
  const packet = { ...packetCard(facts, context), keepsSize: true };
  return column([machine, column([packet, resultLine(facts, context)])], { wraps: 'whole' });
}

export const arrangePacket = (facts: PacketFacts, context: FormContext): Group =>
  facts.far
    ? column([acrossMachines(facts, facts.far, context), resultLine(facts, context)])
    : withinMachine(facts, context);

/** The two ends before any packet. */
export function arrangeIdle(sides: readonly Side[], context: FormContext): Group {
  const empty = column([text('caption', say('noPods'))]);
  const ends = sides.map(({ pod }, index) =>
    pod ? endCard(pod, index === 0 ? 'sender' : 'receiver', context) : empty,
  );
  const [near, far] = sides;
  if (near === undefined) return empty;
  if (far === undefined || far.machine === near.machine)
    return machineCard(near.machine, [row(ends)], context);
  const [left, right] = sides.map(({ machine }, index) =>
    machineCard(machine, [ends[index]], context),
  );
  const [from, to] = [`machine/${near.machine}`, `machine/${far.machine}`];
  // The room of the packet keeps the machines in their places.
  const between = foldable('low', space({ width: 340 }), space({ width: 100 }));
  return row([left, between, right], {
    links: [{ id: 'wire', from, to, style: 'relation', tone: 'node', label: networkLabel }],
  });
}
