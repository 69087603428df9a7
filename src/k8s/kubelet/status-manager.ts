/**
 * Writes Pod statuses to the API when they change, retries failed writes, and finally deletes
 * terminated Pods. Upstream: pkg/kubelet/status/status_manager.go.
 *
 * Simplified (Pods): When the kubelet patches a Pod's status, it sends all of its conditions, not
 * only those that changed.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { freeze } from '../../api/freeze.ts';
import type { Json } from '../../lib/json.ts';
import type { Pod, PodStatus } from '../../api/types.gen.ts';
import type { ApiClient } from '../client/api-client.ts';
import { isOk } from '../client/network-failure.ts';
import { objectPath, resources } from '../client/resources.ts';
import type { DaemonTimers } from './daemon-timers.ts';
import type { Reason } from '../client/reason.ts';

interface Entry {
  /** The API object to write to: a static Pod's mirror, or else the Pod itself. */
  target: Pod | undefined;
  status: PodStatus;
  /** The last status known to be in the API. */
  written: PodStatus | undefined;
  /** The resourceVersion of `written`. */
  version: number;
  isWriting: boolean;
  isFinished: boolean;
  retry: number | undefined;
  reconcile: number | undefined;
  because: Reason;
}

const syncPeriodMs = 10_000;

export class StatusManager {
  private readonly client: ApiClient | undefined;
  private readonly timers: DaemonTimers;
  private readonly entries = new Map<string, Entry>();

  constructor(client: ApiClient | undefined, timers: DaemonTimers) {
    this.client = client;
    this.timers = timers;
  }

  get(uid: string): PodStatus | undefined {
    return this.entries.get(uid)?.status;
  }

  /**
   * Sets a Pod's status.
   *
   * @param target the API object to write to, if it exists yet.
   * @param because why the status changed, for the trace.
   */
  set(uid: string, target: Pod | undefined, status: PodStatus, because: Reason): void {
    const entry = this.entries.get(uid);
    if (entry === undefined) {
      this.entries.set(uid, {
        target,
        status: freeze(status),
        written: target?.status,
        version: versionOf(target),
        isWriting: false,
        isFinished: false,
        retry: undefined,
        reconcile: undefined,
        because,
      });
    } else {
      this.setTarget(entry, target);
      if (isDeepEqual(entry.status, status)) return this.write(uid);
      entry.status = freeze(status);
      entry.because = because;
    }
    this.write(uid);
  }

  /** Handles a new version of the Pod from the API. */
  observe(uid: string, target: Pod): void {
    const entry = this.entries.get(uid);
    if (entry === undefined) return;
    // A version goes back only when etcd is restored, which also undoes the last write.
    if (versionOf(target) < versionOf(entry.target)) entry.version = versionOf(target);
    this.setTarget(entry, target);
    this.write(uid);
    this.reconcileLater(uid, entry);
  }

  private reconcileLater(uid: string, entry: Entry): void {
    if (entry.reconcile !== undefined) return;
    if (!hasOutdatedContainers(entry) && conditionsToReconcile(entry) === undefined) return;
    entry.reconcile = this.timers.after(syncPeriodMs, `reconcile ${uid}`, () => {
      entry.reconcile = undefined;
      this.reconcile(uid, entry);
    });
  }

  /**
   * Rewrites the whole status if the API has an outdated one, and else the conditions that another
   * component changed, such as for an unreachable node.
   */
  private reconcile(uid: string, entry: Entry): void {
    if (hasOutdatedContainers(entry)) {
      entry.written = entry.target?.status;
      entry.because = ['the kubelet synced the Pod'];
      return this.write(uid);
    }
    const conditions = conditionsToReconcile(entry);
    if (conditions === undefined || entry.written === undefined) return;
    entry.written = { ...entry.written, conditions };
    entry.because = ['the kubelet knows better whether the Pod is ready'];
    this.write(uid);
  }

  /** Marks the Pod as terminated on this node, so that a pending deletion can complete. */
  finish(uid: string): void {
    const entry = this.entries.get(uid);
    if (entry === undefined) return;
    entry.isFinished = true;
    this.write(uid);
  }

  forget(uid: string): void {
    this.timers.cancel(this.entries.get(uid)?.retry);
    this.timers.cancel(this.entries.get(uid)?.reconcile);
    this.entries.delete(uid);
  }

  private setTarget(entry: Entry, target: Pod | undefined): void {
    if (entry.target?.metadata.uid !== target?.metadata.uid) {
      entry.written = target?.status;
      entry.version = versionOf(target);
    }
    entry.target = target;
  }

  private write(uid: string): void {
    const entry = this.entries.get(uid);
    if (entry === undefined || entry.isWriting || entry.retry !== undefined) return;
    const { target, status } = entry;
    if (target === undefined || this.client === undefined) return;
    const patch = statusPatch(entry.written ?? {}, status);
    if (patch === undefined) return this.remove(uid, entry);
    entry.isWriting = true;
    const { namespace = 'default', name } = target.metadata;
    this.client.request(
      {
        method: 'PATCH',
        path: objectPath(resources.Pod, `${namespace}/${name}`, 'status'),
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { metadata: { uid: target.metadata.uid }, status: patch } as unknown as Json,
        because: entry.because,
      },
      (response) => {
        entry.isWriting = false;
        if (isOk(response)) {
          entry.written = status;
          const { metadata } = response.body as { metadata?: { resourceVersion?: string } };
          entry.version = Number(metadata?.resourceVersion ?? 0);
        } else if (response.status === 404 || response.status === 409)
          return this.onPodGone(uid, response.status);
        else this.retryLater(uid, entry);
        this.write(uid);
        // Changes that the watch delivered during this request have not been checked yet.
        this.reconcileLater(uid, entry);
      },
    );
  }

