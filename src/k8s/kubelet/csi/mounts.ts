/**
 * The CSI volumes that are mounted on a machine: once for the node, and once for each Pod. The mounts
 * outlast a restart of the kubelet, but not a reboot. Upstream: pkg/volume/csi/csi_attacher.go
 * (MountDevice), csi_mounter.go.
 */
import type { PersistentVolume } from '../../../api/types.gen.ts';
import type { Files, Machine } from '../../../host/index.ts';
import { bytesOf } from '../../../kernel/bytes.ts';
import { hexDigest } from '../../../lib/hashes/sha256.ts';
import type { CsiSource } from './plugins.ts';

export interface StagedVolume {
  readonly volume: PersistentVolume;
  readonly source: CsiSource;
  /** Whether the driver attaches it to a node. */
  readonly isAttachable: boolean;
  readonly files: Files;
}

interface Mounted extends StagedVolume {
  /** The file system that each Pod has, by its uid. An earlier Pod's may have been detached since. */
  readonly pods: Map<string, Files>;
}

const stagingPath = ({ driver, volumeHandle }: CsiSource): string =>
  `/var/lib/kubelet/plugins/kubernetes.io/csi/${driver}/${hexDigest(bytesOf(volumeHandle))}`;

const podPath = (uid: string, { metadata }: PersistentVolume): string =>
  `/var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~csi/${metadata.name}`;

export class CsiMounts {
  /** By the name that a volume has in the Node's status. */
  readonly volumes = new Map<string, Mounted>();
  private readonly files: Files;

  constructor(machine: Machine) {
    this.files = machine.files;
    machine.onHalt(() => this.unmountPods(() => true));
  }

  mount(name: string, staged: StagedVolume, uid: string): void {
    const pods = this.volumes.get(name)?.pods ?? new Map<string, Files>();
    this.volumes.set(name, { ...staged, pods: pods.set(uid, staged.files) });
    const forNode = `${stagingPath(staged.source)}/globalmount`;
    for (const at of [forNode, `${podPath(uid, staged.volume)}/mount`]) {
      this.files.unmount(at);
      this.files.mount(at, staged.files);
    }
  }

  /** Unmounts the volumes of some Pods, and those that no Pod uses any more. */
  unmountPods(isGone: (uid: string) => boolean): void {
    for (const [name, { volume, source, pods }] of this.volumes) {
      for (const uid of [...pods.keys()].filter(isGone)) {
        pods.delete(uid);
        this.unmount(podPath(uid, volume), 'mount');
      }
      if (pods.size > 0) continue;
      this.volumes.delete(name);
      this.unmount(stagingPath(source), 'globalmount');
    }
  }

  private unmount(folder: string, name: string): void {
    this.files.unmount(`${folder}/${name}`);
    this.files.remove(folder);
  }
}

const tables = new WeakMap<Machine, CsiMounts>();

export function csiMountsOf(machine: Machine): CsiMounts {
  const mounts = tables.get(machine) ?? new CsiMounts(machine);
  tables.set(machine, mounts);
  return mounts;
}
