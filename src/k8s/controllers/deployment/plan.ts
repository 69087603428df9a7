/**
 * The plan of one Deployment sync: the ReplicaSets as they will be after the writes planned so far.
 * Upstream modifies copies and writes at once; here the writes are collected. Upstream:
 * pkg/controller/deployment/sync.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { keyOf } from '../../../api/object.ts';
import type { Deployment, ReplicaSet } from '../../../api/types.gen.ts';
import type { ObjectEvent, ApiWrite, Reason } from '../../client/index.ts';
import { templateHash } from '../hashes.ts';
import { controllerReference } from '../owner.ts';
import { deploymentEvents } from './events.ts';
import {
  deploymentAnnotations,
  resolveFenceposts,
  findNewSet,
  hashLabel,
  isRecreate,
  revisionOf,
  specReplicas,
  totalSize,
  desiredReplicas,
} from './deployment-util.ts';

/** Annotations that are not copied from a Deployment to its ReplicaSets. */
const ownAnnotations = new Set<string>([
  ...Object.values(deploymentAnnotations),
  'kubectl.kubernetes.io/last-applied-configuration',
  'deprecated.deployment.rollback.to',
]);
const historyLengthMax = 2_000;

export class DeploymentPlan {
  readonly deployment: Deployment;
  readonly writes: ApiWrite[] = [];
  readonly events: ObjectEvent[] = [];
  /** All old ReplicaSets, with or without Pods. */
  readonly old: ReplicaSet[];
  newSet: ReplicaSet | undefined;
  /** The name of a new ReplicaSet that this plan creates. */
  created: string | undefined;
  /** The revision that the Deployment will carry. */
  revision: string | undefined;
  readonly nowText: string;
  readonly release: string;

  constructor(
    deployment: Deployment,
    sets: readonly ReplicaSet[],
    nowText: string,
    release: string,
  ) {
    this.release = release;
    this.deployment = deployment;
    this.nowText = nowText;
    this.newSet = findNewSet(deployment, sets);
    this.old = sets.filter((set) => set !== this.newSet);
    this.revision = deployment.metadata.annotations?.[deploymentAnnotations.revision];
  }

  get all(): ReplicaSet[] {
    return this.newSet === undefined ? this.old : [...this.old, this.newSet];
  }

  /** The old ReplicaSets whose size is not zero. */
  get activeOld(): ReplicaSet[] {
    return this.old.filter((set) => specReplicas(set) > 0);
  }

  /** Ensures that the template has a ReplicaSet, with the next revision number. */
  syncRevision(canCreate: boolean): void {
    const revision = Math.max(0, ...this.old.map(revisionOf)) + 1;
    if (this.newSet !== undefined) this.bringUpToDate(this.newSet, revision);
    else if (canCreate) this.create(revision);
  }

  /** Sets a ReplicaSet's size. Returns true if the size changes, not just its annotations. */
  scale(set: ReplicaSet, to: number): boolean {
    const from = specReplicas(set);
    const annotations = { ...set.metadata.annotations, ...this.sizeAnnotations() };
    if (from === to && isDeepEqual(annotations, set.metadata.annotations ?? {})) return false;
    const next: ReplicaSet = {
      ...set,
      metadata: { ...set.metadata, annotations },
      spec: { ...set.spec, replicas: to },
    };
    const { name } = set.metadata;
    const isScaling = from !== to;
    this.update(
      set,
      next,
      ['scale {} from {} to {}', name, from, to],
      isScaling ? () => deploymentEvents.scaled(this.deployment, name, from, to) : undefined,
    );
    return isScaling;
  }

  private bringUpToDate(set: ReplicaSet, newRevision: number): void {
    const annotations: Record<string, string> = { ...set.metadata.annotations };
    this.copyAnnotations(annotations);
    const before = revisionOf(set);
    if (newRevision > before) {
      annotations[deploymentAnnotations.revision] = String(newRevision);
      if (before > 0) addToHistory(annotations, before);
    }
    this.revision = annotations[deploymentAnnotations.revision] ?? '';
    const minReadySeconds = this.deployment.spec.minReadySeconds ?? 0;
    const isSame =
      isDeepEqual(annotations, set.metadata.annotations ?? {}) &&
      (set.spec.minReadySeconds ?? 0) === minReadySeconds;
    if (isSame) return;
    const next: ReplicaSet = {
      ...set,
      metadata: { ...set.metadata, annotations },
      spec: { ...set.spec, ...(minReadySeconds === 0 ? {} : { minReadySeconds }) },
    };
    this.update(set, next, ['{} is revision {}', set.metadata.name, this.revision], undefined);
  }

