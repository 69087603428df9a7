/**
 * Gives readers of the trace exactly one `write` for each change of an object, even if no API
 * server can report it.
 *
 * The server that requested a write may die before it is committed. So etcd's leader traces each
 * `commit` with the request's note, and a new leader may trace it again. A database that is
 * `restored` from a snapshot changes objects without any request.
 */
import type { ApiObject } from '../api/object.ts';
import { type WriteNote, writeRecord } from '../k8s/apiserver/index.ts';
import type { KeyValue } from '../k8s/etcd/index.ts';
import type { TraceEntry, TraceSink } from '../kernel/index.ts';

/** The number of proposals remembered to drop duplicates; far more than a leader can lag behind. */
const remembered = 4_096;

export class WriteNormalizer {
  private readonly reader: TraceSink;
  /** The objects that exist according to the writes so far, by key. */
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
    const emit = (verb: string, key: string, object: ApiObject, revision: number) => {
      const note = { site, key, verb, object, user: 'etcd', because: undefined, request: 0 };
      this.sink({ at, site, record: writeRecord(note, revision) });
    };
    for (const [key, known] of this.objects) {
      if (objectIn(found.get(key))?.metadata.uid === known.metadata.uid) continue;
      emit('delete', key, known, record['revision'] as number);
    }
    for (const [key, kv] of found) {
      const object = objectIn(kv);
      const version = this.objects.get(key)?.metadata.resourceVersion;
      if (object === undefined || !isLasting(object) || version === `${kv.modRevision}`) continue;
      emit(version === undefined ? 'create' : 'update', key, object, kv.modRevision);
    }
  }
}

/** Events expire with their etcd leases, which the trace does not record. */
const isLasting = ({ kind }: ApiObject): boolean => kind !== 'Event';

const objectIn = (kv: KeyValue | undefined): ApiObject | undefined =>
  (kv?.value as { readonly object?: ApiObject } | undefined)?.object;
