/** The invariants of a provider's disks. */
import { quantityValue } from '../../api/quantity.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../api/types.gen.ts';
import { attachedDisksOf } from '../../host/block-devices/block-devices.ts';
import type { Files } from '../../host/index.ts';
import { Replica } from '../../host/remote-files/replica.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import type { ContainerRecord, DiskRecord } from '../../trace/records.ts';
import { type LivenessInvariant, nameOf, type SafetyInvariant } from './invariant.ts';
import type { InvariantView } from './view.ts';

/** A machine writes to a disk only while it has that disk, and no other machine has it. */
export const oneDiskWriter: SafetyInvariant = {
  holds: 'always',
  name: 'a disk is never written from two nodes',
  check(view, change) {
    if (change.type !== 'disk-write') return [];
    const { id, machine: writer } = change;
    const holders = [...view.machines.values()]
      .filter((machine) => attachedDisksOf(machine).has(id))
      .map(({ name }) => name);
    const others = [...holders, view.disks.records.get(id)?.machine ?? 'no machine'];
    return [...new Set(others)]
      .filter((name) => name !== writer)
      .map((name) => `${writer} writes to ${id}, which is attached to ${name}`);
  },
};

/**
 * Every file that was written to a disk is there when the disk is attached again, and in every
 * container that mounts it. A disk is not deleted while a claim is bound to it.
 */
export const diskDataKept: SafetyInvariant = {
  holds: 'always',
  name: 'written data is never lost',
  check(view, change) {
    if (change.type === 'disk') return lostByProvider(view, change.record);
    return change.type === 'container-start' ? lostInContainer(view, change.record) : [];
  },
};

function lostByProvider(view: InvariantView, { id, state, machine = '' }: DiskRecord): string[] {
  if (state === 'deleted')
    return [...view.of<PersistentVolumeClaim>('PersistentVolumeClaim').values()]
      .filter((claim) => diskOf(view, claim) === id)
      .map((claim) => `${id} was deleted while ${nameOf(claim)} is bound to it`);
  const holder = state === 'attached' ? view.machines.get(machine) : undefined;
  const files = holder && attachedDisksOf(holder).get(id);
  return files === undefined
    ? []
    : differences(view, id, files).map((what) => `${what} on ${machine}`);
}

function lostInContainer(view: InvariantView, { machine, uid, name }: ContainerRecord): string[] {
  const pod = view.of<Pod>('Pod').get(uid);
  const spec = pod?.spec.containers.find((container) => container.name === name);
  const host = view.machines.get(machine);
  if (pod === undefined || spec === undefined || host === undefined) return [];
  const { files } =
    runtimeOf(host)
      ?.recordsOf(uid)
      .containers.find(({ config, state }) => config.name === name && state === 'running') ?? {};
  return (spec.volumeMounts ?? []).flatMap(({ name: volume, mountPath, subPath, subPathExpr }) => {
    const { claimName = '' } =
      pod.spec.volumes?.find((one) => one.name === volume)?.persistentVolumeClaim ?? {};
    const id = diskOf(view, view.find('PersistentVolumeClaim', claimName, pod.metadata.namespace));
    const mounted = files?.mountPoints().find(({ at }) => at === mountPath)?.files;
    // A node that was cut off may restart a container whose disk has been taken away.
    const isDetached = mounted instanceof Replica && mounted.failure !== undefined;
    if (id === undefined || files === undefined || isDetached || (subPath ?? subPathExpr))
      return [];
    return differences(view, id, files, mountPath).map((what) => `${what} in ${nameOf(pod)}`);
  });
}

const differences = (view: InvariantView, id: string, files: Files, top = ''): string[] =>
  [...view.disks.filesOf(id)]
    .filter(([path, text]) => files.read(top + path) !== text)
    .map(([path]) => `${path} of ${id} is not as it was written`);

const diskOf = (
  view: InvariantView,
  claim: PersistentVolumeClaim | undefined,
): string | undefined =>
  claim?.spec.volumeName === undefined
    ? undefined
    : view.find<PersistentVolume>('PersistentVolume', claim.spec.volumeName)?.spec.csi
        ?.volumeHandle;

/** A disk ends up attached only where a Pod uses it, with the size that its claim requests. */
export const disksFollowClaims: LivenessInvariant = {
  holds: 'settles',
  name: 'disks are attached where they are used, and have the requested size',
  // The kubelet checks a volume's size at least every 90 s.
  withinMs: 180_000,
  check(view) {
    if (view.disks.records.size === 0) return [];
    const wrong: string[] = [];
    const used = new Set<string>();
    for (const pod of view.of<Pod>('Pod').values()) {
      for (const { persistentVolumeClaim: source } of pod.spec.volumes ?? []) {
        const claim =
          source &&
          view.find<PersistentVolumeClaim>(
            'PersistentVolumeClaim',
            source.claimName,
            pod.metadata.namespace,
          );
        const id = diskOf(view, claim) ?? '';
        if (claim === undefined || !view.disks.records.has(id)) continue;
        used.add(`${id} ${pod.spec.nodeName}`);
        const [wanted, actual] = [claim.spec.resources?.requests, claim.status?.capacity].map(
          (amounts) => quantityValue(amounts?.['storage'] ?? '0'),
        );
        if (pod.status?.phase === 'Running' && (actual ?? 0) < (wanted ?? 0))
          wrong.push(`${nameOf(claim)} is smaller than its request`);
      }
    }
    for (const { id, machine } of view.disks.records.values())
      if (machine !== undefined && !used.has(`${id} ${machine}`))
        wrong.push(`${id} is attached to ${machine}, where no Pod uses it`);
    return wrong;
  },
};
