/**
 * The events at the end of a description.
 * The rules are those of kubectl pkg/describe/describe.go.
 */
import type { JsonObject } from '../../../lib/json.ts';
import type { Event } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { Context } from '../context.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { itemsOf } from '../targets.ts';
import { table, writeRows } from './rows.ts';
import { type DescribeWriter, sinceText } from './writer.ts';

/** The object whose events are fetched. */
export interface InvolvedObject {
  readonly kind?: string;
  readonly name: string;
  readonly namespace: string;
  readonly uid: string | undefined;
}

/** Fetches the events about an object. Returns none if they cannot be read. */
export function* findEvents(
  context: Context,
  { kind, name, namespace, uid }: InvolvedObject,
): Coroutine<readonly Event[] | undefined> {
  const fields = [
    `involvedObject.name=${name}`,
    `involvedObject.namespace=${namespace}`,
    ...(kind === undefined ? [] : [`involvedObject.kind=${kind}`]),
    ...(uid === undefined ? [] : [`involvedObject.uid=${uid}`]),
  ];
  const path = namespace === '' ? '/api/v1/events' : `/api/v1/namespaces/${namespace}/events`;
  try {
    const list: JsonObject = yield* context.request({
      path,
      query: { fieldSelector: fields.join(','), limit: '500' },
    });
    return itemsOf(list) as unknown as readonly Event[];
  } catch (error) {
    if (error instanceof CommandError) return [];
    throw error;
  }
}

export function writeEvents(w: DescribeWriter, events: readonly Event[] | undefined): void {
  if (!events?.length) return writeRows(w, { Events: events && '<none>' });
  // The scheduler's events have no lastTimestamp, so they come first.
  const timeOf = (event: Event): number => parseTime(event.lastTimestamp ?? '') ?? 0;
  const cells = events
    .toSorted((a, b) => timeOf(a) - timeOf(b))
    .map((event) => {
      const path = w.has('describeEventFieldPath') && event.involvedObject?.fieldPath;
      return [
        event.type,
        event.reason,
        ageText(w.nowMs, event),
        event.source?.component || event.reportingComponent,
        (path ? `${path}: ` : '') + (event.message ?? '').trim(),
      ];
    });
  w.flush();
  writeRows(w, {
    Events: table(['Type', 'Reason', 'Age', 'From', 'Message'], cells, { dashes: { Age: 4 } }),
  });
}

/** When an event was last seen, in ms since 1970. */
export const lastSeen = ({ series, lastTimestamp, eventTime, firstTimestamp }: Event): number =>
  parseTime(series?.lastObservedTime || lastTimestamp || eventTime || firstTimestamp || '') ?? 0;

/** `5s`, or `5s (x3 over 2m)`. */
export function ageText(nowMs: number, event: Event): string {
  const { series, count = 0, eventTime, firstTimestamp, lastTimestamp } = event;
  const age = sinceText(nowMs, eventTime || firstTimestamp);
  const repeats = series ?? (count > 1 && { count, lastObservedTime: lastTimestamp });
  return repeats
    ? `${sinceText(nowMs, repeats.lastObservedTime)} (x${repeats.count ?? 0} over ${age})`
    : age;
}
