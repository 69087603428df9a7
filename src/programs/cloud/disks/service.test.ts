import { expect, it } from 'vitest';
import { attachedDisksOf } from '../../../host/block-devices/block-devices.ts';
import type { Machine } from '../../../host/index.ts';
import { network, run } from '../../../host/net/testing.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type DiskInfo, diskServiceOf } from './service.ts';

const gib = 2 ** 30;

/** Creates the provider's machine m1 with one disk, and the machines m2 and m3. */
function setUp() {
  const net = network(3);
  const [provider, m2, m3] = net.machines as [Machine, Machine, Machine];
  const service = diskServiceOf(provider);
  const finish = <T>(operation: Coroutine<T>): T => {
    const results: T[] = [];
    run(provider, function* () {
      results.push(yield* operation);
    });
    net.shard.runUntil(net.shard.now + 10_000);
    expect(results).toHaveLength(1);
    return results[0] as T;
  };
  const { id } = finish(service.create({ name: 'a', zone: 'zone-a', bytes: 1e6 })) as DiskInfo;
  return { net, service, finish, id, m2, m3 };
}

it('attaches a disk to one machine at a time', () => {
  const { net, service, finish, id } = setUp();
  expect(finish(service.attach(id, 'm2'))).toMatchObject({ state: 'attached', bytes: gib });
  expect(finish(service.attach(id, 'm3'))).toContain('is attached to machine m2');
  expect(finish(service.delete(id))).toContain('is attached to machine m2');
  expect(finish(service.detach(id, 'm2'))).toBeUndefined();
  expect(finish(service.attach(id, 'm3'))).toMatchObject({ machine: 'm3' });
  expect(net.trace.filter(({ type }) => type === 'disk').map(({ state }) => state)).toEqual(
    'detached attaching attached detaching detached attaching attached'.split(' '),
  );
});

it('accepts the repetition of every operation', () => {
  const { service, finish, id } = setUp();
  expect(finish(service.create({ name: 'a', zone: 'zone-a', bytes: 1e6 }))).toMatchObject({ id });
  for (const _ of [1, 2]) {
    expect(finish(service.attach(id, 'm2'))).toMatchObject({ machine: 'm2' });
    expect(finish(service.resize(id, 2 * gib))).toMatchObject({ bytes: 2 * gib });
  }
  for (const _ of [1, 2]) expect(finish(service.detach(id, 'm2'))).toBeUndefined();
  for (const _ of [1, 2]) expect(finish(service.delete(id))).toBeUndefined();
  expect(finish(service.attach(id, 'm2'))).toContain('NotFound');
});

it('refuses a machine in another zone, and one that does not exist', () => {
  const { service, finish, id, m2, m3 } = setUp();
  m2.description = { ...m2.description, zone: 'zone-b' };
  m3.delete();
  expect(finish(service.attach(id, 'm2'))).toContain('is in zone-a, and machine m2 is not');
  expect(finish(service.attach(id, 'm3'))).toContain('machine m3 does not exist');
  expect(service.describe(id)).toMatchObject({ state: 'detached', machine: undefined });
});

it('detaches the disk of a deleted machine, and keeps its last write', () => {
  const { net, service, finish, id, m2, m3 } = setUp();
  finish(service.attach(id, 'm2'));
  const disk = attachedDisksOf(m2).get(id);
  disk?.write('/file', 'last');
  m2.delete();
  expect(disk?.write('/file', 'too late')).toBe('EIO');
  net.shard.runUntil(net.shard.now + 10);
  finish(service.attach(id, 'm3'));
  expect(attachedDisksOf(m3).get(id)?.read('/file')).toBe('last');
});
