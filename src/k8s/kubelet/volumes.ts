/**
 * A Pod's volumes, as directories under /var/lib/kubelet/pods on the node. Upstream:
 * pkg/kubelet/volumemanager, pkg/volume/{configmap,secret,projected,downwardapi,
 * emptydir,hostpath,local}.
 *
 * Simplified (Volumes; note volumeType): Only `hostPath`, `local` and `nfs` PersistentVolumes can be mounted, and
 * the disks of the world `cloud`. Mounting a Pod's volumes always takes the same time. The downward API lacks
 * the annotations that a kubelet adds to Pods from the API server, such as `kubernetes.io/config.seen`.
 */
import type {
  ConfigMapVolumeSource,
  DownwardAPIVolumeFile,
  KeyToPath,
  PersistentVolume,
  Pod,
  ProjectedVolumeSource,
  SecretVolumeSource,
  Volume,
} from '../../api/types.gen.ts';
import { Files, type Machine, normalizePath, parentOf } from '../../host/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ApiClient } from '../client/api-client.ts';
import { getClaimedVolume, MountError } from './claims.ts';
import {
  configMapFiles,
  type EnvironmentInputs,
  fieldOf,
  resourceOf,
  secretData,
} from './environment.ts';
import type { CsiVolumeManager } from './csi/volume-manager.ts';
import { applyFsGroup } from './fs-group.ts';
import { TokenManager } from './token-manager.ts';
import { isDeepEqual } from '../../api/equal.ts';
import { quantityValue } from '../../api/quantity.ts';
import { volumeSourcesOf } from '../../api/storage.ts';
import { allContainersOf, podRequests } from '../../api/kinds/pod/queries.ts';
import { noteInConsole, showNote } from '../../host/notes/not-simulated.ts';
import { mountSourceNote } from '../../host/notes/unsimulated-files.ts';
import { podMemoryLimit } from './cgroup-settings.ts';
import { mountNfsVolume, type NfsVolume, unmountNfsVolumes } from './nfs-volumes.ts';

/** The location of a volume's files. */
export interface MountedVolume {
  readonly files: Files;
  readonly path: string;
  readonly isReadOnly: boolean;
  /** The size limit in bytes, if the volume is kept in memory. */
  readonly memoryBytes?: number;
  /** The size of a page, if the volume consists of huge pages. */
  readonly hugePageBytes?: number;
  /** The group that a PersistentVolume's annotation gives to the Pod's containers. */
  readonly gid?: number;
  readonly isImage?: boolean;
}

type Payload = Record<string, string>;
/** The file modes that a volume source sets, by path. */
type Modes = Record<string, number>;
interface FileModes {
  readonly modes: Modes;
  readonly owners: Readonly<Record<string, number>>;
}

/** The Pods' directories of one machine: /var/lib/kubelet/pods. */
export class PodDisk {
  readonly files: Files;
  private readonly machine: Machine;
  private readonly client: ApiClient | undefined;
  private readonly csi: CsiVolumeManager | undefined;
  private readonly tokens: TokenManager;
  private readonly verified: Disk['verified'];

  constructor(machine: Machine, client: ApiClient | undefined, csi?: CsiVolumeManager) {
    this.machine = machine;
    this.csi = csi;
    this.client = client;
    this.tokens = new TokenManager(machine.site, client);
    ({ files: this.files, verified: this.verified } = diskOf(machine));
  }

  /** Writes a file into the Pod's directory, such as `etc-hosts`. */
  write(uid: string, name: string, text: string): void {
    const path = `/${uid}/${name}`;
    this.files.makeDirectory(parentOf(path));
    this.files.write(path, text);
  }

  remove(uid: string): void {
    this.tokens.forget(uid);
    unmountNfsVolumes(this.machine, uid);
    const { bootOfVolume } = diskOf(this.machine);
    for (const path of bootOfVolume.keys())
      if (path.startsWith(`/${uid}/`)) bootOfVolume.delete(path);
    this.files.remove(`/${uid}`);
  }

