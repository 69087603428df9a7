import { expect, it } from 'vitest';
import { worldByName } from '../../world/index.ts';
import { Observer } from './observer.ts';

it('shows a container without a Pod while it runs, and none after a power cut', () => {
  const observer = new Observer(worldByName('three-nodes')!, 0);
  const take = (record: { type: string } & Record<string, unknown>) => {
    observer.take({ at: 1, site: 2, record: { machine: 'worker-1', ...record } });
    const { machines } = observer.update(1, true);
    return machines.find(({ name }) => name === 'worker-1')?.containers?.map(({ name }) => name);
  };
  const container = (name: string, state: string) =>
    take({ type: 'standalone-container', id: name, name, image: 'nginx', state });
  expect(container('a', 'created')).toBeUndefined();
  expect(container('a', 'running')).toEqual(['a']);
  expect(container('b', 'running')).toEqual(['a', 'b']);
  expect(container('a', 'stopping')).toEqual(['a', 'b']);
  expect(container('a', 'exited')).toEqual(['b']);
  expect(take({ type: 'power', isOn: false })).toEqual([]);
});
