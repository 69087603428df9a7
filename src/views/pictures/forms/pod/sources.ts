/** A Pod's events and its log. Their content is drawn only once the learner has read it. */
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { box, column, row, text } from '../../../../lib/picture/items.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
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

export const clip = (line: string, length: number): string =>
  line.length > length ? `${line.slice(0, length - 1)}…` : line;

export function wrap(line: string, length: number): string[] {
  const parts = line.match(new RegExp(`\\S.{0,${length - 1}}(?= |$)|\\S{${length}}`, 'g')) ?? [];
  return [...parts.slice(0, maxLines - 1), parts.slice(maxLines - 1).join(' ')].filter(Boolean);
}

/** @param length the number of characters in a line. */
export function sourceCard({ type, exists, readAt, lines }: Source, length: number): Group {
  const command = type === 'log' ? 'kubectl logs' : 'kubectl describe';
  const moment = `${type}-read`;
  const shown = type === 'log' ? wrap(lines.join(' '), length) : lines;
  const content =
    shown.length === 0
      ? [
          text(
            'caption',
            say(exists ? (readAt === undefined ? 'notRead' : 'empty') : 'neverStarted'),
          ),
        ]
      : shown.map((line) =>
          text('value', clip(line, length), {
            addedIn: moment,
            tone: type === 'log' ? 'accent' : undefined,
          }),
        );
  return box(
    'card',
    [
      row([text('title', say(type)), text('caption', command)]),
      column(content, {
        gap: 0,
        minHeight: 19 * maxLines,
        align: shown.length > 0 ? 'start' : undefined,
      }),
    ],
    {
      id: type,
      names: [command, type === 'log' ? 'container-log' : 'event-object'],
      badge: moment,
      padding: [10, 5],
      minWidth: length * 8.4 + 21,
    },
  );
}