  /** Deletes the emptyDir volumes of a Pod that has terminated, and unmounts its NFS volumes. */
  removeEmptyDirs(uid: string): void {
    unmountNfsVolumes(this.machine, uid);
    this.files.remove(`/${uid}/volumes/kubernetes.io~empty-dir`);
  }

  /** Creates or updates one volume. Throws a MountError. */
  *mount(pod: Pod, volume: Volume, inputs: EnvironmentInputs): Coroutine<MountedVolume> {
    const { name, emptyDir, hostPath, persistentVolumeClaim, ephemeral } = volume;
    if (hostPath !== undefined) return this.mountHostPath(volume);
    if (volume.nfs !== undefined) return yield* this.mountNfs(pod, { name, ...volume.nfs });
    if (persistentVolumeClaim !== undefined || ephemeral !== undefined) {
      const claim = persistentVolumeClaim?.claimName ?? `${pod.metadata.name}-${name}`;
      const source = yield* getClaimedVolume(this.client, pod, claim);
      if (source.spec.volumeMode === 'Block' && isInVolumeMounts(pod, name))
        throw new MountError(
          `volume ${name} has volumeMode Block, but is specified in volumeMounts`,
        );
      const isReadOnly = persistentVolumeClaim?.readOnly === true;
      const { nfs, mountOptions } = source.spec;
      const mounted = nfs
        ? yield* this.mountNfs(pod, {
            name: source.metadata.name,
            ...nfs,
            mountOptions,
            readOnly: isReadOnly,
          })
        : source.spec.csi && this.csi
          ? yield* this.csi.mount(pod, source, source.spec.csi, isReadOnly)
          : this.mountPersistent(pod, source);
      const gid = source.metadata.annotations?.['pv.beta.kubernetes.io/gid'] ?? '';
      return {
        ...mounted,
        isReadOnly: isReadOnly || mounted.isReadOnly,
        ...(/^\d+$/.test(gid) ? { gid: Number(gid) } : {}),
      };
    }
    const kind = kindOf(volume);
    const path = `/${pod.metadata.uid}/volumes/kubernetes.io~${kind}/${name}`;
    if (emptyDir !== undefined) {
      if (emptyDir.medium) this.clearAfterReboot(path);
      if (this.files.makeDirectory(path) === undefined) this.setOwnership(pod, path, 0o777);
      if (emptyDir.medium?.startsWith('HugePages')) {
        const hugePageBytes = hugePageSizeOf(pod, name, emptyDir.medium);
        return { files: this.files, path, isReadOnly: false, hugePageBytes };
      }
      if (emptyDir.medium !== 'Memory') return { files: this.files, path, isReadOnly: false };
      const { machine } = this;
      const most = Math.min(
        machine.description.memoryBytes,
        podMemoryLimit(pod, machine) ?? Infinity,
      );
      const memoryBytes = Math.min(most, sizeLimitOf(emptyDir.sizeLimit));
      return { files: this.files, path, isReadOnly: false, memoryBytes };
    }
    const payload = yield* this.payloadOf(pod, volume, inputs);
    if (!this.isCurrent(path, payload))
      this.writeAtomically(pod, path, payload, modesOf(pod, volume));
    // Content that may be secret is kept in memory, never on disk.
    const isInMemory = volume.configMap === undefined;
    const { memoryBytes } = this.machine.description;
    return { files: this.files, path, isReadOnly: true, ...(isInMemory ? { memoryBytes } : {}) };
  }

  private *mountNfs({ metadata }: Pod, volume: NfsVolume): Coroutine<MountedVolume> {
    const files = yield* mountNfsVolume(this.machine, metadata.uid, volume);
    const isReadOnly = volume.readOnly === true || volume.mountOptions?.includes('ro') === true;
    return { files, path: '/', isReadOnly };
  }

  /** Deletes a volume in memory if it was filled before the machine's last boot. */
  private clearAfterReboot(path: string): void {
    const { bootOfVolume } = diskOf(this.machine);
    const { bootedAt } = this.machine;
    if ((bootOfVolume.get(path) ?? bootedAt) !== bootedAt) this.files.remove(path);
    bootOfVolume.set(path, bootedAt);
  }

