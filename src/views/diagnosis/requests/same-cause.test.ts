import { beforeAll, expect, test, vi } from 'vitest';
import { explainLastCommand } from '../../command-help/explain.ts';
import { readRequestPaths } from '../../diagrams/request-path.ts';
import { explainRequest } from '../../failed-request/explain-request.ts';
import { diagnoseAddress } from '../diagnose-address.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { observedPlayer } from '../testing.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const { player, world } = observedPlayer();
const run = (line: string): string => player.command('console', line);
const github = 'https://raw.githubusercontent.com';
const [web, proxy] = ['http://worker-1:30080/', 'http://worker-1:30000/'];
const patch = (spec: string): string => `kubectl patch service web -p 'spec: {${spec}}'`;
const ingress = (rule: string): string => `kubectl create ingress web --class=nginx --rule=${rule}`;
const firewall = (verb: string): string =>
  `ssh worker-2 sudo iptables ${verb} FORWARD -p tcp --dport 80 -j DROP`;
const route = (verb: string): string =>
  `ssh worker-1 sudo ip route ${verb} $(kubectl get pod web -o jsonpath={.status.podIP})/32 via 192.168.56.1`;

beforeAll(() => {
  for (const line of [
    `kubectl apply -f ${github}/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml`,
    `kubectl apply -f ${github}/kubernetes-sigs/kube-network-policies/main/install.yaml`,
    `kubectl -n ingress-nginx patch service ingress-nginx-controller -p 'spec: {ports: [{port: 80, nodePort: 30000}]}'`,
    `kubectl run web -l app=web --image=nginx --overrides='{"spec":{"nodeName":"worker-2"}}'; sleep 45`,
  ])
    run(line);
});

/** Returns everything that a cause's sentence is made from. */
const textValues = (found: Diagnosis | undefined): object => ({
  ...found?.cause,
  at: found?.chain.at(-1)?.name,
});

test.each([
  { is: 'selectorMismatch', setup: patch('selector: {app: wbe}') },
  { is: 'targetPortClosed', setup: patch('ports: [{port: 80, targetPort: 81}]') },
  { is: 'noLocalEndpoint', setup: patch('externalTrafficPolicy: Local') },
  { is: 'notTheNodePort', url: 'http://worker-1:80/' },
  { is: 'nodePortOnLocalhost', url: 'http://localhost:30080/' },
  { is: 'hostUnknown', url: 'http://wroker-1:30080/' },
  { is: 'noRuleForPath', url: proxy, setup: ingress('/api=web:80') },
  { is: 'routeTargetMissing', url: proxy, setup: ingress('/=gone:80') },
  { is: 'backendPortUnknown', url: proxy, setup: ingress('/=web:81') },
  {
    is: 'selectorMismatch',
    url: proxy,
    setup: `${ingress('/=web:80')}; ${patch('selector: {app: wbe}')}`,
  },
  {
    is: 'policyBlocksRequest',
    setup: `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}' | kubectl apply -f -`,
  },
  { is: 'firewallBlocks', setup: firewall('-I'), undo: firewall('-D') },
  { is: 'routeMissing', setup: route('add'), undo: route('del') },
  { is: 'machineCableCut', fault: 'cut-cable worker-2' },
])('the browser, curl, a visitor and the diagram all find $is', async (failure) => {
  const { is, url = web, setup = 'true', undo, fault } = failure;
  run('kubectl delete ingress/web service/web networkpolicy/deny');
  run(`kubectl create service nodeport web --tcp=80 --node-port=30080; ${setup}; sleep 5`);
  if (fault) player.fault(fault);
  run(`hey -n 1 -c 1 -t 1 ${url}`);
  const visitor = await explainRequest(world, world.observer.traffic.failures.at(-1)!);
  player.plan({ at: world.now + 1, input: { type: 'visit', url } });
  player.advance(1_500);
  const browser = textValues((await diagnoseAddress(world, url)).diagnosis);
  run(`curl -m 1 ${url}`);
  const note = (await explainLastCommand(world, 'console', true))?.problems[0];
  const step = (await readRequestPaths(undefined, world))[0]?.steps.at(-1);
  expect.soft(browser).toMatchObject({ is });
  expect
    .soft({
      visitor: textValues(visitor.diagnosis),
      curl: note?.is === 'diagnosis' && textValues(note.diagnosis),
      diagram: step?.type === 'problem' && textValues(step.diagnosis ?? step.recorded),
    })
    .toEqual({ visitor: browser, curl: browser, diagram: browser });
  if (undo === undefined) return;
  run(`${undo}; curl ${url}`);
  expect((await diagnoseAddress(world, url)).diagnosis).toBeUndefined();
});
