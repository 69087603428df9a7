/** Keeps the recent changes of objects, containers and machines. It runs for every entry, so it only stores them. */
import type { ApiObject } from '../../api/object.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { isHeartbeat } from '../../lesson/check/settled.ts';
import { type HistoryRecord, recordOf } from '../../trace/records.ts';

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
  'cable',
]);

/** The log is cut to this length when it reaches twice as many entries. */
const keptChanges = 600;

export class ChangeLog {
  private readonly changes: Change[] = [];

  take(entry: TraceEntry, previous: ApiObject | undefined): void {
    const record = keptTypes.has(entry.record.type) ? recordOf(entry) : undefined;
    if (record === undefined || (record.type === 'write' && isHeartbeat(record.object))) return;
    if (this.changes.push({ at: entry.at, record, previous }) === 2 * keptChanges)
      this.changes.splice(0, keptChanges);
  }

  since(start: Ms): Changes {
    return new Changes(
      start,
      this.changes.filter(({ at }) => at >= start),
    );
  }
}

type ChangeOf<Type> = Change<Extract<HistoryRecord, { readonly type: Type }>>;

/** The changes since one time, oldest first. */
export class Changes {
  readonly start: Ms;
  private readonly all: readonly Change[];

  constructor(start: Ms, all: readonly Change[]) {
    this.start = start;
    this.all = all;
  }

  ofType<Type extends HistoryRecord['type']>(type: Type): ChangeOf<Type>[] {
    return this.all.filter((change): change is ChangeOf<Type> => change.record.type === type);
  }

  writesOf({ metadata: { uid } }: ApiObject): ChangeOf<'write'>[] {
    return this.ofType('write').filter(({ record }) => record.object.metadata.uid === uid);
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
