/** Lists what happened to a Service, and to its latest request. */
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import { portOf } from '../../../diagrams/request-path/services.ts';
import type { ServiceCall } from './call.ts';
import type { ServiceFacts } from './facts.ts';

const callerName = ({ caller }: ServiceCall): string => caller.pod?.metadata.name ?? caller.machine;

export function momentsOf({
  service,
  context,
  changedAt,
  endpoints,
  call,
  chosen,
  ping,
  rule,
}: ServiceFacts): Moment[] {
  if (service === undefined) return [];
  const moments: Moment[] = [];
  const add = (id: string, at: number | undefined, sentence: Phrase): void => {
    if (at !== undefined) moments.push({ id, at, sentence });
  };
  const { name } = service.metadata;
  const writes = context.changes.writesOf(service);
  add('created', writes.find(({ previous }) => !previous)?.at, say('created', name));
  add('changed', changedAt, say('changed', name));
  add('endpoints', endpoints.changedAt, say('found', endpoints.now.length));
  if (ping) add('ping', ping.at, say('pinged', callerName(ping)));
  if (call === undefined) return moments;

  const { at, by, node, address, endpoint, outcome } = call;
  const host = (by === 'NodePort' && node) || name;
  const receiver = chosen?.pod?.metadata.name ?? chosen?.ip;
  add(
    'sent',
    at,
    say(
      'sent',
      callerName(call),
      context.fields.has('address') ? address : `${host}:${portOf(address)}`,
    ),
  );
  if (receiver && endpoint && by !== 'endpoints')
    add('forwarded', at, rule ? say('rewritten', endpoint) : say('forwarded', receiver));
  if (outcome === 'answered') add('answered', at, say('answered', receiver ?? address));
  else if (outcome !== 'waiting')
    add('failed', at, receiver ? say('failedAt', receiver) : say('failed'));
  return moments;
}
