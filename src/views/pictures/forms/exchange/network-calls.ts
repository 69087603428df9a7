/** The DNS queries and the requests from, to or through the subject's Pods and Services. */
import type { Pod, Service } from '../../../../api/types.gen.ts';
import { isDnsAnswer } from '../../../../host/net/dns.ts';
import { isHttpResponse } from '../../../../host/net/http.ts';
import { text } from '../../../../lib/picture/items.ts';
import type { Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/exchange.ts';
import { lookupOf, resultOf } from '../../../diagrams/request-path/result.ts';
import { ipOf } from '../../../diagrams/request-path/services.ts';
import {
  type Exchange,
  httpRequestOf,
  queryOf,
  type TracedRequest,
} from '../../../diagrams/request-path/tracker.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import {
  type RequestMessage,
  caption,
  machineParty,
  type Party,
  podParty,
  userParty,
  value,
} from './messages.ts';
import { topicOf } from './topic.ts';

export function callParty(pod: Pod, role: Party['role'], { fields }: FormContext): Party {
  const party = podParty(pod, role);
  const namespace = text('title', `Namespace ${pod.metadata.namespace ?? ''}`);
  return fields.has('namespace') ? { ...party, lines: [namespace, ...party.lines] } : party;
}

function receiverOf({ arrival, start }: Exchange, context: FormContext): Party {
  const { observer } = context;
  const ip = ipOf(start.dst);
  const pod =
    arrival?.pod ??
    [...observer.cluster.of<Pod>('Pod').values()].find(
      ({ status, spec }) => status?.podIP === ip && !spec.hostNetwork,
    );
  if (pod !== undefined) return callParty(pod, 'helper', context);
  return machineParty(arrival?.hop.machine ?? ip);
}

function lookupCall(from: Party, lookup: Exchange, now: number): RequestMessage {
  const { name, answer, isFound } = lookupOf(lookup);
  const server = ipOf(lookup.start.dst);
  const isCoreDns = lookup.arrival?.pod?.metadata.name.startsWith('coredns') === true;
  const lines = [text('title', isCoreDns ? 'CoreDNS' : 'DNS'), value(server, 'network')];
  const isAnswered = isDnsAnswer(lookup.reply?.payload);
  const verdict = isAnswered
    ? value(`${isFound ? '✓' : '✗'} ${shorten(answer, 38)}`, isFound ? 'ready' : 'failed')
    : verdictOf({ lookups: [lookup] }, now);
  const to: Party = { id: `dns/${server}`, role: 'server', lines };
  const label = [value(shorten(name, 48)), verdict];
  const isLost = !isAnswered && verdict.tone === 'failed';
  return { at: lookup.at, messages: [{ from, to, label, tone: verdict.tone, isLost }] };
}

function verdictOf(request: Pick<TracedRequest, 'lookups' | 'call'>, now: number): Text {
  const result = resultOf(request, now);
  switch (result.type) {
    case 'answered':
      if (result.isError) return caption(`✗ ${result.status}`, 'failed');
      return caption(result.status ? `✓ ${result.status}` : say('answered'), 'ready');
    case 'connected':
      return caption(say('connected'), 'ready');
    case 'waiting':
      return caption(say('waiting'), 'waiting');
    case 'refused':
    case 'unreachable':
      return caption(say(result.type), 'failed');
    default:
      return caption(say('noAnswer'), 'failed');
  }
}

/** Returns the first line of a response in plain text. */
function bodyOf({ reply }: Exchange, from: Party, to: Party): RequestMessage[] {
  if (!reply || !isHttpResponse(reply.payload)) return [];
  const [line = ''] = reply.payload.body.split('\n');
  if (!/^\w/.test(line)) return [];
  const label = [value(`"${shorten(line, 40)}"`)];
  return [{ at: reply.at, messages: [{ from, to, label, isReply: true }] }];
}

function callsOf(request: TracedRequest, from: Party, context: FormContext): RequestMessage[] {
  const { fields, world } = context;
  const { lookups, call } = request;
  // A resolver asks for both kinds of address.
  const queries = lookups.filter((each) => queryOf(each)?.recordType !== 'AAAA');
  const before = fields.has('lookups')
    ? queries.map((each) => lookupCall(from, each, world.now))
    : [];
  if (call === undefined || !fields.has('calls')) return before;
  const to = receiverOf(call, context);
  const http = httpRequestOf(call.message);
  const verdict = verdictOf(request, world.now);
  const what = `${http?.method ?? call.start.protocol.toUpperCase()} ${call.start.dst}`;
  const label = [value(shorten(`${what}${http?.path ?? ''}`, 36)), verdict];
  const isLost = verdict.tone === 'failed' && call.reply === undefined;
  return [
    ...before,
    { at: call.at, messages: [{ from, to, label, tone: verdict.tone, isLost }] },
    ...call.upstream.flatMap((next) => callsOf(next, to, context)),
    ...(fields.has('body') ? bodyOf(call, to, from) : []),
  ];
}

export function networkCalls(context: FormContext): RequestMessage[] {
  const { observer, changes, objects, machines } = context;
  const isTopic = topicOf(context);
  const addresses = objects.flatMap((object) =>
    object.kind === 'Service' ? ((object as Service).spec.clusterIP ?? []) : [],
  );
  const concerns = ({ pod, call, lookups }: TracedRequest): boolean =>
    [pod, call?.arrival?.pod].some((each) => each && isTopic(each)) ||
    addresses.includes(ipOf(call?.start.dst ?? '')) ||
    (pod === undefined && machines.includes((call ?? lookups[0])?.start.machine ?? '')) ||
    call?.upstream.some(concerns) === true;
  return [...(observer.requests?.byClient.values() ?? [])]
    .flat()
    .filter((request) => request.at >= changes.start && concerns(request))
    .flatMap((request) =>
      callsOf(
        request,
        request.pod ? callParty(request.pod, 'user', context) : userParty(request.program),
        context,
      ),
    );
}
