/** The world `desktop`: its traffic, its diagnoses and its history. The tests continue one session. */
import { expect, test, vi } from 'vitest';
import { historyHash, runLockstep } from '../../src/kernel/index.ts';
import { diagnoseAddress } from '../../src/views/diagnosis/diagnose-address.ts';
import { examine } from '../../src/views/diagnosis/diagnose.ts';
import { observedPlayer } from '../../src/views/diagnosis/testing.ts';
import { readRequestPaths } from '../../src/views/diagrams/request-path.ts';
import { defaultEpoch as epoch } from '../../src/world/definition.ts';
import { World } from '../../src/world/index.ts';

vi.setConfig({ testTimeout: 60_000 });

const { player, world } = observedPlayer('desktop@latest');
const run = (line: string): string => player.command('console', `${line}; sleep 3`);
const expose = (name: string, port: number): string =>
  run(
    `kubectl expose deployment web --name=${name} --type=LoadBalancer --port=${port} --target-port=80`,
  );
const causeAt = async (url: string) => (await diagnoseAddress(world, url)).diagnosis?.cause;

async function causeOf(kind: string, name: string) {
  const examination = examine(world, undefined);
  return (await examination.follow(examination.cluster.find(kind, name, 'default')!))[0]?.cause;
}

test('balances requests to localhost, and shows their path to the Pod', async () => {
  run('kubectl create deployment web --image=traefik/whoami --replicas=2; sleep 10');
  expose('web', 8080);
  expect(
    new Set(run('for i in $(seq 12); do curl -s localhost:8080; done').match(/Hostname: .*/g)).size,
  ).toBe(2);
  const { steps } = (await readRequestPaths(undefined, world))[0]!;
  expect(steps.map(({ type }) => type)).toContain('service');
  expect((await diagnoseAddress(world, '')).suggestions).toEqual([
    { name: 'web', address: 'localhost:8080' },
  ]);
  const page = player.visit('localhost:8080');
  expect(page).toContain(
    `Hostname: ${world.observer['browser']?.view.browser.page?.by.at(-1)?.pod?.name}`,
  );
  expect(run('hey -n 20 -c 2 http://web.localhost:8080')).toMatch(/\[200\]\s+20 /);
});

test('names the holder of a port, and takes the port once it is free', async () => {
  expose('second', 8080);
  expect(await causeOf('Service', 'second')).toMatchObject({
    is: 'localPortTaken',
    holder: 'default/web',
  });
  run('docker run -d --name own -p 81:80 nginx');
  expose('third', 81);
  expect(await causeOf('Service', 'third')).toMatchObject({
    is: 'localPortTaken',
    holder: 'docker-proxy',
  });
  run('docker rm -f own');
  expect(run('curl -s localhost:81')).toContain('Hostname: web-');
  expect(await causeOf('Service', 'third')).toBeUndefined();
});

test('explains a closed port, a broken Service and the tag latest', async () => {
  run('kubectl delete service second third; kubectl create service loadbalancer none --tcp=82');
  expect(await diagnoseAddress(world, 'localhost')).toMatchObject({
    diagnosis: { cause: { is: 'localPortUnpublished' } },
    link: 'localhost:8080',
  });
  run('curl localhost:82');
  expect((await causeAt('localhost:82'))?.is).toMatch(/^selector/);
  run('docker tag nginx jane/own; kubectl run own --image=jane/own; sleep 15');
  expect(await causeOf('Pod', 'own')).toMatchObject({ is: 'imageOnlyOnNode' });
});

test('serves an Ingress on ports 80 and 443, also to visitors', async () => {
  run(
    'kubectl create ingress web --class=nginx --rule=shop.test/*=web:8080 --rule=a.localtest.me/*=web:8080',
  );
  expect(await causeAt('a.localtest.me')).toMatchObject({ is: 'noIngressController' });
  run(
    'kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml; sleep 50',
  );
  expect(await causeAt('shop.test')).toMatchObject({ is: 'hostNotInHostsFile', ip: '127.0.0.1' });
  expect(await causeAt('localhost')).toMatchObject({ is: 'noRuleForHost' });
  run('echo 127.0.0.1 shop.test | sudo tee -a /etc/hosts');
  expect(run('curl -sk https://shop.test a.localtest.me').match(/Hostname: web-/g)).toHaveLength(2);
  const to = { kind: 'Ingress', namespace: 'default', name: 'web' } as const;
  player.plan({ at: world.now, input: { type: 'visitors', to, rate: 5 } });
  const log = run('sleep 3; kubectl -n ingress-nginx logs deploy/ingress-nginx-controller');
  expect(log.match(/" 200 /g)?.length).toBeGreaterThan(10);
});

test('has the same history when each machine is in a shard of its own', () => {
  player.advance(1_000);
  const { definition, now } = world;
  const parts = definition.machines.map(
    ({ name }) => new World({ definition, seed: 1, epoch, mine: (machine) => machine === name }),
  );
  for (const part of parts) for (const timed of player.inputs) part.enter(timed);
  const shards = parts.map(({ shard }) => shard);
  runLockstep(shards, definition.latencyMs, now);
  expect(historyHash(Object.assign({}, ...shards.map(({ hashes }) => hashes)))).toBe(
    player.world.hash,
  );
});

test('another world points to desktop', async () => {
  const other = observedPlayer('one-node');
  other.player.command('console', 'kubectl create service loadbalancer web --tcp=8080');
  expect((await diagnoseAddress(other.world, 'localhost:8080')).diagnosis?.cause.is).toBe(
    'loadBalancerOnLocalhost',
  );
});