  private mountPersistent(pod: Pod, { metadata, spec }: PersistentVolume): MountedVolume {
    const { name } = metadata;
    const { files } = this.machine;
    if (spec.hostPath !== undefined) {
      const isNew = files.stat(spec.hostPath.path) === undefined;
      const mounted = this.mountHostPath({ name, hostPath: spec.hostPath });
      // This stands in for the provisioner's helper Pod, which runs `mkdir -m 0777`. minikube's has none.
      const provisioner = metadata.annotations?.['pv.kubernetes.io/provisioned-by'];
      if (isNew && provisioner !== undefined && provisioner !== 'k8s.io/minikube-hostpath')
        files.setAttributes(mounted.path, { mode: 0o777 });
      return mounted;
    }
    if (spec.local !== undefined) {
      const { path } = spec.local;
      if (this.machine.files.stat(path) === undefined) {
        throw new MountError(
          `MountVolume.NewMounter initialization failed for volume "${name}" : ` +
            `path "${path}" does not exist`,
        );
      }
      const group = pod.spec?.securityContext?.fsGroup;
      // The directory marks the volume as set up, so that later syncs leave its files alone.
      const own = `/${pod.metadata.uid}/volumes/kubernetes.io~local-volume/${name}`;
      if (group !== undefined && this.files.stat(own) === undefined) {
        this.files.makeDirectory(own);
        applyFsGroup(files, normalizePath(path), pod);
      }
      return { files, path: normalizePath(path), isReadOnly: false };
    }
    throw new MountError(
      `MountVolume.SetUp failed for volume "${name}" : ` +
        `kubarium has no volumes of this kind (${volumeSourcesOf(spec)[0] ?? 'unknown'})`,
    );
  }

  private mountHostPath({ name, hostPath }: Volume): MountedVolume {
    const { path = '/', type = '' } = hostPath ?? {};
    const { files } = this.machine;
    const entry = files.stat(path);
    // The control plane and add-ons mount system directories that they do not need here.
    const note =
      /zoneinfo|\.sock$/.test(path) || /^(File|Directory)$/.test(type)
        ? mountSourceNote(files, path)
        : undefined;
    if (note !== undefined) noteInConsole(this.machine, note);
    if (entry === undefined && /^(\/var)?\/run\/docker\.sock$/.test(path))
      showNote(this.machine, 'missingDockerSocket', { path });
    const fail = (what: string) => {
      throw new MountError(
        `MountVolume.SetUp failed for volume "${name}" : hostPath type check failed: ${path} is not ${what}`,
      );
    };
    if (type === 'DirectoryOrCreate' && entry === undefined) files.makeDirectory(path);
    else if (type === 'FileOrCreate' && entry === undefined) {
      if (files.write(path, '') === 'ENOENT') {
        throw new MountError(
          `MountVolume.SetUp failed for volume "${name}" : open ${path}: no such file or directory`,
        );
      }
    } else if (type.startsWith('Directory') && entry?.type !== 'directory') fail('a directory');
    else if (type.startsWith('File') && entry?.type !== 'file') fail('a file');
    // Sockets and devices are plain files on these disks.
    else if (type === 'Socket' && entry?.type !== 'file') fail('a socket file');
    else if (type === 'CharDevice' && !path.startsWith('/dev/')) fail('a character device');
    else if (type === 'BlockDevice' && !path.startsWith('/dev/')) fail('a block device');
    else if (type === '' && entry === undefined) files.makeDirectory(path);
    return { files, path: files.follow(normalizePath(path)), isReadOnly: false };
  }

