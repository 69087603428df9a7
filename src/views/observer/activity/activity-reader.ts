/** Turns trace entries into drafts of narration sentences. Each comes from a trace record. */
import type { Lease } from '../../../api/types.gen.ts';
import type { TraceEntry } from '../../../kernel/index.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import { visitOf } from '../../../programs/browser/record.ts';
import { type WriteRecord, recordOf } from '../../../trace/records.ts';
import { isRestoringCommand } from '../../../session/migration/restore-inputs.ts';
import { isStartingCommand } from '../../../session/starting-points/inputs.ts';
import { isLearnerUser } from '../../../lib/learner-user.ts';
import { type ActivityDraft, learner, programUser } from './draft.ts';
import type { RequestHop } from '../../views.ts';
import { visitActivity } from './visits.ts';
import { faultActivity, hollowPowerActivity, powerActivity } from './faults.ts';
import { isReleaseSecret, releaseActivity } from './helm-releases.ts';
import { karmadaActivity } from './karmada.ts';
import { Heartbeats, nodeActivity } from './nodes.ts';
import { objectActivity } from './objects.ts';
import { podActivity, type DecisionLookup } from './pods.ts';
import { DiskActivities, instanceActivity } from './provider.ts';
import { leaseActivity, raftActivity, leaderlessExitActivity } from './raft.ts';
import { csrActivity, setupActivity } from './setup.ts';
import { RuntimeActivities } from './runtimes.ts';
import { sliceActivity } from './services.ts';
import type { MachineFacts } from '../machine-view.ts';
import type { Actors } from '../actors.ts';
import type { WebhookReport } from '../../../k8s/apiserver/actor-reports.ts';
import { webhookActivity } from './webhooks.ts';

/** Kinds that are not narrated because they only report on other objects. */
const unnarratedKinds = new Set([
  'CSINode',
  'Event',
  'IPAddress',
  'ControllerRevision',
  'Endpoints',
]);
/** Users that create the default objects of each new namespace and of a new cluster. */
const bootstrapUsers =
  /:(service-account-controller|root-ca-cert-publisher|apiserver|kube-controller-manager)$/;
const systemNamespace = /^kube-/;

/** Returns the name under which a writer is narrated. Karmada's programs share their credentials. */
function narratedUser({ user, clusterName }: WriteRecord): string {
  if (isLearnerUser(user)) return learner;
  const isKarmada = clusterName && /^system:(admin$|serviceaccount:karmada-cluster:)/.test(user);
  return isKarmada ? 'Karmada' : user;
}

export class ActivityReader {
  private readonly cluster: ClusterState;
  private readonly machines: ReadonlyMap<string, MachineFacts>;
  /** Returns the machines and Pods that the browser's request has reached so far. */
  private readonly requestHops: () => readonly RequestHop[];
  private readonly decisionOf: DecisionLookup;
  private readonly actors: Actors;
  private readonly heartbeats = new Heartbeats();
  private readonly disks = new DiskActivities();
  private readonly runtimes: RuntimeActivities;
  /**
   * Uids of the system objects that existed at opening. Narrated only if the learner acts on them.
   */
  private readonly systemObjects = new Set<string>();
  /** Uids of the Pods that one request marks for deletion and then removes, which is one event. */
  private readonly deletedAtOnce = new Set<string>();
  /** Whether the latest command is part of a starting point, and still runs. */
  private isStarting = false;

  constructor(
    cluster: ClusterState,
    machines: ReadonlyMap<string, MachineFacts>,
    requestHops: () => readonly RequestHop[],
    decisionOf: DecisionLookup,
    actors: Actors,
  ) {
    this.actors = actors;
    this.decisionOf = decisionOf;
    this.requestHops = requestHops;
    this.cluster = cluster;
    this.machines = machines;
    this.runtimes = new RuntimeActivities(cluster, (namespace, uid) =>
      this.isSystemObject(namespace, uid),
    );
  }

