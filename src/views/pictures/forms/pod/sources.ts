/** A Pod's events and its log. Their content is drawn only once the learner has read it. */
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { box, column, row, shrinking, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, ItemPart, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { CoreEvent } from '../../../diagnosis/examination.ts';
import { decisiveLine } from '../../../diagnosis/workloads/crashes.ts';
import { queryRun } from '../../../diagnosis/workloads/objects.ts';
import type { FormContext } from '../../form.ts';
import type { PodFacts } from './facts.ts';

export interface Source {
  readonly type: 'events' | 'log';
  /** A container that never started has no log. */
  readonly exists: boolean;
  readonly readAt: Ms | undefined;
  /** One for each event, or the log's most telling line. */
  readonly lines: readonly string[];
}

const maxLines = 3;

export async function readSources(facts: PodFacts, context: FormContext): Promise<Source[]> {
  const sources: Source[] = [];
  for (const type of ['events', 'log'] as const) {
    if (!context.fields.has(type)) continue;
    const readAt = readAtOf(type, facts, context);
    // After a repair, what was changed takes their place.
    if (readAt === undefined && facts.containers.some(({ earlier }) => earlier)) continue;
    const exists =
      type === 'events' ||
      facts.containers.some(
        ({ status, exitCode }) => status === 'Running' || exitCode !== undefined,
      );
    const read = type === 'events' ? eventLines : logLines;
    sources.push({
      type,
      exists,
      readAt,
      lines: readAt === undefined ? [] : await read(facts, context),
    });
  }
  return sources;
}

function readAtOf(
  type: Source['type'],
  { view }: PodFacts,
  { observer, changes }: FormContext,
): Ms | undefined {
  return observer.history.apiReports.findLast(({ at, record }) => {
    const { status, attributes } = record as unknown as ApiReport;
    const { resource, subresource, name, namespace, fieldSelector = '' } = attributes;
    if (
      status !== 200 ||
      at < Math.max(view.createdAt, changes.start) ||
      (namespace || view.namespace) !== view.namespace
    )
      return false;
    const about = /involvedObject\.name=([^,]+)/.exec(fieldSelector)?.[1] ?? view.name;
    return type === 'log'
      ? subresource === 'log' && name === view.name
      : resource === 'events' && about === view.name;
  })?.at;
}

/** Returns the last few kinds of events, in the order in which they first occurred. */
function eventLines({ view }: PodFacts, { observer }: FormContext): string[] {
  const messages = new Map<string | undefined, string>();
  for (const { involvedObject, reason, message = '' } of observer.cluster
    .of<CoreEvent>('Event')
    .values())
    if (involvedObject.uid === view.uid && !messages.has(reason)) messages.set(reason, message);
  return [...messages.values()].slice(-maxLines);
}

async function logLines({ pod }: PodFacts, context: FormContext): Promise<string[]> {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const failing = [...initContainerStatuses, ...containerStatuses].find(({ ready }) => !ready);
  const status = failing ?? containerStatuses[0];
  const { lines } = await queryRun(pod, status?.containerID, context);
  return status?.lastState?.terminated || failing ? [decisiveLine(lines)] : lines.slice(-1);
}

/** Draws something whose lines have so many characters. */
export const fitted = <T extends Item>(draw: (length: number) => T): T =>
  shrinking([38, 29, 22, 16], draw);

/** A value that is cut off where room is short. */
export const clipped = (line: string, part?: ItemPart): Text =>
  fitted((length) => text('value', clip(line, length - 4), part));

export const clip = (line: string, length: number): string =>
  line.length > length ? `${line.slice(0, length - 1)}…` : line;

function wrap(line: string, length: number): string[] {
  const parts = line.match(new RegExp(`\\S.{0,${length - 1}}(?= |$)|\\S{${length}}`, 'g')) ?? [];
  return [...parts.slice(0, maxLines - 1), parts.slice(maxLines - 1).join(' ')].filter(Boolean);
}

/** A log's line, broken to fit. */
export const wrapped = (line: string, part: ItemPart): Group =>
  fitted((length) =>
    column(
      wrap(line, length).map((each) => text('value', clip(each, length), part)),
      { gap: 0, align: 'start' },
    ),
  );

export function sourceCard({ type, exists, readAt, lines }: Source): Group {
  const command = type === 'log' ? 'kubectl logs' : 'kubectl describe';
  const addedIn = `${type}-read`;
  const absence = exists ? (readAt === undefined ? 'notRead' : 'empty') : 'neverStarted';
  const shown =
    type === 'log'
      ? [wrapped(lines.join(' '), { addedIn, tone: 'accent' })]
      : lines.map((line) => fitted((length) => text('value', clip(line, length), { addedIn })));
  const isEmpty = lines.join('') === '';
  // It keeps its size when it is read.
  const content = fitted((length) =>
    column(isEmpty ? [text('caption', say(absence))] : shown, {
      gap: 0,
      minWidth: length * 8.4,
      minHeight: 19 * maxLines,
      align: isEmpty ? undefined : 'start',
    }),
  );
  const title = row([text('title', say(type)), text('caption', command)], { wraps: 'whole' });
  return box('card', [title, content], {
    id: type,
    names: [command, type === 'log' ? 'container-log' : 'event-object'],
    badge: addedIn,
    padding: 'slim',
    grows: true,
  });
}
