/** The invariants of disks hold while a disk moves, and fail if the simulation is broken on purpose. */
import { afterEach, expect, test, vi } from 'vitest';
import { AttachedDisk } from '../../src/host/block-devices/attached-disk.ts';
import { CsiVolumeManager } from '../../src/k8s/kubelet/csi/volume-manager.ts';
import { Files } from '../../src/host/index.ts';
import { DiskService } from '../../src/programs/cloud/disks/service.ts';
import { WorldWatchdog } from '../../src/verify/invariants/index.ts';
import { World, worldByName } from '../../src/world/index.ts';
import { cloudSession } from '../workers/cloud-session.ts';

afterEach(() => void vi.restoreAllMocks());

/** Plays the session, and returns its violations without the disk's id. */
function violations(): string[] {
  const { seed, epoch, inputs, until } = cloudSession;
  const definition = worldByName(cloudSession.world)!;
  const watchdog = new WorldWatchdog(definition);
  const world = new World({ definition, seed, epoch, sink: watchdog.sink });
  watchdog.attach(world);
  for (const input of inputs) world.enter(input);
  world.runUntil(until);
  return watchdog.violations.map(({ invariant, what }) =>
    `${invariant}: ${what}`.replace(/disk-\w+/, 'DISK'),
  );
}

test('a disk that is taken from a node that was cut off breaks no invariant', () => {
  expect(violations()).toEqual([]);
});

test('a machine that can still write after a detach is found', () => {
  vi.spyOn(AttachedDisk.prototype, 'fail').mockReturnValue();
  expect(violations()).toContain(
    'a disk is never written from two nodes: worker-1 writes to DISK, which is attached to worker-4',
  );
});

test('a provider that loses one write is found', () => {
  const { receive } = DiskService.prototype;
  let writes = 0;
  vi.spyOn(DiskService.prototype, 'receive').mockImplementation(function (
    this: DiskService,
    message,
  ) {
    const isLine =
      message.type === 'write' &&
      message.change.type === 'append' &&
      message.change.entry.text !== '';
    if (!isLine || (writes += 1) !== 5) receive.call(this, message);
  });
  expect(violations()).toContain(
    'written data is never lost: /log of DISK is not as it was written on worker-4',
  );
});

test('a kubelet that mounts an empty directory instead of the disk is found', () => {
  const { mount } = CsiVolumeManager.prototype;
  vi.spyOn(CsiVolumeManager.prototype, 'mount').mockImplementation(function* (
    this: CsiVolumeManager,
    pod,
    ...rest
  ) {
    const mounted = yield* mount.call(this, pod, ...rest);
    return pod.spec.nodeName === 'worker-4' ? { ...mounted, files: new Files() } : mounted;
  });
  expect(violations()).toEqual([
    'written data is never lost: /log of DISK is not as it was written in Pod default/db-0',
  ]);
});
