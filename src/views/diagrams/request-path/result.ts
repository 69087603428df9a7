/** Reads how a traced request ended. */
import { isDnsAnswer } from '../../../host/net/dns.ts';
import { isHttpResponse, reasons } from '../../../host/net/http.ts';
import { fromTls } from '../../../k8s/client/tls-port.ts';
import type { DnsLookup, RequestResult } from '../request-path-data.ts';
import { ipOf } from './services.ts';
import { type Exchange, queryOf, type TracedRequest } from './tracker.ts';

/** A query or a ping without a reply counts as unanswered after this many ms. */
const timeoutMs = 5_000;

export const statusOf = ({ reply }: Exchange): number | undefined =>
  (isHttpResponse(reply?.payload) ? reply.payload : fromTls(reply?.payload, () => ''))?.status;

export function lookupOf(exchange: Exchange): DnsLookup {
  const name = queryOf(exchange)?.name ?? '';
  const answer = exchange.reply?.payload;
  if (!isDnsAnswer(answer)) return { name, answer: '', isFound: false };
  const data = answer.records.map((record) => record.data);
  return { name, answer: data.join(', ') || answer.code, isFound: data.length > 0 };
}

export function resultOf(
  { lookups, call }: Pick<TracedRequest, 'lookups' | 'call'>,
  now: number,
): RequestResult {
  const exchange = call ?? (lookups.at(-1) as Exchange);
  const { reply, end, packet, start, isConnected } = exchange;
  if (call === undefined) {
    const found = lookups.map(lookupOf).find(({ isFound }) => isFound);
    if (found !== undefined)
      return { type: 'answered', status: found.answer, isError: false, by: '' };
    if (reply !== undefined) return { type: 'unresolved' };
  } else if (reply !== undefined) {
    const code = statusOf(call);
    const status = code ? `${code} ${reasons[code] ?? ''}`.trim() : '';
    return { type: 'answered', status, isError: (code ?? 0) >= 400, by: responderOf(call) };
  }
  if (packet.drop?.reason === 'ICMP port unreachable' || (end === 'reset' && !isConnected))
    return { type: 'refused' };
  if (/^(ICMP|no neighbour)/.test(packet.drop?.reason ?? '')) return { type: 'unreachable' };
  if (isConnected && !exchange.hasSent) return { type: 'connected' };
  const isLate = start.protocol !== 'tcp' && now - exchange.at >= timeoutMs;
  const isOver = end ?? packet.drop ?? exchange.replyDrop;
  return { type: isOver !== undefined || isLate ? 'unanswered' : 'waiting' };
}

/** Returns the Pod or machine that wrote a reply. A proxy that passes a reply on does not count. */
function responderOf(call: Exchange): string {
  const next = call.upstream.at(-1)?.call;
  const status = statusOf(call);
  if (next !== undefined && status !== undefined && statusOf(next) === status)
    return responderOf(next);
  return call.arrival?.pod?.metadata.name ?? call.arrival?.hop.machine ?? ipOf(call.start.dst);
}
