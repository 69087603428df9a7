/** Builds the tree of one visitor's request from the records of its calls. */
import type { CallOutcome, CallRecord } from '../host/net/call-tracer.ts';
import type { TraceEntry } from '../kernel/index.ts';
import type { PacketDrop } from '../lib/traffic/visitors.ts';

export interface CallNode {
  readonly begin: CallRecord & { readonly step: 'begin' };
  readonly parent: CallNode | undefined;
  readonly children: CallNode[];
  /** The called host, and then each address that DNS or NAT has made of it. */
  readonly addresses: string[];
  arrival?: CallRecord & { readonly step: 'arrive' };
  drop?: PacketDrop | undefined;
  outcome?: CallOutcome;
}

export const callRecordOf = ({ record }: TraceEntry): CallRecord => record as unknown as CallRecord;

/** Returns the visitor's own call. The first entry begins it, and the last one ends it. */
export function buildCallTree(entries: readonly TraceEntry[]): CallNode {
  const last = entries.at(-1) as TraceEntry;
  const nodes = new Map<unknown, CallNode>();
  for (const entry of entries) {
    // Whether another machine's record of the same instant comes first depends on the threads.
    if (entry.at === last.at && entry.site !== last.site) continue;
    const record = callRecordOf(entry);
    if (record.step === 'begin') {
      const parent = nodes.get(record.origin);
      const node = { begin: record, parent, children: [], addresses: [record.target.host] };
      nodes.set(record.call, node);
      parent?.children.push(node);
    } else advance(nodes.get(record.call), record);
  }
  return nodes.get(callRecordOf(last).call) as CallNode;
}

function advance(node: CallNode | undefined, record: Exclude<CallRecord, { step: 'begin' }>): void {
  if (node === undefined || node.outcome !== undefined) return;
  switch (record.step) {
    case 'route':
      // The first address ends the lookup, so a lost DNS query no longer matters.
      if (node.addresses.push(record.ip) === 2) node.drop = undefined;
      return;
    case 'drop':
      node.drop ??= record.drop;
      return;
    case 'arrive':
      node.arrival = record;
      // The request got through in spite of any earlier loss.
      node.drop = undefined;
      return;
    case 'end':
      node.outcome = record;
      // A server's DNS queries carry the id of the call that it answers.
      if (record.problem === 'unresolved' && node.parent)
        [node.drop, node.parent.drop] = [node.parent.drop, undefined];
  }
}
