/**
 * Mounts CSI volumes. A volume that is attached to a node is first reported in the Node's
 * `volumesInUse`, which keeps the attach-detach controller from detaching it, and is mounted when
 * `volumesAttached` lists it. Upstream: pkg/kubelet/volumemanager, pkg/volume/csi/csi_attacher.go.
 */
import { attachmentName, uniqueVolumeName } from '../../../api/storage.ts';
import type {
  CSIDriver,
  Node,
  PersistentVolume,
  Pod,
  VolumeAttachment,
} from '../../../api/types.gen.ts';
import type { Files } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { goQuote } from '../../../lib/go/text.ts';
import type { ApiClient } from '../../client/api-client.ts';
import { MountError, NotAttachedError, readObject } from '../claims.ts';
import { applyFsGroup } from '../fs-group.ts';
import { type ExpansionContext, VolumeExpander } from './expansion.ts';
import { type CsiMounts, csiMountsOf } from './mounts.ts';
import { type CsiSource, pluginRegistryOf } from './plugins.ts';

interface ManagerContext extends ExpansionContext {
  readonly watchedNode: Node | undefined;
  /** Triggers a sync of a Pod. */
  update(uid: string): void;
}

export interface CsiMount {
  readonly files: Files;
  readonly path: string;
  readonly isReadOnly: boolean;
}

const storageApi = '/apis/storage.k8s.io/v1';

export class CsiVolumeManager {
  private readonly kubelet: ManagerContext;
  private readonly client: ApiClient;
  private readonly mounts: CsiMounts;
  private readonly expander: VolumeExpander;
  /** The uids of the Pods that wait for each attachable volume. */
  private readonly waiting = new Map<string, Set<string>>();
  /** The volumes that the Node's status has listed since they were last unused. */
  private readonly reported = new Set<string>();
  private knowsPods = false;

  constructor(kubelet: ManagerContext, client: ApiClient) {
    this.kubelet = kubelet;
    this.client = client;
    this.mounts = csiMountsOf(kubelet.machine);
    this.expander = new VolumeExpander(kubelet, client, this.mounts);
  }

  /** The attachable volumes that are mounted or wanted. Undefined until the node's Pods are known. */
  get volumesInUse(): readonly string[] | undefined {
    if (!this.knowsPods) return undefined;
    const mounted = [...this.mounts.volumes].filter(([, { isAttachable }]) => isAttachable);
    return [...new Set([...mounted.map(([name]) => name), ...this.waiting.keys()])].toSorted();
  }

  /** Returns a Pod's mount of a volume. Throws a MountError. */
  *mount(
    pod: Pod,
    volume: PersistentVolume,
    source: CsiSource,
    isClaimReadOnly: boolean,
  ): Coroutine<CsiMount> {
    const { uid } = pod.metadata;
    const name = uniqueVolumeName(source);
    const isReadOnly =
      isClaimReadOnly ||
      source.readOnly === true ||
      volume.spec.mountOptions?.includes('ro') === true;
    const known = this.mounts.volumes.get(name)?.pods.get(uid);
    if (known !== undefined) {
      this.expander.follow(name, pod);
      return { files: known, path: '/', isReadOnly };
    }
    const driver = yield* this.readDriver(source);
    const isAttachable = driver?.attachRequired !== false;
    if (isAttachable) yield* this.requireAttachment(pod, volume, source);
    const files = this.stage(volume, source);
    this.mounts.mount(name, { volume, source, isAttachable, files }, uid);
    this.stopWaiting(name, uid);
    if (!isReadOnly && usesFsGroup(driver, volume)) applyFsGroup(files, '/', pod);
    yield* this.expander.expandIfLarger(name, pod);
    this.expander.follow(name, pod);
    return { files, path: '/', isReadOnly };
  }

  /** Unmounts the volumes of Pods whose containers have stopped. */
  release(isGone: (uid: string) => boolean): void {
    this.mounts.unmountPods(isGone);
    for (const [name, uids] of this.waiting)
      for (const uid of [...uids].filter(isGone)) this.stopWaiting(name, uid);
    for (const name of this.reported) if (!this.isInUse(name)) this.reported.delete(name);
  }

  /** Called after a list of the node's Pods. Pods may have gone while the kubelet was not running. */
  onPodList(isKnown: (uid: string) => boolean): void {
    this.knowsPods = true;
    this.release((uid) => !isKnown(uid));
  }

