/** The types of invariants, which must hold in every world whatever is done to it. */
import type { ApiObject } from '../../api/object.ts';
import type { Ms } from '../../kernel/index.ts';
import type { ContainerRecord, DiskRecord, RaftRecord } from '../../trace/records.ts';
import type { InvariantView } from './view.ts';

/** A property that must hold at all times. It is checked after every change. */
export interface SafetyInvariant {
  readonly holds: 'always';
  readonly name: string;
  /** Returns a message for each violation. The same violation must always get the same message. */
  check(view: InvariantView, change: Change): readonly string[];
}

/** A property that may be false for a while but must become true. It is checked periodically. */
export interface LivenessInvariant {
  readonly holds: 'settles';
  readonly name: string;
  /** How long it may be false while no fault is active. */
  readonly withinMs: Ms;
  /** Set if it must hold even during faults. */
  readonly holdsDuringFaults?: true;
  check(view: InvariantView): readonly string[];
}

export type Invariant = SafetyInvariant | LivenessInvariant;

/** A change that triggers safety checks: a write, a Raft status, or an event of a sandbox, a container or a disk. */
export type Change =
  | {
      readonly type: 'write';
      /** The verb of the request, such as `patch`. */
      readonly request: string;
      /** The user of the request, such as `system:node:worker-1`. */
      readonly user: string;
      /** The new version; with `isGone`, the last one. */
      readonly object: ApiObject;
      readonly isGone: boolean;
      /** The previous version; undefined for a new object. */
      readonly before: ApiObject | undefined;
    }
  | { readonly type: 'raft'; readonly record: RaftRecord; readonly before: RaftRecord | undefined }
  | { readonly type: 'sandbox' }
  | { readonly type: 'container-start'; readonly record: ContainerRecord }
  | { readonly type: 'disk'; readonly record: DiskRecord }
  | { readonly type: 'disk-write'; readonly id: string; readonly machine: string };

/** Returns an object's kind and name: `Pod default/web`. */
export const nameOf = ({ kind, metadata: { namespace, name } }: ApiObject): string =>
  namespace === undefined ? `${kind} ${name}` : `${kind} ${namespace}/${name}`;
