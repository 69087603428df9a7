/** Decides who is behind a write. Its user does not say: a program may have anyone's credentials. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { SendingProgram } from '../../host/net/sending-program.ts';
import type { ActorReport } from '../../k8s/apiserver/actor-reports.ts';
import type { Reason } from '../../k8s/client/reason.ts';
import { controllerRefOf } from '../../k8s/controllers/owner.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { ContainerRecord, WriteRecord } from '../../trace/records.ts';
import type { ActingProgram } from '../acting-program.ts';

/** The maximum size of each table. The oldest entries are dropped. */
const maxEntries = 1_000;
const maxEvents = 32;
/** An older watch event is not mentioned with a write. */
const recentMs = 5_000;

interface SentEvent {
  readonly at: Ms;
  readonly type: string;
  readonly object: ApiObject;
}

interface RequestFacts {
  readonly program?: ActingProgram;
  /** The recent watch events that were sent to the program before its request arrived. */
  readonly events?: readonly SentEvent[];
  readonly webhooks?: readonly string[];
}

export interface Attribution {
  readonly program: ActingProgram | undefined;
  readonly because: Reason | undefined;
  /** The admission webhooks that changed the object before it was stored. */
  readonly webhooks: readonly string[];
}

export class Actors {
  private readonly cluster: ClusterState;
  /** The uid of each container's Pod. */
  private readonly pods = new Map<string, string>();
  /** By the API server's site and the request's id. */
  private readonly requests = new Map<string, RequestFacts>();
  private readonly events = new Map<string, readonly SentEvent[]>();
  private readonly schedulers = new Map<string, ActingProgram>();

  constructor(cluster: ClusterState) {
    this.cluster = cluster;
  }

  /** Processes an entry. Call it before the entry is applied to the cluster. */
  take(entry: TraceEntry): void {
    const { at, site } = entry;
    const record = entry.record as
      | ActorReport
      | (ContainerRecord & { readonly id: string })
      | WriteRecord
      | { readonly type: 'request'; readonly id: number };
    switch (record.type) {
      case 'container':
        if (record.state === 'removed') this.pods.delete(record.id);
        else this.pods.set(record.id, record.uid);
        return;
      case 'request':
        // A restarted API server uses the same ids again.
        if (this.requests.size > 0) this.requests.delete(`${site} ${record.id}`);
        return;
      case 'program-request': {
        const program = this.programOf(record.sentBy);
        const sent = this.events.get(keyOf(record.sentBy)) ?? [];
        const events = sent.filter((event) => at - event.at < recentMs);
        const scheduler = /spec\.schedulerName==?([^,]+)/.exec(record.fieldSelector)?.[1];
        if (scheduler !== undefined) remember(this.schedulers, scheduler, program);
        return remember(this.requests, `${site} ${record.id}`, { program, events });
      }
      case 'program-event': {
        const { type, object } = record.event;
        if (type === 'BOOKMARK' || type === 'ERROR' || object['kind'] === 'Table') return;
        const key = keyOf(record.sentBy);
        const event = { at, type, object: object as unknown as ApiObject };
        const events = [...(this.events.get(key) ?? []), event];
        return remember(this.events, key, events.slice(-maxEvents));
      }
      case 'webhook': {
        if (record.outcome !== 'changed') return;
        const key = `${site} ${record.id}`;
        const known = this.requests.get(key);
        const webhooks = [...new Set(known?.webhooks).add(record.name)];
        return remember(this.requests, key, { ...known, webhooks });
      }
      case 'write':
        if (record.object.kind === 'Pod') this.rememberScheduler(entry, record.object as Pod);
    }
  }

  /** Returns undefined unless the entry is a write in which a program or a webhook took part. */
  attributionOf({ site, record }: TraceEntry): Attribution | undefined {
    if (this.requests.size === 0 || record.type !== 'write') return undefined;
    const { request, object, because } = record as unknown as WriteRecord;
    const facts = this.requests.get(`${site} ${String(request)}`);
    if (facts === undefined) return undefined;
    const { program, events = [], webhooks = [] } = facts;
    // Of the programs, only kubectl gives a reason. Any other reason is that of `kubectl proxy`.
    const hasReason = program === undefined || program.name === 'kubectl';
    return { program, webhooks, because: hasReason ? because : eventBefore(object, events) };
  }

  programOf({ name, machine, container = '' }: SendingProgram): ActingProgram {
    const pod = this.cluster.objects.get(this.pods.get(container) ?? '');
    if (pod === undefined) return { name, machine };
    const { kind, metadata } = this.parentOf(this.parentOf(pod));
    const workload = { kind, name: metadata.name, uid: metadata.uid };
    return { name, machine, pod: pod.metadata.uid, workload };
  }

  /** Returns the program that last asked for the Pods with a `schedulerName`, or bound one. */
  schedulerNamed(name: string): ActingProgram | undefined {
    return this.schedulers.get(name);
  }

  private parentOf(object: ApiObject): ApiObject {
    const owner = this.cluster.objects.get(controllerRefOf(object)?.uid ?? '');
    return owner && /^(apps|batch)\//.test(owner.apiVersion) ? owner : object;
  }

  private rememberScheduler(entry: TraceEntry, { metadata, spec }: Pod): void {
    const program = this.attributionOf(entry)?.program;
    if (program === undefined || !spec?.nodeName) return;
    const previous = this.cluster.objects.get(metadata.uid) as Pod | undefined;
    if (previous && !previous.spec?.nodeName)
      remember(this.schedulers, spec.schedulerName ?? '', program);
  }
}

const keyOf = ({ machine, container, name }: SendingProgram): string =>
  `${machine} ${container} ${name}`;

function remember<T>(table: Map<string, T>, key: string, value: T): void {
  table.delete(key);
  if (table.set(key, value).size > maxEntries) table.delete(table.keys().next().value as string);
}

/**
 * Returns the last event about the object, its owner, a deleted sibling or an object that it is named after.
 * Any other event counts only if all are about one object.
 */
function eventBefore({ metadata }: ApiObject, events: readonly SentEvent[]): Reason | undefined {
  const uids = new Set([metadata, ...(metadata.ownerReferences ?? [])].map(({ uid }) => uid));
  const isRelated = ({ type, object: { metadata: other } }: SentEvent): boolean =>
    uids.has(other.uid) ||
    ((type === 'DELETED' || other.deletionTimestamp !== undefined) &&
      (other.ownerReferences ?? []).some(({ uid }) => uids.has(uid)));
  const isNamesake = ({ object }: SentEvent): boolean =>
    `${metadata.name}-`.startsWith(`${object.metadata.name}-`);
  const isAboutOne = new Set(events.map(({ object }) => object.metadata.uid)).size === 1;
  const event =
    events.findLast(isRelated) ??
    events.findLast(isNamesake) ??
    (isAboutOne ? events.at(-1) : undefined);
  return (
    event && [
      'its watch reported {} {} {}',
      event.type,
      event.object.kind,
      event.object.metadata.name,
    ]
  );
}
