/** The tools with which tutorials use up CPU and memory. */
import { beforeAll, expect, test } from 'vitest';
import { ConsoleWorld } from '../parity/worlds.ts';

let cluster: ConsoleWorld;
beforeAll(() => {
  cluster = new ConsoleWorld();
});

const outputOf = (script: string): string => cluster.script(`exec 2>&1; ${script}`).stdout;

test.each([
  ['polinux/stress stress -c2 -t30s', 2],
  ['polinux/stress stress --cpu=1', 1],
  ['polinux/stress stress --io 1', 1],
  ['polinux/stress stress --vm 1', 1],
  ['polinux/stress stress --vm 1 --vm-hang 0', 0],
  ['progrium/stress --cpu 1', 1],
  ['vish/stress -cpus=2', 2],
  ['polinux/stress-ng --cpu 0', 2],
  ['alexeiled/stress-ng --cpu 1 --cpu-load 40', 0.4],
  ['alpine sh -c "apk add stress-ng; stress-ng --vm 1"', 1],
  ['debian sh -c "apt-get update; apt-get install -y stress; stress -c 1"', 1],
  ['busybox sh -c "yes | sleep 999"', 0],
  ['busybox sh -c "yes > /dev/null"', 1],
])('%s uses %d CPUs', (args, cpus) => {
  outputOf(`docker run -d --cpus 2 --name load ${args}; sleep 15`);
  const used = [...cluster.world.machines.values()]
    .flatMap((machine) => [...machine.processes.values()])
    .find(({ program }) => /^(stress|yes)/.test(program.name))?.cgroup?.cpu.rates.used;
  outputOf('docker rm -f load');
  expect(Number(used) / 1000).toBeCloseTo(cpus, 1);
});

test.each([
  ['polinux/stress stress --cpus 1', /unrecognized option: --cpus\n1 false/],
  ['polinux/stress stress --hdd 1 -t2s', /not simulate the flag --hdd.*completed in 2s\n0 false/s],
  ['polinux/stress stress', /Usage/],
  ['vish/stress -cpu 1', /not defined: -cpu.*2 false/s],
  ['polinux/stress-ng --matrix 1', /--matrix is not simulated/],
  ['polinux/stress-ng --vm 2 --vm-bytes 80m -t 2', /0 false/],
  ['polinux/stress-ng --vm 1 --vm-bytes 300m', /137 true/],
  [String.raw`busybox sh -c 'yes | tr \\n x | head -c 300m | grep n'`, /137 true/],
  ['busybox sh -c "head -c 120m /dev/zero | tail"', /137 true/],
  ['busybox sh -c "head -c 300m /dev/zero | tail"', /137 true/],
  ['busybox sh -c "cat /dev/zero | head -c 300m | tail"', /137 true/],
  ['busybox sh -c "head -c 300m /dev/zero | wc -c"', /not simulated.*false/s],
  [`python:alpine python -c "x = ' ' * 300_000_000"`, /use stress --vm/],
  [`python:alpine python -c "x = ' ' * 300 * 1024 * 1024"`, /use stress --vm/],
  ['python:alpine python -c "x = bytearray(300000000)"', /use stress --vm/],
])('under a limit of 100Mi, %s gives %s', (args, expected) => {
  const output = outputOf(`docker run -d -m 100m --name load ${args} >/dev/null 2>&1; sleep 8
    docker logs load; docker inspect -f '{{.State.ExitCode}} {{.State.OOMKilled}}' load; docker rm -f load`);
  expect(output).toMatch(expected);
});

test('ab keeps several requests open, and sends at most 100 a second', () => {
  outputOf(`kubectl create deployment php --image=registry.k8s.io/hpa-example --replicas=4
    kubectl expose deployment php --port=80; kubectl run ab --image=httpd
    kubectl wait --for=condition=Ready pod --all --timeout=5m; sleep 5`);
  const rateOf = (args: string): number =>
    Number(/second: +(\S+)/.exec(outputOf(`kubectl exec ab -- ab ${args} http://php/`))?.[1]);
  expect(rateOf('-n 50')).toBeLessThan(40);
  for (const rate of ['-n 200 -c 20', '-t 2 -c 1000'].map(rateOf)) {
    expect(rate).toBeGreaterThan(80);
    expect(rate).toBeLessThanOrEqual(100);
  }
  expect(outputOf('kubectl exec ab -- ab -n 9 -c 3 http://localhost:1/')).toContain('refused');
});
