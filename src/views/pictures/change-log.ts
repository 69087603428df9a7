/** Keeps the recent changes of objects, containers and machines. It runs for every entry, so it only stores them. */
import type { ApiObject } from '../../api/object.ts';
import { type Ms, timeResolution, type TraceEntry } from '../../kernel/index.ts';
import { isHeartbeat } from '../../lesson/check/settled.ts';
import { isLearnerUser } from '../../lib/learner-user.ts';
import { type HistoryRecord, recordOf, type WriteRecord } from '../../trace/records.ts';
import type { KubeadmRecord } from '../../trace/setup-records.ts';

export interface Change<Record extends HistoryRecord = HistoryRecord> {
  readonly at: Ms;
  readonly record: Record;
  /** For a write: the object's version before it. */
  readonly previous: ApiObject | undefined;
}

const keptTypes: ReadonlySet<string> = new Set([
  'write',
  'sandbox',
  'container',
  'pull',
  'fault',
  'power',
  'instance',
  'cable',
  'kubeadm',
]);

/** The log is cut to this length when it reaches twice as many entries. */
const keptChanges = 1_000;
/** A real client's writes belong to one action while they follow each other within this time. */
const clientPauseMs = 1_000;

/** Returns a start that excludes what happened at exactly this time, such as a setup's last write. */
export const justAfter = (at: Ms): Ms => at + timeResolution / 2;

export const isByUser = (record: HistoryRecord): boolean =>
  record.type === 'write'
    ? !!record.by?.command || isLearnerUser(record.user)
    : record.type === 'fault' || record.type === 'power' || record.type === 'cable';

/** kubeadm has hundreds of these in one run. */
const isDetail = (record: KubeadmRecord): boolean =>
  ['file', 'object'].includes(record.event) || ('phase' in record && record.phase.includes('/'));

/** A list of the newest changes. */
class RecentChanges {
  readonly all: Change[] = [];
  /** The time of the newest change that was dropped. */
  cutAt: Ms = -Infinity;

  add(change: Change): void {
    if (this.all.push(change) === 2 * keptChanges)
      this.cutAt = this.all.splice(0, keptChanges).at(-1)?.at ?? 0;
  }

  /** Returns undefined if some of them were dropped. */
  since(start: Ms): Change[] | undefined {
    return start > this.cutAt
      ? this.all.slice(this.all.findLastIndex(({ at }) => at < start) + 1)
      : undefined;
  }
}

export class ChangeLog {
  /** When the user or a setup created each existing object, by uid. It is never cut. */
  readonly createdByUser = new Map<string, Ms>();
  /** When the last series of writes without a typed command began, as from a real kubectl. */
  clientWroteAt: Ms = 0;
  private lastClientWriteAt: Ms = -Infinity;
  private readonly changes = new RecentChanges();
  private readonly userChanges = new RecentChanges();

  take(entry: TraceEntry, previous: ApiObject | undefined): void {
    const record = keptTypes.has(entry.record.type) ? recordOf(entry) : undefined;
    if (record === undefined || (record.type === 'write' && isHeartbeat(record.object))) return;
    // kubeadm's objects are parts of the cluster, although the user's command created them.
    if (record.type === 'kubeadm' && record.event === 'object')
      this.createdByUser.delete(record.uid);
    if (record.type === 'kubeadm' && isDetail(record)) return;
    const change = { at: entry.at, record, previous };
    this.changes.add(change);
    if (record.type === 'write' && record.verb === 'delete')
      this.createdByUser.delete(record.object.metadata.uid);
    if (!isByUser(record)) return;
    this.userChanges.add(change);
    if (record.type === 'write') this.takeUserWrite(entry.at, record);
  }

  private takeUserWrite(at: Ms, { verb, object, by }: WriteRecord): void {
    if (verb === 'create') this.createdByUser.set(object.metadata.uid, at);
    if (by?.command) return;
    if (at - this.lastClientWriteAt > clientPauseMs) this.clientWroteAt = at;
    this.lastClientWriteAt = at;
  }

  isCompleteSince(start: Ms): boolean {
    return start > this.changes.cutAt;
  }

  /** If the log is incomplete, returns only the user's own changes: a part of the others would give wrong counts. */
  since(start: Ms, cluster?: string): Changes {
    const all = this.changes.since(start) ?? this.userChanges.since(start) ?? [];
    return new Changes(
      start,
      cluster === undefined
        ? all
        : all.filter(({ record }) => (record.clusterName ?? cluster) === cluster),
    );
  }

  /** Returns when an object's deletion began, as far as the log has it. */
  deletedAt(uid: string): Ms | undefined {
    return this.changes.all.find(
      ({ record }) =>
        record.type === 'write' &&
        record.object.metadata.uid === uid &&
        (record.verb === 'delete' || record.object.metadata.deletionTimestamp !== undefined),
    )?.at;
  }

  /** Returns the write that deleted an object, while the log has it. */
  deletionOf(uid: string): WriteRecord | undefined {
    const isDeletion = (change: Change): change is ChangeOf<'write'> =>
      change.record.type === 'write' &&
      change.record.verb === 'delete' &&
      change.record.object.metadata.uid === uid;
    return this.changes.all.findLast(isDeletion)?.record;
  }
}

type ChangeOf<Type> = Change<Extract<HistoryRecord, { readonly type: Type }>>;

/** The changes since one time, oldest first. */
export class Changes {
  readonly start: Ms;
  private readonly all: readonly Change[];
  private writesByUid: Map<string, ChangeOf<'write'>[]> | undefined;

  constructor(start: Ms, all: readonly Change[]) {
    this.start = start;
    this.all = all;
  }

  ofType<Type extends HistoryRecord['type']>(type: Type): ChangeOf<Type>[] {
    return this.all.filter((change): change is ChangeOf<Type> => change.record.type === type);
  }

  writesOf({ metadata: { uid } }: ApiObject): ChangeOf<'write'>[] {
    return this.writesWithUid(uid);
  }

  hasCreated(uid: string): boolean {
    return this.writesWithUid(uid)[0]?.record.verb === 'create';
  }

  private writesWithUid(wanted: string): ChangeOf<'write'>[] {
    if (this.writesByUid === undefined) {
      this.writesByUid = new Map();
      for (const write of this.ofType('write')) {
        const { uid } = write.record.object.metadata;
        if (!this.writesByUid.has(uid)) this.writesByUid.set(uid, []);
        this.writesByUid.get(uid)?.push(write);
      }
    }
    return this.writesByUid.get(wanted) ?? [];
  }

  /** Returns an object as it was at the start, or undefined if it is newer. */
  before<T extends ApiObject>(object: T): T | undefined {
    const [first] = this.writesOf(object);
    return first ? (first.previous as T | undefined) : object;
  }

  /** Returns the last version of each deleted object. */
  get deleted(): ApiObject[] {
    return this.ofType('write').flatMap(({ record }) =>
      record.verb === 'delete' ? record.object : [],
    );
  }
}
