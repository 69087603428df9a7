/** Keeps the recent messages that the change log lacks. It runs for every entry, so it only stores them. */
import type { ApiObject } from '../../../../api/object.ts';
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import type { ActorReport, WebhookCallReport } from '../../../../k8s/apiserver/actor-reports.ts';
import type { Ms, TraceEntry } from '../../../../kernel/index.ts';
import type { VisitorRequest } from '../../../../lib/traffic/visitors.ts';
import type { ClusterState } from '../../../../trace/cluster-state.ts';
import type { DaemonRecord } from '../../../../trace/records.ts';
import type { ActingProgram } from '../../../acting-program.ts';
import type { Actors } from '../../../observer/actors.ts';

export interface LoggedRequest {
  readonly at: Ms;
  readonly cluster: string | undefined;
  readonly report: ApiReport;
  readonly program: ActingProgram | undefined;
}

/** A watch event that was sent to a user's program. */
export interface LoggedEvent {
  readonly at: Ms;
  readonly type: string;
  readonly object: ApiObject;
  readonly program: ActingProgram;
}

/** A list is cut to this length when it reaches twice as many entries. */
const kept = 300;

function add<T>(list: T[], item: T): void {
  if (list.push(item) === 2 * kept) list.splice(0, kept);
}

export class MessageLog {
  /** The requests of users and their programs, and all that admission refused. */
  readonly requests: LoggedRequest[] = [];
  readonly events: LoggedEvent[] = [];
  readonly webhookCalls: (WebhookCallReport & { readonly at: Ms })[] = [];
  readonly daemons: (DaemonRecord & { readonly at: Ms })[] = [];
  /** The visitors' requests that ended in a Pod that was being deleted. */
  readonly lateVisits: VisitorRequest[] = [];
  private readonly actors: Actors;
  private readonly state: ClusterState;

  constructor(actors: Actors, state: ClusterState) {
    this.actors = actors;
    this.state = state;
  }

  take({ at, record: traced }: TraceEntry, cluster: string | undefined): void {
    const record = traced as unknown as ApiReport | ActorReport | DaemonRecord;
    switch (record.type) {
      case 'api-report':
      case 'admission-refusal': {
        const { path, resource } = record.attributes;
        if (resource === 'leases' || (path !== undefined && record.status !== 401)) return;
        const program = record.sentBy && this.actors.programOf(record.sentBy);
        return add(this.requests, { at, cluster, report: record, program });
      }
      case 'program-event': {
        const { type } = record.event;
        const object = record.event.object as unknown as ApiObject;
        if (!/^(ADDED|MODIFIED|DELETED)$/.test(type) || object.kind === 'Table') return;
        return add(this.events, {
          at,
          type,
          object,
          program: this.actors.programOf(record.sentBy),
        });
      }
      case 'webhook-call':
        return add(this.webhookCalls, { ...record, at });
      case 'daemon':
        if (/^kube-(controller-manager|scheduler)$/.test(record.name))
          add(this.daemons, { ...record, at });
    }
  }

  addVisitor(request: VisitorRequest): void {
    const uid = request.calls[0]?.pod?.uid;
    if (uid === undefined) return;
    const pod = this.state.objects.get(uid);
    if (pod === undefined || pod.metadata.deletionTimestamp) add(this.lateVisits, request);
  }
}
