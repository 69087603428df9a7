/** Breakpoints: events at which the learner wants playback to pause. */
import type { TraceEntry } from '../../kernel/index.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import type { Breakpoint, Playback } from '../protocol.ts';
import { StateWatcher } from './state-breakpoints.ts';

/** The reason for a pause. */
export type BreakpointStop = Pick<Playback, 'stoppedBy' | 'stateHit'>;

export class Breakpoints {
  wanted: readonly Breakpoint[] = [];
  /** Set by a hit. The owner clears it when playback continues. */
  stop: BreakpointStop | undefined;
  private states: StateWatcher | undefined;

  /** Returns whether an entry hits a breakpoint. One on a state is removed by its hit. */
  check(entry: TraceEntry, definition: WorldDefinition): boolean {
    const stop = this.wanted.length === 0 ? undefined : this.stopFor(entry, definition);
    if (stop === undefined) return false;
    this.wanted = this.wanted.filter((each) => each !== stop.stateHit?.breakpoint);
    this.stop = stop;
    return true;
  }

  private stopFor(entry: TraceEntry, definition: WorldDefinition): BreakpointStop | undefined {
    // The first state that was hit is the reason, even if the same event enters another.
    if (this.stop?.stateHit !== undefined) return undefined;
    if (entry.record.type !== 'transition') {
      const stoppedBy = hitBreakpoint(entry, this.wanted);
      return stoppedBy === undefined ? undefined : { stoppedBy };
    }
    const states = this.wanted.filter((each) => typeof each === 'object');
    if (states.length === 0) return undefined;
    const stateHit = (this.states ??= new StateWatcher()).check(entry, states, definition);
    return stateHit && { stoppedBy: stateHit.instance.name, stateHit };
  }
}

interface BreakpointHit {
  readonly breakpoint: Breakpoint;
  readonly what: string;
}

/** Returns a description of the entry if it hits one of the wanted breakpoints. */
function hitBreakpoint({ record }: TraceEntry, wanted: readonly Breakpoint[]): string | undefined {
  if (record.type !== 'write') return undefined;
  const hit = breakpointOfWrite(record['object'], String(record['verb']));
  return hit !== undefined && wanted.includes(hit.breakpoint) ? hit.what : undefined;
}

function breakpointOfWrite(object: unknown, verb: string): BreakpointHit | undefined {
  const { kind, metadata, status, type, reason } = object as {
    kind: string;
    metadata: { name: string };
    status?: {
      phase?: string;
      conditions?: { type: string; status: string }[];
      containerStatuses?: { state?: { waiting?: { reason?: string } } }[];
    };
    type?: string;
    reason?: string;
  };
  const conditionIs = (name: string, value: string) =>
    status?.conditions?.some((each) => each.type === name && each.status === value) === true;
  const { name } = metadata;
  if (kind === 'Event' && type === 'Warning' && verb === 'create') {
    return { breakpoint: 'warning-event', what: `${reason ?? ''} ${name}` };
  }
  if (kind === 'Node' && (conditionIs('Ready', 'Unknown') || conditionIs('Ready', 'False'))) {
    return { breakpoint: 'node-not-ready', what: `Node ${name}` };
  }
  if (kind !== 'Pod' || verb === 'delete') return undefined;
  const isCrashing = status?.containerStatuses?.some(
    ({ state }) => state?.waiting?.reason === 'CrashLoopBackOff',
  );
  if (status?.phase === 'Failed' || isCrashing)
    return { breakpoint: 'pod-failed', what: `Pod ${name}` };
  return conditionIs('Ready', 'True')
    ? { breakpoint: 'pod-ready', what: `Pod ${name}` }
    : undefined;
}
