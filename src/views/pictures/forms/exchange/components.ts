/** The writes of the cluster's own components, and the containers that a kubelet started. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { text } from '../../../../lib/picture/items.ts';
import type { Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/exchange.ts';
import type { WriteRecord } from '../../../../trace/records.ts';
import type { Change } from '../../change-log.ts';
import type { FormContext } from '../../form.ts';
import { webhookCalls } from './admission.ts';
import {
  apiServer,
  type RequestMessage,
  caption,
  kubeletParty,
  type Message,
  type Party,
  value,
} from './messages.ts';
import { areRelated } from './topic.ts';
import { changeOf, imagesOf, objectLabel } from './wording.ts';

export type Write = Change<WriteRecord>;

/** A write is not put down to a watch event that is older than this. */
export const reactionMs = 5_000;

const schedulerUser = 'system:kube-scheduler';

const priorityOf = ({ spec }: Pod): Text => value(`priority ${spec.priority ?? 0}`, 'accent');

export const scheduler: Party = {
  id: 'scheduler',
  role: 'client',
  lines: [text('title', say('scheduler'))],
};
export const manager: Party = {
  id: 'manager',
  role: 'client',
  lines: [text('title', say('controllerManager'))],
};

const controllerNames: Readonly<Record<string, string>> = {
  replicaset: 'ReplicaSet',
  deployment: 'Deployment',
  statefulset: 'StatefulSet',
  'daemon-set': 'DaemonSet',
  job: 'Job',
  cronjob: 'CronJob',
  endpointslice: 'EndpointSlice',
};

/** Returns the component that acts as a user, unless the subject's fields leave it out. */
export function componentOf(
  user: string,
  { fields }: FormContext,
  isNeeded = false,
): Party | undefined {
  if (user === schedulerUser) return fields.has('scheduler') ? scheduler : undefined;
  const node = /^system:node:(.*)/.exec(user)?.[1];
  if (node !== undefined) return fields.has('kubelet') ? kubeletParty(node) : undefined;
  const name = /^system:serviceaccount:.*:(.*?)(-controller)?$/.exec(user)?.[1];
  if (name === undefined || !(isNeeded || fields.has('controllers'))) return undefined;
  const lines =
    name === 'generic-garbage-collector'
      ? [text('title', say('garbageCollector'))]
      : [text('title', controllerNames[name] ?? name), caption(say('controller'))];
  return { id: `controller/${name}`, role: 'client', lines };
}

/** Returns what a write did, or nothing if it changed only a status that is not drawn. */
function labelOf({ record: { verb, object, user }, previous }: Write): Text[] {
  const name = objectLabel(object);
  if (verb === 'create') return [value(`create ${name}`)];
  if (previous === undefined || previous.metadata.deletionTimestamp) return [];
  if (verb === 'delete' || object.metadata.deletionTimestamp)
    return [
      value(`delete ${name}`),
      ...(user === schedulerUser ? [priorityOf(object as Pod)] : []),
    ];
  const outcome = object.kind === 'Pod' && podOutcome(previous as Pod, object as Pod);
  if (outcome) return outcome;
  const change = changeOf(previous, object);
  return change === undefined ? [] : [value(`update ${name}`), value(change, 'accent')];
}

function podOutcome(before: Pod, pod: Pod): Text[] | undefined {
  const name = objectLabel(pod);
  const { nodeName } = pod.spec;
  if (nodeName !== before.spec.nodeName)
    return [value(`bind ${name}`), value(`→ ${nodeName}`, 'accent')];
  const { nominatedNodeName: nominated, phase, reason = '' } = pod.status ?? {};
  const isUnschedulable = ({ status }: Pod): boolean =>
    status?.conditions?.some((each) => each.reason === 'Unschedulable') === true;
  const isNominated = !!nominated && nominated !== before.status?.nominatedNodeName;
  if (isNominated || (isUnschedulable(pod) && !isUnschedulable(before)))
    return [
      value(name),
      ...(nominated ? [priorityOf(pod)] : []),
      caption(say('unschedulable'), 'failed'),
      ...(nominated ? [caption(say('nominates', nominated))] : []),
    ];
  return phase === 'Failed' && before.status?.phase !== phase
    ? [value(name), value(`✗ Failed ${reason}`.trim(), 'failed')]
    : undefined;
}

