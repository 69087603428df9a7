/** The world `fleet-N`: hollow nodes, their Pods, and what they refuse. */
import { describe, expect, it } from 'vitest';
import type { Node, Pod } from '../../src/api/types.gen.ts';
import { hollowNodeAt, hollowNodesOf } from '../../src/host/fleet/fleet.ts';
import { isInCidr } from '../../src/host/net/address.ts';
import { minute } from '../../src/kernel/index.ts';
import { finishedObjects } from '../../src/programs/kubeadm/phases/finished.ts';
import { runChaos } from '../../src/verify/chaos/chaos.ts';
import { ScriptTracker } from '../../src/verify/chaos/script-tracker.ts';
import { invariants, Watchdog } from '../../src/verify/invariants/index.ts';
import { finishedClusterOf } from '../../src/world/disks/finished-cluster.ts';
import { World, worldByName } from '../../src/world/index.ts';
import { parseFault } from '../../src/world/inputs/parse-fault.ts';

const epoch = Date.UTC(2026, 0, 5);

describe('the definition', () => {
  it.each(['fleet-0', 'fleet-5001', 'fleet-1e3', 'Fleet-100', 'fleet-010', 'fleet-9@1.32.0'])(
    'refuses %s',
    (name) => expect(worldByName(name)).toBeUndefined(),
  );

  it('gives each of 4,998 hollow nodes its own range in the Pod network', () => {
    const { fleet, podSubnet } = worldByName('fleet-5000')!;
    const nodes = hollowNodesOf(fleet!);
    const addresses = nodes.map(({ podCidr }) => podCidr.replace('0/24', '7'));
    expect(addresses.map((ip) => hollowNodeAt(fleet!, ip))).toEqual(nodes.map(({ name }) => name));
    expect(addresses.filter((ip) => isInCidr(ip, podSubnet!))).toHaveLength(4_998);
  });

  it('puts 300 hollow nodes into the second zone of fleet-600', () => {
    const nodes = hollowNodesOf(worldByName('fleet-600')!.fleet!);
    expect(nodes.filter(({ zone }) => zone === 'zone-b')).toHaveLength(300);
  });

  it.each([
    ['nodes-255', '10.244.0.0/16'],
    ['nodes-256', '10.244.0.0/14'],
  ])('gives %s the Pod network %s, for kubeadm, kube-proxy and flannel', (name, subnet) => {
    const objects = finishedObjects(finishedClusterOf(worldByName(name)!), '', 0);
    const ranges = JSON.stringify(objects).match(/10\.244\.0\.0\/\d+/g);
    expect(new Set(ranges)).toEqual(new Set([subnet]));
  });
});

