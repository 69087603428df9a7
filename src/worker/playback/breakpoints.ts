/** Breakpoints: events at which the learner wants playback to pause. */
import type { TraceEntry } from '../../kernel/index.ts';
import type { Breakpoint } from '../protocol.ts';

interface BreakpointHit {
  readonly breakpoint: Breakpoint;
  readonly what: string;
}

/** Returns a description of the entry if it hits one of the wanted breakpoints. */
export function hitBreakpoint(
  { record }: TraceEntry,
  wanted: readonly Breakpoint[],
): string | undefined {
  if (wanted.length === 0 || record.type !== 'write') return undefined;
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