export const watchEvent = (
  at: number,
  to: Party,
  type: string,
  object: ApiObject,
): RequestMessage => ({
  at,
  messages: [
    {
      from: apiServer,
      to,
      label: [caption(say('watch')), value(`${type} ${objectLabel(object)}`)],
      isReply: true,
    },
  ],
});

/**
 * @param writes all writes to the topic's objects.
 * @param reported those that users and their programs made.
 */
export function componentCalls(
  writes: readonly Write[],
  reported: ReadonlySet<Write>,
  context: FormContext,
): RequestMessage[] {
  const { fields, changes, observer } = context;
  const told = writes.filter((write) => labelOf(write).length > 0);
  const sent = new Map<Write, Set<string>>();

  /** A component learns of another's write to an object, its owner or its sibling by a watch. */
  function causeOf(at: number, party: Party, object: ApiObject, user?: string): RequestMessage[] {
    const cause = told.findLast(
      ({ record, ...write }) =>
        write.at < at && record.user !== user && areRelated(record.object, object),
    );
    const receivers = (cause && sent.get(cause)) ?? new Set();
    if (!fields.has('watch') || !cause || at - cause.at > reactionMs || receivers.has(party.id))
      return [];
    sent.set(cause, receivers.add(party.id));
    const type = { create: 'ADDED', delete: 'DELETED' }[cause.record.verb] ?? 'MODIFIED';
    return [watchEvent(at, party, type, cause.record.object)];
  }

  const written = told.flatMap((write): RequestMessage[] => {
    const { at, record } = write;
    if (reported.has(write)) return [];
    const asked = webhookCalls(record.request, at, context);
    const from = componentOf(record.user, context, asked.length > 0);
    if (from === undefined) return [];
    const isNew = record.verb === 'create';
    const images = fields.has('image') && isNew && imagesOf(record.object);
    const label = [...labelOf(write), !!images && value(images, 'accent')];
    const verdict = caption(isNew ? '✓ 201 Created' : '✓ 200 OK', 'ready');
    const answer: Message = {
      from: apiServer,
      to: from,
      label: [verdict],
      tone: 'ready',
      isReply: true,
    };
    const rest = asked.length > 0 ? [...asked, answer] : [];
    return [
      ...causeOf(at, from, record.object, record.user),
      { at, messages: [{ from, to: apiServer, label }, ...rest] },
    ];
  });
  const started = changes.ofType('container').flatMap(({ at, record }): RequestMessage[] => {
    const pod = told.findLast((write) => write.record.object.metadata.uid === record.uid);
    if (!fields.has('kubelet') || record.state !== 'running' || record.attempt > 0 || !pod)
      return [];
    const [from, { object }] = [kubeletParty(record.machine), pod.record];
    const label = [caption(say('starts'), 'ready'), value(objectLabel(object))];
    return [
      ...causeOf(Math.min(at, pod.at + reactionMs), from, object),
      { at, messages: [{ from, label }] },
    ];
  });
  const restarts = observer.messageLog.daemons.flatMap(
    ({ at, name, isRunning }): RequestMessage[] => {
      const [from, field] =
        name === 'kube-scheduler' ? [scheduler, 'scheduler'] : [manager, 'controllers'];
      const label = [
        isRunning ? caption(say('started'), 'ready') : caption(say('stopped'), 'failed'),
      ];
      return at >= changes.start && fields.has(field) ? [{ at, messages: [{ from, label }] }] : [];
    },
  );
  return [...written, ...started, ...restarts];
}
