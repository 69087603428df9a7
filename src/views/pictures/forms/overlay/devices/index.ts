/** Draws `path: devices`: every device on a packet's way, and the entries that chose that way. */
import { column, text } from '../../../../../lib/picture/items.ts';
import { say } from '../../../../../lib/picture/words/overlay.ts';
import type { Exchange, TracedRequest } from '../../../../diagrams/request-path/tracker.ts';
import type { Drawing, FormContext } from '../../../form.ts';
import { replyDropReason } from '../drop-reason.ts';
import { exchangeOf, latestDropped, latestRequest, readPacket } from '../facts.ts';
import { arrangeDevices } from './arrange.ts';
import type { Scene } from './boxes.ts';
import { dropEntry, entriesOf, firstOfEachField, packetEntry } from './entries.ts';
import { queryDevices, type Station, usualWay, wayOf } from './way.ts';

/** Returns the stations that the reply passed. It has no hop at a Pod's eth0 but at its socket. */
const replyWayOf = ({ firstReply }: Exchange, way: readonly Station[]): Station[] =>
  way.filter(({ machine, name, hops: [first] }) =>
    firstReply?.hops.some(
      (hop) =>
        hop.machine === machine &&
        (name === ''
          ? hop.where === 'socket' && hop.device === first?.device
          : hop.device === name),
    ),
  );

/** The room for a Service's chain: its mark, and two endpoints. */
const maxChainLength = 3;

/** Reads the `KUBE-SVC` chain that a packet passed, if there is room for all of its rules. */
async function queryServiceChain(
  { packet }: Exchange,
  { world }: FormContext,
): Promise<readonly string[]> {
  for (const { machine, detail } of packet.hops) {
    const [name] = /KUBE-SVC-\w+/.exec(detail?.natRules?.join() ?? '') ?? [];
    if (name === undefined) continue;
    const rules = (await world.queryMachine(machine, { type: 'nat-chain', name }))?.natChain ?? [];
    return rules.length <= maxChainLength ? rules : [];
  }
  return [];
}

async function sceneOf(request: TracedRequest | undefined, context: FormContext): Promise<Scene> {
  const { fields, hidesCauses, observer } = context;
  const devicesOf = await queryDevices(context, request);
  const idle = { context, way: usualWay(context, devicesOf), entries: [], replyWay: new Set([]) };
  if (request === undefined) return idle;
  const exchange = exchangeOf(request);
  const { start, packet, firstReply, reply, isConnected } = exchange;
  const reason =
    readPacket(request, context).reason ??
    (firstReply?.drop && replyDropReason(firstReply.drop, request.cluster));
  // Until a reply has come, the end of the way could be the place of a drop.
  if (hidesCauses && (reason !== undefined || (reply === undefined && !isConnected))) {
    const sent = packetEntry([start], request.pod?.metadata.name ?? start.machine);
    return { ...idle, entries: [sent], isUnanswered: reason !== undefined };
  }
  // A machine outside the cluster is drawn without its devices.
  const way = wayOf(request, context, devicesOf).filter(
    ({ machine, name }) => name === '' || observer.nodeOn(machine),
  );
  const chain = fields.has('chain') ? await queryServiceChain(exchange, context) : [];
  const entries = entriesOf(exchange, way, chain).filter(({ field }) => fields.has(field));
  const dropped = [packet, firstReply].find((each) => each?.drop);
  const drop = dropped && reason !== undefined ? dropEntry(dropped, way, reason) : undefined;
  const hasReplyWay = fields.has('reply') || (drop && !packet.drop);
  return {
    context,
    way,
    entries: drop ? [...entries, drop] : entries,
    replyHops: hasReplyWay ? firstReply?.hops : undefined,
    replyWay: new Set(hasReplyWay ? replyWayOf(exchange, way) : []),
    drop: drop && { station: drop.station, isReply: packet.drop === undefined },
  };
}

export async function drawDevices(context: FormContext): Promise<Drawing> {
  const dropped = context.fields.has('drop') ? latestDropped(context) : undefined;
  const request = dropped ?? latestRequest(context);
  const scene = await sceneOf(request, context);
  const isEmpty = scene.way.length + scene.entries.length === 0;
  const root = isEmpty ? column([text('caption', say('noPods'))]) : arrangeDevices(scene);
  const at = request ? exchangeOf(request).at : 0;
  return {
    root,
    links: [],
    moments: firstOfEachField(scene.entries).map(({ field, sentence }) => ({
      id: field,
      at,
      sentence,
    })),
  };
}