  /** Returns the draft for an entry, if any. Call it before the entry is applied to the cluster. */
  draftOf(entry: TraceEntry): ActivityDraft | undefined {
    const { at } = entry;
    const record = recordOf(entry);
    switch (record?.type) {
      case 'write': {
        if (record.object.kind === 'Lease') return this.ofLease(at, record.object as Lease);
        const { program, because } = this.actors.attributionOf(entry) ?? {};
        if (program !== undefined) {
          const own = this.ofWrite(at, { ...record, user: programUser, because });
          return own && { ...own, program, topic: `${program.pod}/${program.name}/${own.topic}` };
        }
        const draft = this.ofWrite(at, { ...record, user: narratedUser(record) });
        if (draft?.by !== learner) return draft;
        const isAutomatic = this.isStarting || isRestoringCommand(String(record.because));
        return isAutomatic ? { ...draft, isAutomatic } : draft;
      }
      case 'fault':
        return faultActivity(at, record, this.cluster, this.machines);
      case 'power':
        return powerActivity(at, record, this.machines.get(record.machine));
      case 'instance':
        return instanceActivity(at, record, this.machines);
      case 'disk':
        return this.disks.activityOf(at, record, this.cluster);
      case 'hollow-power':
        return hollowPowerActivity(at, record, this.cluster);
      case 'sandbox':
      case 'container':
      case 'pull':
      case 'back-off':
        return this.runtimes.activityOf(at, record);
      case 'raft':
        return raftActivity(at, record, this.machines);
      case 'inventory':
      case 'download':
      case 'unit':
      case 'kubeadm':
      case 'daemon': {
        const machine = this.machines.get(record.machine);
        if (record.type === 'daemon' && machine?.raft?.role === 'pre-candidate') {
          return leaderlessExitActivity(at, record);
        }
        const isSetUp = record.type === 'kubeadm' || machine?.kubeadm || machine?.system.inventory;
        return machine && isSetUp ? setupActivity(at, record, machine) : undefined;
      }
      default: {
        if (entry.record.type === 'webhook') {
          const report = entry.record as WebhookReport;
          const { kind } = report.object;
          return kind === 'Lease' || unnarratedKinds.has(kind)
            ? undefined
            : webhookActivity(at, report);
        }
        const visit = visitOf(entry);
        return visit && visitActivity(at, visit, this.requestHops(), this.cluster);
      }
    }
  }

  /** Stores the parts of an entry that later sentences need. */
  remember(entry: TraceEntry, openAt: number): void {
    const record = recordOf(entry);
    if (record === undefined) return;
    this.runtimes.remember(entry.at, record);
    if (record.type === 'disk') this.disks.remember(record);
    if (record.type === 'input') this.isStarting = isStartingCommand(record.what, entry.at, openAt);
    if (record.type === 'prompt' && record.isAtPrompt) this.isStarting = false;
    if (record.type !== 'write') return;
    const { object } = record;
    if (object.kind === 'Pod') this.rememberDeletion(record);
    this.heartbeats.remember(entry.at, object);
    // Before the opening, only the system and a provider's add-ons have a namespace of their own.
    if (entry.at < openAt && (object.metadata.namespace ?? 'default') !== 'default') {
      this.systemObjects.add(object.metadata.uid);
    }
  }

  private rememberDeletion({ verb, object }: WriteRecord): void {
    const { uid, deletionGracePeriodSeconds, finalizers } = object.metadata;
    if (verb === 'delete') this.deletedAtOnce.delete(uid);
    else if (deletionGracePeriodSeconds === 0 && !finalizers?.length) {
      if (!this.cluster.objects.get(uid)?.metadata.deletionTimestamp) this.deletedAtOnce.add(uid);
    }
  }

  private isSystemObject(namespace: string, uid: string): boolean {
    if (!systemNamespace.test(namespace)) return this.systemObjects.has(uid);
    // Static Pods have another uid on their machine than in the API.
    return this.systemObjects.has(uid) || !this.cluster.objects.has(uid);
  }

  private ofWrite(at: number, record: WriteRecord): ActivityDraft | undefined {
    const { object, user } = record;
    const { kind, metadata } = object;
    const previous = this.cluster.objects.get(metadata.uid);
    // Objects restored from an etcd snapshot are not new writes.
    if (user === 'etcd') return undefined;
    if (this.deletedAtOnce.has(metadata.uid)) return undefined;
    if (unnarratedKinds.has(kind) || bootstrapUsers.test(user)) return undefined;
    // Objects that kubeadm creates are narrated with its phases.
    if (/^kubeadm (init|join|upgrade)/.test(record.because?.[0] ?? '')) return undefined;
    if (user !== learner && user !== programUser && previous !== undefined) {
      if (this.isSystemObject(metadata.namespace ?? '', metadata.uid)) return undefined;
    }
    const write = { ...record, at, previous, cluster: this.cluster };
    if (kind === 'Pod') return podActivity(write, this.decisionOf);
    if (kind === 'Node') return nodeActivity(write);
    if (object.apiVersion.includes('.karmada.io/')) return karmadaActivity(write);
    // With kubectl, the learner treats a revision as an ordinary Secret.
    if (isReleaseSecret(object) && !/\bkubectl /.test(String(record.because)))
      return releaseActivity(write);
    if (kind === 'CertificateSigningRequest') {
      return csrActivity(write, this.machines) ?? objectActivity(write);
    }
    return kind === 'EndpointSlice' ? sliceActivity(write) : objectActivity(write);
  }

  private ofLease(at: number, lease: Lease): ActivityDraft | undefined {
    const previous = this.cluster.objects.get(lease.metadata.uid) as Lease | undefined;
    const isTaken = previous && previous.spec?.holderIdentity !== lease.spec?.holderIdentity;
    const taken = isTaken ? leaseActivity(at, lease, previous, this.machines) : undefined;
    return taken ?? this.heartbeats.activityOf(at, this.cluster);
  }
}
