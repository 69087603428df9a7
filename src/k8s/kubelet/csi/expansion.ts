/**
 * Grows the file system of a volume that its driver has enlarged, and gives the claim its new capacity.
 * Upstream: pkg/volume/util/operationexecutor/node_expander.go.
 */
import { quantityValue } from '../../../api/quantity.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { Json } from '../../../lib/json.ts';
import type { ApiClient } from '../../client/api-client.ts';
import type { EventDraft } from '../../client/event-recorder.ts';
import { isOk } from '../../client/network-failure.ts';
import { objectPath, resources } from '../../client/resources.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { readObject } from '../claims.ts';
import { timing } from '../config.ts';
import type { PodContext } from '../context.ts';
import { events } from '../events.ts';
import { waitFor } from '../task.ts';
import type { CsiMounts } from './mounts.ts';
import { pluginRegistryOf } from './plugins.ts';

export interface ExpansionContext extends PodContext {
  /** Writes an Event about a claim. */
  recordClaimEvent(claim: PersistentVolumeClaim, draft: EventDraft): void;
}

const resizeConditions = /^(Resizing|FileSystemResizePending|(Controller|Node)ResizeError)$/;

export class VolumeExpander {
  private readonly kubelet: ExpansionContext;
  private readonly client: ApiClient;
  private readonly mounts: CsiMounts;
  /** The volumes' names and the Pods' uids that `follow` has been called for. */
  private readonly followed = new Set<string>();

  constructor(kubelet: ExpansionContext, client: ApiClient, mounts: CsiMounts) {
    this.kubelet = kubelet;
    this.client = client;
    this.mounts = mounts;
  }

  /** Checks a volume's size as often as upstream syncs a Pod, while the Pod has it mounted. */
  follow(name: string, pod: Pod): void {
    const key = `${name} ${pod.metadata.uid}`;
    if (this.followed.has(key)) return;
    this.followed.add(key);
    this.kubelet.run(this.poll(name, pod), () => this.followed.delete(key));
  }

  /** Grows a mounted volume if its claim waits for that. A failure is tried again at the next call. */
  *expandIfLarger(name: string, pod: Pod): Coroutine {
    const { kubelet, client } = this;
    const staged = this.mounts.volumes.get(name);
    if (staged === undefined) return;
    const { metadata, spec } = staged.volume;
    const key = `${spec.claimRef?.namespace}/${spec.claimRef?.name}`;
    const claimPath = objectPath(resources.PersistentVolumeClaim, key);
    const claim = yield* readObject<PersistentVolumeClaim>(client, claimPath);
    if (typeof claim === 'string' || !awaitsNode(claim)) return;
    const volumePath = objectPath(resources.PersistentVolume, metadata.name);
    const volume = yield* readObject<PersistentVolume>(client, volumePath);
    const size = typeof volume === 'string' ? undefined : volume.spec.capacity?.['storage'];
    const old = claim.status?.capacity?.['storage'] ?? '0';
    if (size === undefined || quantityValue(size) <= quantityValue(old)) return;
    const { driver } = staged.source;
    const plugin = pluginRegistryOf(kubelet.machine).plugins.get(driver);
    const error = plugin
      ? plugin.expand(staged.source)
      : `driver name ${driver} not found in the list of registered CSI drivers`;
    const subject = `for volume "${metadata.name}"`;
    if (error !== undefined) {
      const message = `NodeExpandVolume.NodeExpandVolume failed ${subject} : ${error}`;
      return kubelet.recordEvent(pod, events.warning('VolumeResizeFailed', message));
    }
    if (!(yield* this.finish(claimPath, claim, size))) return;
    const message = `MountVolume.NodeExpandVolume succeeded ${subject} ${kubelet.config.nodeName}`;
    const draft: EventDraft = { type: 'Normal', reason: 'FileSystemResizeSuccessful', message };
    kubelet.recordEvent(pod, draft);
    kubelet.recordClaimEvent(claim, draft);
  }

  private *poll(name: string, pod: Pod): Coroutine {
    const { machine, timers } = this.kubelet;
    const { uid } = pod.metadata;
    for (;;) {
      const random = machine.site.randomFor('volume size check', uid);
      yield* timers.sleep(random.jitter(timing.resyncInterval, 0.5), 'check volume size');
      if (!this.mounts.volumes.get(name)?.pods.has(uid)) return;
      yield* this.expandIfLarger(name, pod);
    }
  }

  /** Gives the claim its capacity, and removes the signs of the resize. */
  private *finish(
    path: string,
    { metadata, status }: PersistentVolumeClaim,
    size: string,
  ): Coroutine<boolean> {
    const conditions = status?.conditions?.filter(({ type }) => !resizeConditions.test(type)) ?? [];
    const body = {
      metadata: { resourceVersion: metadata.resourceVersion },
      status: {
        capacity: { storage: size },
        allocatedResourceStatuses: null,
        conditions: conditions.length === 0 ? null : conditions,
      },
    } as unknown as Json;
    const response = yield* waitFor<ApiResponse>((done) =>
      this.client.request(
        {
          method: 'PATCH',
          path: `${path}/status`,
          headers: { 'content-type': 'application/merge-patch+json' },
          body,
          because: ['the kubelet enlarged the file system'],
        },
        done,
      ),
    );
    return isOk(response);
  }
}

/** Whether the driver's resizer has done its part. */
const awaitsNode = ({ status }: PersistentVolumeClaim): boolean =>
  /^NodeResize(Pending|InProgress)$/.test(status?.allocatedResourceStatuses?.['storage'] ?? '') ||
  status?.conditions?.some(({ type }) => type === 'FileSystemResizePending') === true;
