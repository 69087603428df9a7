import { beforeAll, expect, test } from 'vitest';
import { NetworkHarness } from './network-harness.ts';

let world: NetworkHarness;
beforeAll(() => {
  world = new NetworkHarness();
}, 120_000);

const print = (name = 'web', hidesCauses = false): Promise<string> =>
  world.print(`Service/${name}`, { form: 'service', hidesCauses });
const request = (address: string): void => world.inClient(`wget -q -T 1 -O /dev/null ${address}`);
const expose = (name: string, flags: string): void =>
  world.run(`kubectl expose pod far --name=${name} ${flags}`, 'sleep 2');
const answersOf = (pod: string, picture: string): number =>
  Number(new RegExp(`^Pod ${pod},.*\n\\s*(\\d+)`, 'm').exec(picture)?.[1]);
const savedCount = (): number =>
  Number(world.engine.machines.get('laptop')?.files.read('/tmp/count'));

test('shows the rule before any request', async () => {
  expect(await print()).toMatchInlineSnapshot(`
    "Service web, ClusterIP 10.97.1.36 virtual: on no Pod or node, nodePort 30080 → port 8080 → targetPort 80
    node worker-1
      any Pod
      forwarding rule, to 10.97.1.36:8080, → one of 2 endpoints
    Pod far, 10.244.2.3:80
    0 answers
    Pod near, 10.244.1.3:80
    0 answers
    Service web → forwarding rule: kube-proxy writes
    any Pod can lead to forwarding rule
    forwarding rule can lead to Pod far
    forwarding rule can lead to Pod near
    1. The API server stored the new Service web.
    2. The Service now leads to 2 ready Pods."
  `);
});

test('shows a ping beside a request', async () => {
  world.inClient('ping -c 1 -W 1 web');
  request('web:8080');
  expect(await print()).toMatchInlineSnapshot(`
    "Service web, ClusterIP 10.97.1.36 virtual: on no Pod or node, nodePort 30080 → port 8080 → targetPort 80
    node worker-1
      Pod client
      forwarding rule, (was to 10.97.1.36:8080), to 10.244.1.3:80
      Pod client
      same rule: only port 8080, ✕ no port, no answer
    Pod far, 10.244.2.3:80
    0 answers
    Pod near, 10.244.1.3:80
    1 answer
    Service web → forwarding rule: kube-proxy writes
    Pod client → forwarding rule: wget
    Pod client → same rule: only port 8080: ping
    forwarding rule can lead to Pod far
    forwarding rule → Pod near
    1. The ping from client matched no rule, and got no answer.
    2. client sent a request to 10.97.1.36:8080.
    3. A rule on the node changed its destination to 10.244.1.3:80.
    4. near answered."
  `);
  world.advance(60_000);
});

test("counts what the Pods' logs count, for loops, short-lived Pods and visitors", async () => {
  world.run(
    'for i in $(seq 70); do curl -s -o /dev/null worker-2:30080; done',
    'kubectl run once --rm -i --restart=Never --image=busybox -- wget -qO- web:8080',
  );
  const to = { kind: 'Service', namespace: 'shop', name: 'web' } as const;
  for (const rate of [10, 10, 0]) world.give({ type: 'visitors', to, rate });
  const picture = await print();
  expect(picture).toContain('visitors');
  expect(answersOf('near', picture) + answersOf('far', picture)).toBeGreaterThan(80);
  for (const pod of ['near', 'far']) {
    world.run(`kubectl logs ${pod} | grep -c GET > /tmp/count`);
    expect(answersOf(pod, picture)).toBe(savedCount());
  }
});

test('puts the rule of a node port on the node that was called', async () => {
  world.give({ type: 'visit', url: 'http://control-plane:30080' });
  expect(await print()).toMatchInlineSnapshot(`
    "Service web, ClusterIP 10.97.1.36 virtual: on no Pod or node, nodePort 30080 → port 8080 → targetPort 80
    browser
    node control-plane
      forwarding rule, (was to 192.168.56.10:30080), to 10.244.2.3:80
    Pod far, 10.244.2.3:80
    45 answers
    Pod near, 10.244.1.3:80
    48 answers
    Service web → forwarding rule: kube-proxy writes
    browser → node control-plane
    forwarding rule → Pod far
    forwarding rule can lead to Pod near
    1. laptop sent a request to 192.168.56.10:30080.
    2. A rule on the node changed its destination to 10.244.2.3:80.
    3. far answered."
  `);
});

