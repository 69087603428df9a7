/** The completion of `nodepool`, and what visitors notice while the pool replaces its nodes. */
import { expect, it } from 'vitest';
import { completeNodepool } from '../../src/programs/nodepool/command-line.ts';
import { Player } from '../../src/session/player.ts';
import { ClusterState } from '../../src/trace/cluster-state.ts';
import { VisitorLog } from '../../src/trace/visitor-log.ts';
import { defaultEpoch } from '../../src/world/definition.ts';
import { visitorStreamId } from '../../src/lib/traffic/visitor-input.ts';

const careful = JSON.stringify({
  name: 'nginx',
  readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 },
  lifecycle: { preStop: { sleep: { seconds: 5 } } },
});

it.each([
  ['re', ['resize', 'replace']],
  ['resize 2 --zone zone-', ['zone-a', 'zone-b', 'zone-c']],
  ['autoscale --m', ['--min', '--max']],
])('Tab completes nodepool %s', (line, expected) => {
  const words = line.split(' ');
  const offered = completeNodepool(words).filter((word) => word.startsWith(words.at(-1) ?? ''));
  expect(offered).toEqual(expected);
});

it('a replacement loses requests to a single replica, but none to two with a budget', () => {
  const cluster = new ClusterState();
  const log = new VisitorLog(cluster);
  const counts = new Map<string, { served: number; failed: number }>();
  const player = new Player({
    world: 'cloud@latest',
    seed: 1,
    epoch: defaultEpoch,
    sink(entry) {
      cluster.apply(entry);
      const request = log.take(entry);
      const count = request && counts.get(request.stream);
      if (count) count[request.isServed ? 'served' : 'failed'] += 1;
    },
  });
  const run = (line: string): string => player.command('console', line);
  for (const [name, replicas] of Object.entries({ single: 1, pair: 2 })) {
    run(`kubectl create deployment ${name} --image=nginx:1.27 --replicas=${replicas}`);
    run(`kubectl expose deployment ${name} --port=80 --type=LoadBalancer`);
  }
  run(
    `kubectl patch deployment pair -p '{"spec":{"template":{"spec":{"containers":[${careful}]}}}}'`,
  );
  run('kubectl create poddisruptionbudget pair --selector=app=pair --min-available=1');
  run('kubectl create ingress pair --class=nginx --rule=pair.example/*=pair:80; sleep 60');
  for (const [kind, name] of [
    ['Service', 'single'],
    ['Service', 'pair'],
    ['Ingress', 'pair'],
  ] as const) {
    const to = { kind, name, namespace: 'default' };
    counts.set(visitorStreamId(to, undefined), { served: 0, failed: 0 });
    player.plan({ at: player.world.now, input: { type: 'visitors', to, rate: 5 } });
  }
  expect(run('nodepool replace')).toContain('Done.');
  player.advance(10_000);
  const [single, ...pairs] = counts.values();
  expect(single?.failed).toBeGreaterThan(0);
  for (const { served, failed } of pairs) {
    expect(served).toBeGreaterThan(500);
    expect(failed).toBe(0);
  }
});