  private *payloadOf(pod: Pod, volume: Volume, inputs: EnvironmentInputs): Coroutine<Payload> {
    const { configMap, secret, projected, downwardAPI, name } = volume;
    const fail = (why: string): never => {
      throw new MountError(`MountVolume.SetUp failed for volume "${name}" : ${why}`);
    };
    const namespace = pod.metadata.namespace ?? 'default';
    if (configMap !== undefined) return yield* configMapPayload(namespace, configMap, inputs, fail);
    if (secret !== undefined) return yield* secretPayload(namespace, secret, inputs, fail);
    if (downwardAPI !== undefined) return downwardPayload(pod, downwardAPI.items ?? [], inputs);
    if (projected !== undefined) return yield* this.projectedPayload(pod, projected, inputs, fail);
    return fail(`kubarium has no volumes of this kind (${kindOf(volume)})`);
  }

  private *projectedPayload(
    pod: Pod,
    { sources = [] }: ProjectedVolumeSource,
    inputs: EnvironmentInputs,
    fail: (why: string) => never,
  ): Coroutine<Payload> {
    const namespace = pod.metadata.namespace ?? 'default';
    const payload: Payload = {};
    for (const { configMap, secret, downwardAPI, serviceAccountToken } of sources) {
      if (configMap !== undefined) {
        Object.assign(payload, yield* configMapPayload(namespace, configMap, inputs, fail));
      }
      if (secret !== undefined) {
        const source = { ...secret, secretName: secret.name ?? '' };
        Object.assign(payload, yield* secretPayload(namespace, source, inputs, fail));
      }
      if (downwardAPI !== undefined) {
        Object.assign(payload, downwardPayload(pod, downwardAPI.items ?? [], inputs));
      }
      if (serviceAccountToken !== undefined) {
        const token = yield* this.tokens.getToken(pod, serviceAccountToken);
        if (typeof token !== 'string') return fail(token.problem);
        payload[serviceAccountToken.path] = token;
      }
    }
    return payload;
  }

  /** Sets a directory's mode, and its group to the Pod's fsGroup (pkg/volume/volume_linux.go). */
  private setOwnership({ spec }: Pod, path: string, mode: number): void {
    const group = spec?.securityContext?.fsGroup;
    if (group === undefined) this.files.setAttributes(path, { mode });
    else this.files.setAttributes(path, { mode: mode | 0o2770, owner: 0, group });
  }

  /**
   * Writes each version into a new directory and points `..data` to it, so that a reader never sees
   * a partial update (pkg/volume/util/atomic_writer.go).
   */
  private writeAtomically(
    { spec }: Pod,
    path: string,
    payload: Payload,
    fileModes: FileModes,
  ): void {
    const { files } = this;
    const data = files.entry(`${path}/..data`);
    const old = data?.type === 'link' ? data.target : undefined;
    const version = versionName(this.machine.site.clock, path);
    const group = spec?.securityContext?.fsGroup;
    if (old === undefined) {
      files.makeDirectory(path);
      files.setAttributes(path, {
        mode: group === undefined ? 0o777 : 0o3777,
        owner: 0,
        group: group ?? 0,
      });
    }
    files.makeDirectory(`${path}/${version}`);
    for (const key in payload)
      this.writeFile(`${path}/${version}`, key, payload[key] ?? '', group, fileModes);
    files.link(`${path}/..data`, version);
    const names = new Set(Object.keys(payload).map(topOf));
    for (const name of names) {
      if (files.entry(`${path}/${name}`)?.type !== 'link')
        files.link(`${path}/${name}`, `..data/${name}`);
    }
    if (old === undefined) return;
    for (const name of this.keysIn(path)) if (!names.has(name)) files.remove(`${path}/${name}`);
    files.remove(`${path}/${old}`);
  }

  private isCurrent(path: string, payload: Payload): boolean {
    const { files } = this;
    const verified = this.verified.get(podDirectoryOf(path)) ?? new Map<string, Payload>();
    if (isDeepEqual(verified.get(path), payload)) return true;
    const keys = Object.keys(payload);
    const isCurrent =
      files.entry(`${path}/..data`)?.type === 'link' &&
      keys.every((key) => files.read(`${path}/${key}`) === payload[key]) &&
      this.keysIn(path).length === new Set(keys.map(topOf)).size;
    if (isCurrent) this.verified.set(podDirectoryOf(path), verified.set(path, payload));
    return isCurrent;
  }

