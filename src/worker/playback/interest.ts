/**
 * Decides which trace entries are interesting. Explain speed slows down for them, and `step` goes
 * from one to the next. Background traffic (leases, leader election, heartbeats, reads) is not.
 */
import type { ApiObject } from '../../api/object.ts';
import type { TraceEntry } from '../../kernel/index.ts';

const backgroundKinds = new Set(['Lease', 'Event', 'Node', 'Endpoints', 'ControllerRevision']);
const system = /^kube-/;

/** Whether a record is about a Pod in a kube-* namespace. */
function isSystem(fields: Readonly<Record<string, unknown>>): boolean {
  return typeof fields['pod'] === 'string' && system.test(fields['pod']);
}

/** Returns how long a record is interesting in simulated ms (0 for an instant), or undefined. */
export function interestOf({ at, record }: TraceEntry): number | undefined {
  const fields: Readonly<Record<string, unknown>> = record;
  switch (record.type) {
    case 'input':
    case 'stand-ins':
    case 'fault':
    case 'visit':
    case 'power':
      return 0;
    case 'write': {
      // A new API server creates hundreds of its own objects.
      if (fields['user'] === 'system:apiserver') return undefined;
      const { kind, metadata } = fields['object'] as ApiObject;
      return backgroundKinds.has(kind) || system.test(metadata.namespace ?? '') ? undefined : 0;
    }
    case 'sandbox':
    case 'container':
      return isSystem(fields) ? undefined : 0;
    case 'raft':
      return fields['role'] === 'pre-candidate' ? 0 : undefined;
    case 'flight':
      return isInterestingMessage(fields) ? Number(fields['dueAt']) - at : undefined;
    default:
      return undefined;
  }
}

/** Whether a message is interesting: a write request to the API server, or Pod traffic. */
function isInterestingMessage(fields: Readonly<Record<string, unknown>>): boolean {
  const what = String(fields['what']);
  // A kubelet's probes are routine.
  if (fields['program'] === 'kubelet' && fields['isBrief'] !== true) return false;
  if (fields['isBrief'] === true) {
    // MsgPreVote is excluded because an isolated member sends it forever.
    if (/^Msg(Vote|PreVoteResp$)/.test(what)) return true;
    return /^(POST|PUT|PATCH|DELETE) /.test(what) && !isBackgroundRequest(what);
  }
  // Each line that a command prints over ssh is a packet.
  if (String(fields['src']).endsWith(':22')) return false;
  return !isTcpControl(what) && !isLocal(String(fields['src']), String(fields['dst']));
}

/** Whether traffic stays between a machine and itself or its own Pods, as probes do. */
function isLocal(src: string, dst: string): boolean {
  const hostOf = (end: string) => end.slice(0, end.lastIndexOf(':'));
  // A machine's address is its own IP, or the first of its Pod network (the bridge).
  const isNode = (end: string) => /^192\.168\.(49|5[6-9]|60)\.|^10\.244\.\d+\.1:/.test(end);
  if (hostOf(src) === hostOf(dst) || /^127\./.test(src) || /^127\./.test(dst)) return true;
  return isNode(src) !== isNode(dst);
}

/** Whether a packet only manages a TCP connection. */
const isTcpControl = (what: string): boolean => /^(SYN-ACK|ACK|FIN|FIN-ACK|RST)$/.test(what);

const isBackgroundRequest = (what: string): boolean =>
  /\/(leases|events|nodes|endpoints|serviceaccounts|controllerrevisions)\b|reviews$|\/namespaces\/kube-/.test(
    what,
  );
