/** Scripted faults in whole clusters. Each test provokes a bug that a chaos run once found. */
import { expect, test } from 'vitest';
import type { Node, Pod } from '../../src/api/types.gen.ts';
import { minute, SeededRandom } from '../../src/kernel/index.ts';
import { cleanUpOutages } from '../../src/verify/chaos/outages.ts';
import { ScriptTracker } from '../../src/verify/chaos/script-tracker.ts';
import { type Input, World, worldByName } from '../../src/world/index.ts';
import { invariants, Watchdog } from '../../src/verify/invariants/index.ts';
import { Observer } from '../../src/views/observer/observer.ts';

const epoch = Date.UTC(2026, 0, 5, 8, 0, 0);
const definition = worldByName('three-nodes')!;

test.each<[string, Input]>([
  [
    'systemctl',
    { type: 'fault', fault: { do: 'start-unit', machine: 'worker-1', unit: 'containerd' } },
  ],
  ['a typed line', { type: 'line', terminal: 'worker-1/1', text: 'systemctl start containerd' }],
])('%s starts no process on a machine that is powered off', (_, input) => {
  const world = new World({ definition, seed: 1, epoch });
  const programs = () =>
    [...world.machines.get('worker-1')!.processes.values()].map(({ program }) => program.name);
  world.enter({
    at: 1_000,
    input: { type: 'fault', fault: { do: 'power-off', machine: 'worker-1' } },
  });
  world.enter({ at: 1_100, input });
  world.runUntil(2_000);
  expect(programs()).toEqual([]);
});

/** Starts a cluster whose invariants are watched. `run` returns what a script on the laptop printed. */
function startWatchedCluster(observer?: Observer) {
  const watchdog = new Watchdog({ invariants, from: definition.openAt });
  const scripts = new ScriptTracker();
  const world = new World({
    definition,
    seed: 1,
    epoch,
    sink: (entry) => {
      watchdog.sink(entry);
      scripts.follow(entry);
      observer?.take(entry);
    },
  });
  const view = watchdog.attach(world);
  world.runUntil(definition.openAt);
  let lastRun = 0;
  const run = (script: string): string => {
    scripts.begin(++lastRun);
    world.enter({ at: world.now + 1, input: { type: 'script', run: lastRun, script, stdin: '' } });
    const limit = world.now + 5 * minute;
    while (!scripts.haveEnded && world.now < limit) world.runUntil(world.now + 1_000);
    return scripts.linesOf(lastRun).join('\n');
  };
  return { watchdog, view, run };
}

// This happens in real clusters too. The invariants reported the address that two Pods then share,
// and the repair after a chaos run overlooked the route to the range's former node.
test('two re-created Nodes that swap their Pod ranges break no invariant, and are repaired', () => {
  const { watchdog, view, run } = startWatchedCluster();
  const hasLowRange = view.find<Node>('Node', 'worker-1')?.spec.podCIDR === '10.244.1.0/24';
  const [low, high] = hasLowRange ? ['worker-1', 'worker-2'] : ['worker-2', 'worker-1'];
  const startPod = (name: string, nodeName: string): string =>
    `kubectl run ${name} --image=nginx:1.25 --overrides='${JSON.stringify({ spec: { nodeName } })}'
    kubectl wait --for=condition=Ready pod/${name} --timeout=90s`;

  // No bridge and no used address on either worker, wherever CoreDNS was scheduled.
  run(`kubectl delete deployment coredns -n kube-system --cascade=foreground
    for node in ${low} ${high}; do ssh $node 'rm -rf /var/lib/cni/networks; reboot'; done
    ${startPod('old', high)}`);
  // Without flanneld, the routes stay. A new controller manager hands out the lowest range first.
  run(`for node in ${low} ${high}; do ssh $node 'systemctl stop kubelet; pkill flanneld'; done
    kubectl delete node ${low} ${high}
    ssh control-plane pkill kube-controller
    sleep 25
    for node in ${high} ${low}; do ssh $node systemctl start kubelet; sleep 2; done
    kubectl rollout restart daemonset -n kube-flannel
    kubectl rollout status daemonset -n kube-flannel
    ${startPod('new', low)}`);
  const addressOf = (name: string) => view.find<Pod>('Pod', name, 'default')?.status?.podIP;
  expect([addressOf('old'), addressOf('new')]).toEqual(['10.244.2.2', '10.244.2.2']);
  const staleRoute = '10.244.2.0/24 via';
  expect(run(`ssh ${low} ip route`)).toContain(staleRoute);

  for (const { input } of cleanUpOutages({
    view,
    random: new SeededRandom(1, 'test'),
    script: () => 0,
  })) {
    if (input.type === 'script') run(input.script);
  }
  const routes = run(`sleep 30; ssh ${low} ip route`);
  expect(routes).toContain('10.244.2.0/24 dev cni0');
  expect(routes).not.toContain(staleRoute);
  expect(watchdog.violations.map(({ what }) => what)).toEqual([]);
});

test('an eviction for disk pressure breaks no invariant, and is narrated with its cause', () => {
  const observer = new Observer(definition, 0);
  const { watchdog, view, run } = startWatchedCluster(observer);
  const labels = { app: 'agent' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  const spec = { selector: { matchLabels: labels }, template };
  const agent = { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { name: 'agent' }, spec };
  run(`echo '${JSON.stringify(agent)}' | kubectl apply -f -
    kubectl rollout status daemonset agent
    ssh worker-1 fallocate -l 33G big
    sleep 20`);
  const { story = [] } = observer.update(view.now, true);
  const evictions = story.filter(({ did }) => did === 'evicted');
  expect(evictions.slice(0, 2)).toMatchObject([
    { by: 'system:node:worker-1', facts: { cause: 'disk', isRejected: 0 } },
    { by: 'system:node:worker-1', facts: { cause: 'disk', isRejected: 1 } },
  ]);
  // The DaemonSet has no Pod on that node for longer than it may take to settle. Its
  // controller backs off, so there are fewer than ten attempts.
  expect(
    run('sleep 200; kubectl get events -o name --field-selector reason=Evicted | wc -l'),
  ).toMatch(/^\s*\d$/);
  expect(watchdog.violations).toEqual([]);
});
