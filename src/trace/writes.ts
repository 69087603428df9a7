/**
 * Readers of history get one `write` for each change of an object, also where no API server can tell
 * of it.
 *
 * The server that asked for a write may never hear that it has happened: it may be dead by then.
 * So etcd's leader traces each `commit`, with the note that came with it; and a new leader
 * may do so again, not knowing how far the old one got. And a database that is `restored` from a
 * snapshot changes objects without anybody having asked.
 */
import type { ApiObject } from '../api/object.ts';
import { type WriteNote, writeRecord } from '../k8s/apiserver/index.ts';
import type { KeyValue } from '../k8s/etcd/index.ts';
import type { TraceEntry, TraceSink } from '../kernel/index.ts';

/** Far more than a leader can be behind in knowing what is committed. */
const remembered = 4_096;

export class Writes {
  private readonly reader: TraceSink;
  /** What the reader takes to be there, by key. */
  private readonly objects = new Map<string, ApiObject>();
  private recent = new Set<unknown>();
  private earlier = this.recent;

  constructor(reader: TraceSink) {
    this.reader = reader;
  }

  readonly sink: TraceSink = (entry) => {
    const { record } = entry;
    if (record.type === 'commit') return this.committed(entry);
    if (record.type === 'restored') return this.restored(entry);
    if (record.type === 'write') {
      const { key, verb, object } = record as unknown as WriteNote;
      if (verb === 'delete') this.objects.delete(key);
      else if (isLasting(object)) this.objects.set(key, object);
    }
    this.reader(entry);
  };

  private committed({ at, record: { proposal, revision, note } }: TraceEntry): void {
    if (this.recent.has(proposal) || this.earlier.has(proposal)) return;
    if (this.recent.size >= remembered) [this.earlier, this.recent] = [this.recent, new Set()];
    this.recent.add(proposal);
    const write = note as WriteNote;
    this.sink({ at, site: write.site, record: writeRecord(write, revision as number) });
  }

  private restored({ at, site, record }: TraceEntry): void {
    const found = new Map((record['kvs'] as readonly KeyValue[]).map((kv) => [kv.key, kv]));
    const tell = (verb: string, key: string, object: ApiObject, revision: number) => {
      const note = { site, key, verb, object, user: 'etcd', because: undefined, request: 0 };
      this.sink({ at, site, record: writeRecord(note, revision) });
    };
    for (const [key, known] of this.objects) {
      if (objectIn(found.get(key))?.metadata.uid === known.metadata.uid) continue;
      tell('delete', key, known, record['revision'] as number);
    }
    for (const [key, kv] of found) {
      const object = objectIn(kv);
      const version = this.objects.get(key)?.metadata.resourceVersion;
      if (object === undefined || !isLasting(object) || version === `${kv.modRevision}`) continue;
      tell(version === undefined ? 'create' : 'update', key, object, kv.modRevision);
    }
  }
}

/** Events end with their leases, of which history says nothing. */
const isLasting = ({ kind }: ApiObject): boolean => kind !== 'Event';

const objectIn = (kv: KeyValue | undefined): ApiObject | undefined =>
  (kv?.value as { readonly object?: ApiObject } | undefined)?.object;