  /**
   * Returns the names that are links, one per key. A missing subPath leaves a directory instead.
   */
  private keysIn(path: string): readonly string[] {
    const { files } = this;
    return (files.list(path) ?? []).filter(
      (name) => !name.startsWith('..') && files.entry(`${path}/${name}`)?.type === 'link',
    );
  }

  private writeFile(
    folder: string,
    key: string,
    text: string,
    group: number | undefined,
    { modes, owners }: FileModes,
  ) {
    const { files } = this;
    const file = `${folder}/${key}`;
    files.makeDirectory(parentOf(file));
    files.write(file, text);
    const mode = modes[key] ?? modes['*'] ?? 0o644;
    const owner = owners[key] ?? 0;
    // The owning group can always read the file.
    if (group !== undefined) files.setAttributes(file, { mode: mode | 0o440, owner, group });
    else if (mode !== 0o644) files.setAttributes(file, { mode, owner });
  }
}

const isInVolumeMounts = ({ spec }: Pod, volume: string): boolean =>
  allContainersOf(spec).some(({ volumeMounts }) =>
    volumeMounts?.some(({ name }) => name === volume),
  );

/** Returns the page size of a volume. Throws a MountError unless the Pod requests that size. */
function hugePageSizeOf(pod: Pod, volume: string, medium: string): number {
  const [size, other] = Object.keys(podRequests(pod))
    .flatMap((name) => /^hugepages-(.+)/.exec(name)?.[1] ?? [])
    .filter((one) => medium === 'HugePages' || medium === `HugePages-${one}`);
  if (size !== undefined && other === undefined) return quantityValue(size);
  const why =
    size === undefined
      ? `medium ${medium}: hugePages storage requested, but there is no resource request for huge pages`
      : `medium: ${medium} can't be used if container requests multiple huge page sizes`;
  throw new MountError(`MountVolume.SetUp failed for volume "${volume}" : ${why}`);
}

/** Returns the limit in bytes; Infinity if there is none. */
const sizeLimitOf = (limit: string | undefined): number =>
  limit === undefined ? Infinity : quantityValue(limit);

const topOf = (path: string): string => path.split('/')[0] ?? '';

/** Returns a name like `..2026_01_05_08_02_05.1234567890`. Upstream's last number is random. */
function versionName(clock: number, path: string): string {
  let number = Math.floor(clock) % 1_000_003;
  for (let i = 0; i < path.length; i++) number = (number * 31 + path.charCodeAt(i)) % 4_294_967_291;
  return `..${formatTime(clock).replaceAll(/[-T:]/g, '_').replace('Z', '')}.${number}`;
}

/** Returns the file modes of a volume source. `*` is the default mode. */
function modesOf({ spec }: Pod, { configMap, secret, downwardAPI, projected }: Volume): FileModes {
  const source = configMap ?? secret ?? downwardAPI ?? projected;
  const modes: Modes = {};
  const { defaultMode } = source ?? {};
  if (defaultMode !== undefined) modes['*'] = defaultMode;
  const items = [source ?? {}, ...(projected?.sources ?? []).flatMap((one) => Object.values(one))];
  for (const one of items as { items?: readonly { path: string; mode?: number }[] }[]) {
    for (const { path, mode } of one.items ?? []) if (mode !== undefined) modes[path] = mode;
  }
  // If all containers run as the same user, only that user can read the token.
  const users = new Set(
    [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].map(
      ({ securityContext }) => securityContext?.runAsUser ?? spec?.securityContext?.runAsUser,
    ),
  );
  const [user] = users;
  const tokens = (projected?.sources ?? []).flatMap(
    ({ serviceAccountToken: token }) => token ?? [],
  );
  const owners: Record<string, number> = {};
  if (users.size === 1 && user !== undefined) {
    for (const { path } of tokens) {
      modes[path] = 0o600;
      owners[path] = user;
    }
  }
  return { modes, owners };
}

