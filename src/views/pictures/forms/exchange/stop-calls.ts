/** How the container of the subject's last deleted Pod stopped, and what became of its visitors. */
import { text } from '../../../../lib/picture/items.ts';
import { say } from '../../../../lib/picture/words/exchange.ts';
import type { FormContext } from '../../form.ts';
import { shortImage } from '../../object-items.ts';
import { subjectPods } from '../../pod-history.ts';
import { type RequestMessage, caption, kubeletParty, type Party, value } from './messages.ts';

const visitors: Party = { id: 'visitors', role: 'helper', lines: [text('title', say('visitors'))] };

const containerParty = (image: string, key: string): Party => ({
  id: 'container',
  role: 'server',
  frame: 'pod',
  key,
  lines: [caption(say('container')), text('name', shortImage(image))],
});

/** Returns the parties that a stop of the subject's first Pod would have. */
export function stopParties(context: FormContext): Party[] {
  return subjectPods(context)
    .slice(0, 1)
    .flatMap(({ spec, metadata }) => [
      kubeletParty(spec.nodeName ?? '', 'user'),
      containerParty(spec.containers[0]?.image ?? '', metadata.uid),
    ]);
}

export function stopCalls(context: FormContext): RequestMessage[] {
  const { changes, observer } = context;
  const uids = new Set(subjectPods(context).map(({ metadata }) => metadata.uid));
  const records = changes.ofType('container').filter(({ record }) => uids.has(record.uid));
  const last = records.findLast(({ record }) => record.state === 'stopping');
  if (last === undefined) return [];
  const { uid, name, machine, image, attempt } = last.record;
  const own = records.filter(
    ({ record }) => record.uid === uid && record.name === name && record.attempt === attempt,
  );
  const { at } = own.find(({ record }) => record.state === 'stopping') ?? last;
  const exit = own.find(({ record }) => record.state === 'exited');
  const [kubelet, container] = [kubeletParty(machine, 'user'), containerParty(image, uid)];
  const calls: RequestMessage[] = [
    { at, messages: [{ from: kubelet, to: container, label: [value('SIGTERM')] }] },
  ];

  const visits = observer.messageLog.lateVisits.filter(
    (visit) => visit.calls[0]?.pod?.uid === uid && visit.endedAt >= at,
  );
  for (const isServed of [true, false]) {
    const group = visits.filter((visit) => visit.isServed === isServed);
    if (group.length === 0) continue;
    const tone = isServed ? 'ready' : 'failed';
    const label = [
      caption(say('requests', group.length)),
      caption(say(isServed ? 'answered' : 'lost'), tone),
    ];
    const message = { from: container, to: visitors, label, tone, isLost: !isServed } as const;
    calls.push({ at: group[0]?.endedAt ?? at, messages: [message] });
  }

  if (exit === undefined) return calls;
  const { exitCode = 0 } = exit.record;
  const seconds = Math.round((exit.at - at) / 1_000);
  const delay = caption(seconds > 0 ? say('later', seconds) : say('atOnce'), 'accent');
  const tone = exitCode === 0 ? 'ready' : 'failed';
  const isKilled = exit.record.killed?.by === 'runtime';
  const kill = {
    from: kubelet,
    to: container,
    label: [delay, value('SIGKILL', tone)],
    tone,
  } as const;
  const label = [!isKilled && delay, caption(say('exits', exitCode), tone)];
  const end = { from: container, to: kubelet, label, tone, isReply: true } as const;
  return [...calls, { at: exit.at, messages: isKilled ? [kill, end] : [end] }];
}