test('gives the laptop no rule for a ClusterIP', async () => {
  world.run('curl -m 1 $(kubectl get svc web -o jsonpath={.spec.clusterIP}):8080');
  const picture = await print();
  expect(picture).toContain('laptop does not reach Service web');
  expect(picture).not.toContain('rule');
});

test('shows a wrong targetPort, unless the learner is to find it', async () => {
  const name = 'a-service-with-a-long-name-and-a-wrong-port';
  expose(name, '--port=81');
  request(`${name}:81`);
  expect(await print(name)).toMatch(/listens on 80\n0 answers, ✕ 1 failed/);
  expect(await print(name, true)).not.toContain('listens on');
});

test('shows a Service without endpoints', async () => {
  expose('empty', '--port=80 --selector=app=none');
  request('empty');
  expect(await print('empty')).toMatchInlineSnapshot(`
    "Service empty, ClusterIP 10.98.15.133 virtual: on no Pod or node, selector app=none, port 80 → targetPort 80
    node worker-1
      Pod client
      forwarding rule, to 10.98.15.133:80, ✕ no endpoints
    no Pods
    reached no Pod ✕ 1 failed
    Service empty → forwarding rule: kube-proxy writes
    Pod client → forwarding rule: wget
    1. client sent a request to 10.98.15.133:80.
    2. The request reached no Pod."
  `);
});

test('draws no rule for a headless or an ExternalName Service', async () => {
  world.run('kubectl create service externalname alias --external-name=example.com');
  expose('direct', '--port=80 --cluster-ip=None');
  request('direct');
  expect(await print('direct')).toMatchInlineSnapshot(`
    "Service direct, headless: no ClusterIP, port 80
    Pod client
    Pod far, 10.244.2.3:80, targetPort 80
    0 answers
    Pod near, 10.244.1.3:80, targetPort 80
    1 answer
    Service direct → Pod client: Pod IPs
    Pod client can lead to Pod far
    Pod client → Pod near
    1. client sent a request to 10.244.1.3:80.
    2. near answered."
  `);
  expect(await print('alias')).toMatchInlineSnapshot(`
    "Service alias
    externalName, example.com
    Service alias → externalName: DNS alias"
  `);
});

test('says that requests shared a connection, only if they did', async () => {
  world.run("curl -s 'worker-1:30080/?[1-5]' > /dev/null");
  expect(await print()).toMatch(/5 requests over, 1 connection[^]*once per connection/);
  world.run('for i in 1 2; do curl -s -o /dev/null worker-1:30080; done');
  expect(await print()).not.toContain('connection');
});

test('folds many Pods, and keeps the unready one', async () => {
  world.run(
    'kubectl create deployment many --image=nginx --replicas=9',
    'kubectl run unready --image=ngnix -l app=many',
    'sleep 10',
  );
  expose('many', '--port=80 --selector=app=many');
  request('many');
  expect(await print('many')).toMatch(/Pod unready, .*Image[^]*\+6 more/);
});

test('shows a missing and a stale rule while kube-proxy is stopped', async () => {
  world.run('kubectl -n kube-system delete daemonset kube-proxy', 'sleep 5');
  expose('late', '--port=80');
  request('late');
  expect(await print('late')).toMatch(/no rule matches[^]*kube-proxy stopped/);
  world.run('kubectl set selector service web app=none', 'sleep 2');
  request('web:8080');
  expect(await print()).toMatch(/kube-proxy stopped[^]*answered\./);
});

test('counts the failures of an unreachable Pod', async () => {
  world.give({ type: 'fault', fault: { do: 'cut-cable', machine: 'worker-2' } });
  world.run(
    'for i in $(seq 10); do curl -s -m 1 worker-1:30080 || echo FAILED; done | grep -c FAILED > /tmp/count',
  );
  expect(await print()).toMatch(new RegExp(`Pod far, .*cable cut\n.*✕ ${savedCount()} failed`));
});

test('counts from zero when a step begins', async () => {
  world.engine.observer.serviceCalls.countFrom(world.engine.now);
  expect(answersOf('near', await print())).toBe(0);
});