  /** Called when the API server has these names as the Node's `volumesInUse`. */
  onReported(names: readonly string[]): void {
    const added = names.filter((name) => !this.reported.has(name) && this.isInUse(name));
    for (const name of added) this.reported.add(name);
    for (const name of added) if (isAttached(this.kubelet.watchedNode, name)) this.wake(name);
  }

  onNodeUpdate(node: Node, old: Node): void {
    for (const name of [...this.waiting.keys()])
      if (isAttached(node, name) && !isAttached(old, name)) this.wake(name);
  }

  private isInUse(name: string): boolean {
    return this.waiting.has(name) || this.mounts.volumes.has(name);
  }

  private wake(name: string): void {
    for (const uid of [...(this.waiting.get(name) ?? [])]) this.kubelet.update(uid);
  }

  private stopWaiting(name: string, uid: string): void {
    const uids = this.waiting.get(name);
    if (uids?.delete(uid) && uids.size === 0) this.waiting.delete(name);
  }

  /** Returns the driver's settings. Without a CSIDriver, their defaults apply. */
  private *readDriver({ driver }: CsiSource): Coroutine<CSIDriver['spec'] | undefined> {
    const found = yield* readObject<CSIDriver>(this.client, `${storageApi}/csidrivers/${driver}`);
    if (typeof found !== 'string') return found.spec;
    if (found.endsWith('not found')) return undefined;
    throw new MountError(`Unable to attach or mount volumes: ${found}`);
  }

  /** Marks a volume as wanted, and throws unless it may be mounted now. */
  private *requireAttachment(pod: Pod, volume: PersistentVolume, source: CsiSource): Coroutine {
    const { kubelet } = this;
    const name = uniqueVolumeName(source);
    this.waiting.set(name, (this.waiting.get(name) ?? new Set<string>()).add(pod.metadata.uid));
    if (!this.reported.has(name)) throw new NotAttachedError();
    if (!isAttached(kubelet.watchedNode, name)) {
      const error =
        `Volume not attached according to node status for volume "${volume.metadata.name}" ` +
        `(UniqueName: "${name}") pod "${pod.metadata.name}" (UID: "${pod.metadata.uid}")`;
      const operation = goQuote(`{volumeName:${name} podName: nodeName:}`);
      kubelet.log(
        'E',
        'nestedpendingoperations.go:348',
        `Operation for ${operation} failed. Error: ${error}`,
      );
      throw new NotAttachedError();
    }
    const id = attachmentName(volume, kubelet.config.nodeName);
    const found = yield* readObject<VolumeAttachment>(
      this.client,
      `${storageApi}/volumeattachments/${id}`,
    );
    const problem =
      typeof found === 'string'
        ? `volume ${source.volumeHandle} has GET error for volume attachment ${id}: ${found}`
        : found.metadata.deletionTimestamp && 'volume attachment is being deleted';
    if (problem)
      throw new MountError(
        `MountVolume.WaitForAttach failed for volume "${volume.metadata.name}" : ${problem}`,
      );
  }

  private stage({ metadata }: PersistentVolume, source: CsiSource): Files {
    const staged =
      pluginRegistryOf(this.kubelet.machine).plugins.get(source.driver)?.stage(source) ??
      'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: ' +
        `driver name ${source.driver} not found in the list of registered CSI drivers`;
    if (typeof staged !== 'string') return staged;
    throw new MountError(
      `MountVolume.MountDevice failed for volume "${metadata.name}" : ${staged}`,
    );
  }
}

const isAttached = (node: Node | undefined, name: string): boolean =>
  node?.status?.volumesAttached?.some((volume) => volume.name === name) === true;

/** Whether the driver's `fsGroupPolicy` lets the kubelet change the owners of this volume's files. */
function usesFsGroup(driver: CSIDriver['spec'] | undefined, { spec }: PersistentVolume): boolean {
  const policy = driver?.fsGroupPolicy ?? 'ReadWriteOnceWithFSType';
  if (policy !== 'ReadWriteOnceWithFSType') return policy === 'File';
  return (
    !!spec.csi?.fsType && (spec.accessModes ?? []).some((mode) => mode.startsWith('ReadWriteOnce'))
  );
}