interface Disk {
  readonly files: Files;
  /** The content that was found in each volume, by Pod directory and path, since the last change of its Pod's files. */
  readonly verified: Map<string, Map<string, Payload>>;
  /** The machine's boot time when each emptyDir in memory was mounted, by path. */
  readonly bootOfVolume: Map<string, number>;
}

const podDirectoryOf = (path: string): string => path.split('/', 2)[1] ?? '';

const disks = new WeakMap<Machine, Disk>();

function diskOf(machine: Machine): Disk {
  let disk = disks.get(machine);
  if (disk === undefined) {
    const files = new Files({}, () => machine.site.clock);
    const verified: Disk['verified'] = new Map();
    files.watch((path) => verified.delete(podDirectoryOf(path)));
    disks.set(machine, (disk = { files, verified, bootOfVolume: new Map() }));
    machine.files.mount('/var/lib/kubelet/pods', files);
  }
  return disk;
}

function kindOf({ configMap, secret, projected, downwardAPI, emptyDir, ...rest }: Volume): string {
  if (configMap !== undefined) return 'configmap';
  if (secret !== undefined) return 'secret';
  if (projected !== undefined) return 'projected';
  if (downwardAPI !== undefined) return 'downward-api';
  if (emptyDir !== undefined) return 'empty-dir';
  return Object.keys(rest).find((key) => key !== 'name') ?? 'unknown';
}

/** Whether a volume's content may change while the Pod runs. */
export const isUpdatable = ({ configMap, secret, downwardAPI, projected }: Volume): boolean =>
  configMap !== undefined ||
  secret !== undefined ||
  downwardAPI !== undefined ||
  (projected?.sources ?? []).some(
    (source) =>
      source.secret !== undefined ||
      (source.configMap !== undefined && source.configMap.name !== 'kube-root-ca.crt'),
  );

function* configMapPayload(
  namespace: string,
  source: Pick<ConfigMapVolumeSource, 'name' | 'items' | 'optional'>,
  inputs: EnvironmentInputs,
  fail: (why: string) => never,
): Coroutine<Payload> {
  const data = configMapFiles(yield* inputs.configMap(namespace, source.name ?? ''));
  return selectItems(data, source.items, source.optional, fail, missingKey.configMap);
}

function* secretPayload(
  namespace: string,
  source: Pick<SecretVolumeSource, 'secretName' | 'items' | 'optional'>,
  inputs: EnvironmentInputs,
  fail: (why: string) => never,
): Coroutine<Payload> {
  const data = secretData(yield* inputs.secret(namespace, source.secretName ?? ''));
  return selectItems(
    data,
    source.items,
    source.optional || inputs.areSecretsOptional,
    fail,
    missingKey.secret,
  );
}

const missingKey = {
  configMap: 'configmap references non-existent config key',
  secret: 'references non-existent secret key',
};

function selectItems(
  data: Readonly<Record<string, string>> | string,
  items: readonly KeyToPath[] | undefined,
  isOptional: boolean | undefined,
  fail: (why: string) => never,
  missingKeyText: string,
): Payload {
  if (typeof data === 'string') return isOptional ? {} : fail(data);
  if (items === undefined || items.length === 0) return { ...data };
  const payload: Payload = {};
  for (const { key, path } of items) {
    const text = data[key];
    if (text !== undefined) payload[path] = text;
    else if (!isOptional) fail(`${missingKeyText}: ${key}`);
  }
  return payload;
}

function downwardPayload(
  pod: Pod,
  items: readonly DownwardAPIVolumeFile[],
  inputs: EnvironmentInputs,
): Payload {
  const payload: Payload = {};
  for (const { path, fieldRef, resourceFieldRef } of items) {
    if (fieldRef !== undefined) payload[path] = fieldOf(pod, fieldRef.fieldPath, inputs);
    const [container] = pod.spec?.containers ?? [];
    if (resourceFieldRef !== undefined && container !== undefined) {
      payload[path] = resourceOf(pod, container, resourceFieldRef, inputs.allocatable);
    }
  }
  return payload;
}