// The tests share one cluster. hollow-1 is in zone-a with the real workers, the others in zone-b.
describe('fleet-6', () => {
  const definition = worldByName('fleet-6')!;
  const watchdog = new Watchdog({ invariants, from: definition.openAt });
  const scripts = new ScriptTracker();
  let writes: string[] = [];
  const world = new World({
    definition,
    seed: 1,
    epoch,
    sink: (entry) => {
      watchdog.sink(entry);
      scripts.follow(entry);
      const { type, user, object } = entry.record;
      if (type === 'write' && user === 'hollow-nodes') writes.push((object as Pod).kind);
    },
  });
  const view = watchdog.attach(world);
  let lastRun = 0;
  const wait = (ms: number) => world.runUntil(world.now + ms);
  const run = (text: string): string => {
    scripts.begin(++lastRun);
    const script = `exec 2>&1\n${text}`;
    world.enter({ at: world.now + 1, input: { type: 'script', run: lastRun, script } });
    const limit = world.now + 5 * minute;
    while (!scripts.haveEnded && world.now < limit) wait(500);
    return scripts.linesOf(lastRun).join('\n');
  };
  const inject = (text: string) =>
    world.enter({ at: world.now + 1, input: { type: 'fault', fault: parseFault(text) } });
  const runOn = (node: string, args: string) =>
    run(`kubectl run ${args} --overrides='{"spec":{"nodeName":"${node}"}}'; sleep 2`);
  const statusOf = (name: string) => view.find<Pod>('Pod', name, 'default')?.status;
  const unready = () =>
    [...view.of<Node>('Node').values()]
      .filter(
        ({ status }) => status?.conditions?.find(({ type }) => type === 'Ready')?.status !== 'True',
      )
      .map(({ metadata }) => metadata.name)
      .toSorted();

  it('opens with Ready nodes, and runs the system Pods on real ones', () => {
    world.runUntil(definition.openAt);
    expect([view.of('Node').size, unready()]).toEqual([7, []]);
    expect(run('kubectl get pods -A -o wide')).not.toContain('hollow-');
    expect(run('kubectl describe node hollow-1')).toMatch(/Ready +True .* hollow node: no machine/);
  });

  it('writes two Leases a minute for each node, and one status for each Pod', () => {
    writes = [];
    wait(minute + 100);
    expect(writes).toEqual(Array.from({ length: 8 }, () => 'Lease'));
    runOn('hollow-2', 'web --image=nginx');
    expect(writes.filter((kind) => kind !== 'Lease')).toEqual(['Pod']);
    expect(statusOf('web')).toMatchObject({ phase: 'Running', podIP: '10.225.1.2' });
    expect(statusOf('web')?.message).toContain('Its containers do not run');
  });

  it.each([
    'kubectl logs web',
    'kubectl exec web -- ls',
    'kubectl attach web',
    'kubectl cp web:/etc/hosts hosts',
    'kubectl port-forward web 8080:80',
    'kubectl top pod web',
    'ssh hollow-2',
    'ping -c 1 -W 1 10.225.1.2',
    'kubectl expose pod web --port=80; sleep 2; ssh worker-1 curl -sm 1 $(kubectl get svc web -o jsonpath={.spec.clusterIP})',
  ])('explains why this cannot work: %s', (command) =>
    expect(run(command)).toMatch(/hollow node.*worker-1 and worker-2/),
  );

  it('refuses faults other than power, with an Event', () => {
    inject('cut-cable hollow-2');
    inject('kill-container web web');
    const events = run('sleep 1; kubectl get events --field-selector reason=FaultRefused');
    expect(events).toMatch(/node\/hollow-2 +cut-cable is not possible: hollow-2 is a hollow node/);
    expect(events).toMatch(/pod\/web +kill-container is not possible/);
  });

  it('fails to pull an unknown image, and starts the corrected one', () => {
    runOn('hollow-3', 'typo --image=ngnix');
    expect(run('kubectl get pod typo; sleep 12; kubectl get pod typo')).toMatch(
      /ErrImagePull.*ImagePullBackOff/s,
    );
    run('kubectl set image pod/typo typo=nginx; sleep 1');
    expect(statusOf('typo')?.containerStatuses).toMatchObject([{ ready: true, restartCount: 0 }]);
    run('kubectl set image pod/typo typo=httpd; sleep 1');
    expect(statusOf('typo')?.containerStatuses).toMatchObject([{ ready: true, restartCount: 1 }]);
  });

  it('completes Jobs, runs DaemonSets, and rejects a Pod that does not fit', () => {
    const container = '{name: c, image: busybox}';
    const spec = `containers: [${container}], nodeSelector: {kubarium.dev/hollow-node: "true"}`;
    const output = run(`kubectl apply -f - <<EOF
{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {completions: 2, template: {spec: {restartPolicy: Never, initContainers: [{name: i, image: busybox}], ${spec}}}}}
---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {${spec}}}}}
EOF
sleep 18; kubectl apply -f - <<EOF
{apiVersion: v1, kind: Pod, metadata: {name: big}, spec: {nodeName: hollow-1, containers: [{name: c, image: busybox, resources: {requests: {cpu: 3}}}]}}
EOF
sleep 2; kubectl get job/j ds/d pod/big`);
    expect(output).toMatch(/j +Complete +2\/2.*d +4 +4 +4.*big +0\/1 +OutOfcpu/s);
  });

  it('lets a node be drained', () => {
    expect(run('kubectl drain hollow-3 --ignore-daemonsets --force')).toContain('hollow-3 drained');
    expect(statusOf('typo')).toBeUndefined();
  });

  it('loses a zone with its power, and restarts its containers afterwards', () => {
    inject('power-off zone-b');
    wait(minute);
    expect(unready()).toEqual(['hollow-2', 'hollow-3', 'hollow-4']);
    expect(run('ipmitool -H hollow-2 power on; sleep 15')).toContain('Up/On');
    expect(unready()).toEqual(['hollow-3', 'hollow-4']);
    expect(statusOf('web')?.containerStatuses).toMatchObject([{ ready: true, restartCount: 1 }]);
  });

  it('keeps its nodes off and its containers running when the program restarts', () => {
    run('ssh hollow-nodes systemctl restart hollow-nodes; sleep 15');
    expect(unready()).toEqual(['hollow-3', 'hollow-4']);
    expect(statusOf('web')?.containerStatuses).toMatchObject([{ ready: true, restartCount: 1 }]);
  });

  it('registers a deleted Node again only when its node restarts', () => {
    expect(run('kubectl delete node hollow-1; sleep 40; kubectl get nodes')).not.toMatch(
      /^hollow-1/m,
    );
    inject('power-on zone-b');
    run('ipmitool -H hollow-1 power cycle; sleep 15');
    expect([view.of('Node').size, unready()]).toEqual([7, []]);
  });

  it('powers off the real workers with their zone', () => {
    inject('power-off zone-a');
    wait(minute);
    expect(unready()).toEqual(['hollow-1', 'worker-1', 'worker-2']);
    expect(watchdog.violations).toEqual([]);
  });
});

it('keeps the invariants in a chaos run', () => {
  const definition = worldByName('fleet-8')!;
  const report = runChaos({ definition, seed: 1, epoch, forMs: minute, calmMs: 10_000 });
  expect([report.violations, report.unsettled]).toEqual([[], []]);
});