  /** Plans an update, replacing an earlier one for the same ReplicaSet. */
  private update(set: ReplicaSet, next: ReplicaSet, because: Reason, done: ApiWrite['done']): void {
    this.replace(set, next);
    const key = keyOf(set);
    const at = this.writes.findIndex((write) => write.key === key && write.verb === 'update');
    const write: ApiWrite = {
      verb: 'update',
      kind: 'ReplicaSet',
      key,
      body: next,
      because,
      ...(done === undefined ? {} : { done }),
    };
    if (at < 0) this.writes.push(write);
    else this.writes[at] = write;
  }

  private replace(set: ReplicaSet, next: ReplicaSet): void {
    if (this.newSet === set) {
      this.newSet = next;
      return;
    }
    const at = this.old.indexOf(set);
    if (at >= 0) this.old[at] = next;
  }

  private create(revision: number): void {
    const { deployment } = this;
    const { template, selector, minReadySeconds } = deployment.spec;
    const hash = templateHash(template, deployment.status?.collisionCount, this.release);
    const name = `${deployment.metadata.name}-${hash}`;
    const labels = { ...template.metadata?.labels, [hashLabel]: hash };
    const annotations: Record<string, string> = {
      [deploymentAnnotations.revision]: String(revision),
    };
    this.copyAnnotations(annotations);
    Object.assign(annotations, this.sizeAnnotations());
    const replicas = this.newSize(0);
    const body = {
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      metadata: {
        name,
        namespace: deployment.metadata.namespace,
        labels,
        annotations,
        ownerReferences: [controllerReference(deployment)],
      },
      spec: {
        replicas,
        ...(minReadySeconds ? { minReadySeconds } : {}),
        selector: { ...selector, matchLabels: { ...selector.matchLabels, [hashLabel]: hash } },
        template: { ...template, metadata: { ...template.metadata, labels } },
      },
      status: { replicas: 0 },
    } as unknown as ReplicaSet;
    this.newSet = body;
    this.created = name;
    this.revision = String(revision);
    this.writes.push({
      verb: 'create',
      kind: 'ReplicaSet',
      key: `${deployment.metadata.namespace}/${name}`,
      body,
      because: ['{} has a template without a ReplicaSet', deployment.metadata.name],
      done: () =>
        replicas > 0 ? deploymentEvents.scaled(deployment, name, 0, replicas) : undefined,
      failed: (failure) =>
        failure.reason === 'AlreadyExists'
          ? undefined
          : deploymentEvents.notCreated(deployment, name, failure),
    });
  }

  /** Returns the allowed size of the new ReplicaSet, given its current size (NewRSNewReplicas). */
  newSize(current: number): number {
    const want = desiredReplicas(this.deployment);
    if (isRecreate(this.deployment)) return want;
    const most = want + resolveFenceposts(this.deployment).surge;
    const total = totalSize(this.all);
    return total >= most ? current : current + Math.min(most - total, want - current);
  }

  private sizeAnnotations(): Readonly<Record<string, string>> {
    const want = desiredReplicas(this.deployment);
    return {
      [deploymentAnnotations.desiredReplicas]: String(want),
      [deploymentAnnotations.maxReplicas]: String(want + resolveFenceposts(this.deployment).surge),
    };
  }

  private copyAnnotations(annotations: Record<string, string>): void {
    const own = this.deployment.metadata.annotations ?? {};
    for (const key in own) if (!ownAnnotations.has(key)) annotations[key] = own[key] as string;
  }
}

/** Records the earlier revision of a ReplicaSet that is reused. */
function addToHistory(annotations: Record<string, string>, revision: number): void {
  const known = annotations[deploymentAnnotations.revisionHistory];
  const history = known === undefined ? [] : known.split(',');
  history.push(String(revision));
  while (history.join(',').length > historyLengthMax) history.shift();
  annotations[deploymentAnnotations.revisionHistory] = history.join(',');
}
