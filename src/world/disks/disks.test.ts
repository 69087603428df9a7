import { expect, it } from 'vitest';
import { type WorldDefinition, worldByName } from '../definition.ts';
import { diskOf } from './disks.ts';

it('lists every machine of a large world in /etc/hosts', () => {
  const world = worldByName('nodes-60') as WorldDefinition;
  const hosts = diskOf(world, world.machines[0]!, [])['/etc/hosts'];
  for (const { ip, name } of world.machines) expect(hosts).toContain(`\n${ip} ${name}\n`);
});
