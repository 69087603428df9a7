import { beforeAll, expect, test } from 'vitest';
import { queryDiagram } from './query.ts';
import { DiagramHarness } from './testing.ts';
import type { SchedulingData } from './types.ts';

let world: DiagramHarness;
const pod = (name: string, cpu: string, more = '', container = '') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}},
    spec: {containers: [{name: web, image: nginx, resources: {requests: {cpu: ${cpu}}}, ${container}}], ${more}}}`;

beforeAll(() => {
  world = new DiagramHarness();
  world.apply(pod('placed', '1200m', 'nodeName: worker-1'));
  world.apply(pod('small', '100m'));
  world.apply(pod('large', '1000m'));
  world.apply(pod('huge', '9000m', '', 'readinessProbe: {tcpSocket: {port: 80}}'));
  world.apply(pod('picky', '0m', 'nodeSelector: {disk: ssd}'));
  world.advance(20_000);
}, 60_000);

const dataOf = (name: string) => world.dataOf<SchedulingData>('scheduling', `Pod/${name}`);
const nodeOf = (data: SchedulingData | undefined, name: string) =>
  data?.nodes.find(({ machine }) => machine === name);

test.each([
  ['small', 'worker-2', /^$/, 2],
  ['large', 'worker-2', /^Insufficient cpu$/, 0],
  ['huge', '', /^Insufficient cpu$/, 0],
  ['picky', '', /node affinity\/selector/, 0],
])('shows the filters and the choice for %s', async (name, chosen, reason, ranked) => {
  const data = await dataOf(name);
  expect(data?.chosen).toBe(chosen);
  expect(nodeOf(data, 'worker-1')?.reasons.join()).toMatch(reason);
  expect(nodeOf(data, 'control-plane')?.reasons.join()).toContain('untolerated taint');
  expect(data?.ranking).toHaveLength(ranked);
});

test('a score is the sum of the plugins, and the requests are those before the decision', async () => {
  const [small, large] = [await dataOf('small'), await dataOf('large')];
  const [best] = small?.ranking ?? [];
  expect(best?.machine).toBe('worker-2');
  expect(Object.values(best?.scores ?? {}).reduce((a, b) => a + b)).toBe(
    nodeOf(small, 'worker-2')?.score,
  );
  const [before, after] = [small, large].map(
    (data) => nodeOf(data, 'worker-2')?.requested.cpu ?? 0,
  );
  expect(after).toBe(before! + 100);
  const busy = nodeOf(large, 'worker-1');
  expect(busy).toMatchObject({ requested: { cpu: 1300 }, allocatable: { cpu: 2000 } });
  expect(busy?.used?.cpu).toBeLessThan(100);
  expect(busy?.used?.memory).toBeGreaterThan(0);
});

test('a Pod that the scheduler did not place has no such diagram', async () => {
  expect(await dataOf('placed')).toBeUndefined();
});

test('selecting an unschedulable Pod shows this diagram first', async () => {
  const view = await queryDiagram(world.engine, { selected: world.keyOf('Pod/huge') });
  expect(view).toMatchObject({ kind: 'scheduling', kinds: ['scheduling'] });
});