  /** Removes a deleted Pod from the API once its containers have stopped. */
  private remove(uid: string, entry: Entry): void {
    const { target } = entry;
    if (!entry.isFinished || target?.metadata.deletionTimestamp === undefined) return;
    if (target.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return;
    entry.isWriting = true;
    const { namespace = 'default', name } = target.metadata;
    this.client?.request(
      {
        method: 'DELETE',
        path: objectPath(resources.Pod, `${namespace}/${name}`),
        body: {
          apiVersion: 'v1',
          kind: 'DeleteOptions',
          gracePeriodSeconds: 0,
          preconditions: { uid: target.metadata.uid },
        },
        because: ['all containers have stopped'],
      },
      (response) => {
        entry.isWriting = false;
        if (isOk(response) || response.status === 404 || response.status === 409) this.forget(uid);
        else this.retryLater(uid, entry);
      },
    );
  }

  /** Handles a Pod that no longer exists, or was replaced by one with the same name. */
  private onPodGone(uid: string, status: number): void {
    const entry = this.entries.get(uid);
    if (entry === undefined) return;
    if (status === 409) this.retryLater(uid, entry);
    else if (entry.isFinished) this.forget(uid);
  }

  private retryLater(uid: string, entry: Entry): void {
    if (entry.retry !== undefined) return;
    entry.retry = this.timers.after(syncPeriodMs, `status ${uid}`, () => {
      entry.retry = undefined;
      this.write(uid);
    });
  }
}

const versionOf = (pod: Pod | undefined): number => Number(pod?.metadata.resourceVersion ?? 0);

/**
 * Whether the API describes other containers than the kubelet last wrote, as after a restore of
 * etcd. Upstream: status_manager.go needsReconcile.
 */
function hasOutdatedContainers({ target, written, version, isWriting }: Entry): boolean {
  if (isWriting || versionOf(target) < version) return false;
  if (written?.containerStatuses === undefined) return false;
  return summarizeContainers(target?.status) !== summarizeContainers(written);
}

const summarizeContainers = (status: PodStatus | undefined): string =>
  [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
    .map(({ containerID = '', ready, state }) => {
      return `${containerID} ${ready} ${state?.running !== undefined}`;
    })
    .join();

/**
 * Returns the kubelet's conditions as the API now has them, if another component changed readiness:
 * after the last write, or before a write that did not include it. Upstream: status_manager.go
 * needsReconcile.
 */
function conditionsToReconcile({
  target,
  written,
  version,
  isWriting,
}: Entry): PodStatus['conditions'] {
  const seen = versionOf(target);
  const own = written?.conditions;
  if (isWriting || seen < version || own === undefined) return undefined;
  const theirs = (type: string) =>
    target?.status?.conditions?.find((condition) => condition.type === type);
  const isWrong = own.some(
    ({ type, status }) => /Ready$/.test(type) && (theirs(type)?.status ?? status) !== status,
  );
  return isWrong ? own.map((condition) => theirs(condition.type) ?? condition) : undefined;
}

/**
 * Returns a strategic merge patch, with `null` for removed fields, or undefined if nothing differs.
 * Lists with merge keys (conditions, podIPs) use `$patch` directives to remove items.
 */
function statusPatch(from: PodStatus, to: PodStatus): Record<string, unknown> | undefined {
  let patch: Record<string, unknown> | undefined;
  const old = from as Readonly<Record<string, unknown>>;
  const next = to as Readonly<Record<string, unknown>>;
  for (const key in next) {
    if (next[key] === undefined || isDeepEqual(old[key], next[key])) continue;
    patch ??= {};
    if (key === 'conditions') patch[key] = conditionPatch(from.conditions, to.conditions);
    // The API may list an unknown address, from a write whose response was lost.
    else if (key === 'podIPs') patch[key] = [{ $patch: 'replace' }, ...(to.podIPs ?? [])];
    else patch[key] = next[key];
  }
  for (const key of ['podIP', 'podIPs', 'reason', 'message'] as const) {
    if (old[key] !== undefined && next[key] === undefined) (patch ??= {})[key] = null;
  }
  return patch;
}

function conditionPatch(
  from: PodStatus['conditions'] = [],
  to: PodStatus['conditions'] = [],
): readonly object[] {
  // The kubelet removes only the conditions of a resize. It must not delete others' conditions.
  const gone = from.filter(
    ({ type }) => type.startsWith('PodResize') && !to.some((one) => one.type === type),
  );
  const changed = to.map((condition) => {
    const before = from.find(({ type }) => type === condition.type);
    if (before === undefined || before === condition) return condition;
    return {
      ...condition,
      ...(before.reason !== undefined && condition.reason === undefined ? { reason: null } : {}),
      ...(before.message !== undefined && condition.message === undefined ? { message: null } : {}),
    };
  });
  return [...gone.map(({ type }) => ({ $patch: 'delete', type })), ...changed];
}
