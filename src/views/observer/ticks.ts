/** Selects the events that get a mark on the timeline. */
import { isPodReady } from '../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Event, Pod } from '../../api/types.gen.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import type { Tick } from '../views.ts';
import { type ActingProgram, programLabel } from '../acting-program.ts';

/** Kinds whose creation and deletion are marked. */
const marked = new Set([
  'Pod',
  'Deployment',
  'ReplicaSet',
  'DaemonSet',
  'StatefulSet',
  'Job',
  'Service',
  'Namespace',
]);

/** At least this many ticks are kept. The oldest are dropped. */
const maxTicks = 5_000;

export class TickLog {
  private readonly ticks: Tick[] = [];
  private sentCount = 0;
  private omitsWarnings = false;

  /** Drops the ticks so far, and all later warnings. */
  conceal(): void {
    this.ticks.length = this.sentCount = 0;
    this.omitsWarnings = true;
  }

  add(tick: Tick): void {
    if (this.omitsWarnings && (tick.kind === 'warning' || tick.kind === 'node')) return;
    const { ticks } = this;
    ticks.push(tick);
    if (ticks.length < 2 * maxTicks) return;
    ticks.splice(0, maxTicks);
    this.sentCount = Math.max(0, this.sentCount - maxTicks);
  }

  /** Returns the ticks since the last update; with `reset`, all of them. */
  update(reset: boolean): readonly Tick[] {
    const unsent = this.ticks.slice(reset ? 0 : this.sentCount);
    this.sentCount = this.ticks.length;
    return unsent;
  }
}

/** @param previous the object before this write. */
export function tickOf(
  { at, record }: TraceEntry,
  openAt: number,
  previous: ApiObject | undefined,
): Tick | undefined {
  if (at < openAt) return undefined;
  if (record.type === 'input' || record.type === 'stand-ins')
    return { at, kind: 'input', what: String(record['what']) };
  if (record.type === 'visit' && record['state'] === 'begun')
    return { at, kind: 'input', what: String(record['url']).replace(/^(?!\w+:\/\/)/, 'http://') };
  if (record.type === 'fault')
    return { at, kind: 'fault', what: plainFault(String(record['what'])) };
  if (record.type !== 'write') return undefined;
  const object = record['object'] as ApiObject;
  if (object.kind === 'Event') return warningOf(at, object as Event, record['verb']);
  if (object.kind === 'Node') return undefined;
  if (!marked.has(object.kind)) return undefined;
  const { uid, name } = object.metadata;
  const what = `${object.kind} ${name}`;
  if (record['verb'] === 'create') return { at, kind: 'created', what, uid };
  if (record['verb'] === 'delete' && record['gone'] !== false)
    return { at, kind: 'deleted', what, uid };
  const wasReady = previous !== undefined && isPodReady(previous as Pod);
  if (object.kind === 'Pod' && !wasReady && isPodReady(object as Pod)) {
    return { at, kind: 'ready', what: `${what} Ready`, uid };
  }
  return undefined;
}

/** Adds the user's program that caused a tick, if one did. */
export const withProgram = (tick: Tick, program: ActingProgram | undefined): Tick =>
  program ? { ...tick, what: `${tick.what} (${programLabel(program)})` } : tick;

function warningOf(at: number, event: Event, verb: unknown): Tick | undefined {
  if (event.type !== 'Warning' || verb !== 'create') return undefined;
  const { kind, name, uid } = event.involvedObject;
  const isNode = event.reason === 'NodeNotReady' && kind === 'Node';
  return {
    at,
    kind: isNode ? 'node' : 'warning',
    what: `${event.reason ?? ''} ${kind ?? ''} ${name ?? ''}`,
    ...(uid === undefined ? {} : { uid }),
  };
}

/** Rewords a fault's record for the timeline. The record itself is hashed and cannot change. */
const plainFault = (what: string): string =>
  what
    .replace(/^mend the cable/, 'reconnect the cable')
    .replace(/^part /, 'disconnect ')
    .replace(/^reunite /, 'reconnect ')
    .replace(/^kill the pause process/, 'kill the pause container');
