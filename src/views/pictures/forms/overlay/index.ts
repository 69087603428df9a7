/** The close-up of the Pod network: one packet, from its sender to its receiver or to where it was dropped. */
import type { Pod } from '../../../../api/types.gen.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/overlay.ts';
import { ipOf } from '../../../diagrams/request-path/services.ts';
import type { Form } from '../../form.ts';
import { arrangeIdle, arrangePacket } from './arrange.ts';
import { drawDevices } from './devices/index.ts';
import { idleSides, isOnPodNetwork, latestRequest, type PacketFacts, readPacket } from './facts.ts';

function momentsOf({ exchange, near, far, receiver }: PacketFacts): Moment[] {
  const { at, start, packet, replyDrop } = exchange;
  const stops = [...near.leg.stops, ...(far?.leg?.stops ?? [])].slice(1);
  const [wraps, unwraps, socket] = ['wraps', 'unwraps', 'socket'].map((wanted) =>
    stops.find(({ type }) => type === wanted),
  );
  const sentences = {
    sent: say('sent', near.pod?.metadata.name ?? start.machine, start.dst),
    wrapped: wraps && say('wrapped', wraps.device, ipOf(near.leg.tunnel ?? '')),
    wire: far?.leg && say('crossed', near.machine, far.machine),
    unwrapped: unwraps && say('unwrapped', unwraps.device),
    arrived: socket && say('arrived', receiver?.metadata.name ?? (far ?? near).machine),
    dropped: packet.drop ? say('dropped') : replyDrop && say('replyDropped'),
  };
  return Object.entries(sentences).flatMap(([id, sentence]) =>
    sentence ? { id, at, sentence } : [],
  );
}

export const overlay: Form = {
  title: say('title'),
  appliesTo(context) {
    const {
      objects: [object],
      machines,
      observer,
    } = context;
    if (object?.kind !== 'Pod') return machines.some((machine) => observer.nodeOn(machine));
    return isOnPodNetwork(object as Pod) || latestRequest(context) !== undefined;
  },
  draw(context) {
    if (context.path === 'devices') return drawDevices(context);
    const request = latestRequest(context);
    const facts = request && readPacket(request, context);
    const root = facts ? arrangePacket(facts, context) : arrangeIdle(idleSides(context), context);
    return { root, links: [], moments: facts ? momentsOf(facts) : [] };
  },
};
