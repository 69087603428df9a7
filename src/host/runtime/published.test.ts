import { expect, test } from 'vitest';
import { Shard } from '../../kernel/index.ts';
import { Machine } from '../machine.ts';
import { Published, type PublishedEvent } from './published.ts';
import { ImageRegistry } from './registry.ts';

/** Returns the replicas of three machines, which are all powered off. */
function createReplicas() {
  const sites = ['a', 'b', 'c'];
  const shard = new Shard(
    { seed: 1, sites, lookahead: 1, epoch: 0 },
    () => true,
    () => undefined,
  );
  const replicas = sites.map((name) => {
    const site = shard.site(name);
    const hardware = { ip: '', mac: '', cpus: 1, memoryBytes: 1, diskBytes: 1, disk: {} };
    const machine = new Machine(site, { name, role: 'worker', ...hardware });
    const address = site.register({ receive: (event: PublishedEvent) => replica.receive(event) });
    const replica: Published = new Published(machine, new ImageRegistry(() => []), address);
    return replica;
  });
  return { shard, replicas, values: () => replicas.map((replica) => replica.get('key')) };
}

test('a change reaches the other machines after the latency', () => {
  const { shard, replicas, values } = createReplicas();
  replicas[0]?.publish('key', 1);
  expect(values()).toEqual([1, undefined, undefined]);
  shard.runUntil(1);
  expect(values()).toEqual([1, 1, 1]);
});

test.each([0, 0.5])('changes that are %d ms apart end with the same value everywhere', (ms) => {
  const { shard, replicas, values } = createReplicas();
  replicas[0]?.publish('key', 'first');
  shard.runUntil(ms);
  replicas[1]?.publish('key', 'second');
  shard.runUntil(5);
  expect(values()).toEqual(['second', 'second', 'second']);
});
