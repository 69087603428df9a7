import { describe, expect, it, vi } from 'vitest';
import { worldByName } from '../../world/index.ts';
import { InlineEngine, unlimited } from '../../worker/engine.ts';
import { completeAt } from './console-queries.ts';
import { simpleCommand } from './complete.ts';
import { diffOf } from '../../worker/manifest-diff.ts';
import { inspect } from './inspect.ts';
import type { SessionFile, TimedInput } from '../../worker/protocol.ts';

// Replaying a world is slow on a busy machine.
vi.setConfig({ testTimeout: 60_000 });

const epoch = Date.UTC(2026, 0, 5, 8, 0, 0);
const seed = 1;
const definition = worldByName('three-nodes')!;
const inputs: TimedInput[] = [];
const engine = new InlineEngine({ definition, seed, epoch, inputs });
const { observer, world } = engine;
engine.advance(definition.openAt, unlimited);
for (const text of [
  'kubectl apply -f nginx-deployment.yaml -f probes.yaml',
  'kubectl scale deployment nginx-deployment --replicas=4',
]) {
  const at = world.now + 1;
  inputs.push({ at, input: { type: 'line', terminal: 'console', text } });
  engine.advance(at + 15_000, unlimited);
}
const session: SessionFile = {
  format: 'kubarium-session',
  version: 1,
  world: 'three-nodes',
  seed,
  epoch,
  inputs,
  until: world.now,
};
const uidOf = (kind: string, name: RegExp) => {
  for (const { kind: found, metadata } of observer.objects.values()) {
    if (found === kind && name.test(metadata.name)) return metadata.uid;
  }
  throw new Error(`no ${kind} ${name}`);
};
const ofObject = async (kind: string, name: RegExp) =>
  (await inspect(engine, { type: 'object', uid: uidOf(kind, name) }))!;

describe('inspecting', () => {
  it("traces a Pod's causes back to the command", async () => {
    const { why } = await ofObject('Pod', /^nginx-deployment/);
    const moments = why.map(({ at }) => at);
    expect(moments).toEqual(moments.toSorted((a, b) => b - a));
    expect(why.at(-1)!.what).toBe('create Deployment nginx-deployment');
    expect(why.map(({ what }) => what.split(' ').slice(0, 2).join(' '))).toEqual(
      expect.arrayContaining(['create Pod', 'create ReplicaSet', 'create Deployment']),
    );
  });

  it('shows the YAML that kubectl prints, the events and the tables of a Pod', async () => {
    const { title, yaml, events, tables } = await ofObject('Pod', /^probes$/);
    expect(title).toBe('default/probes');
    expect(yaml).toMatch(/^apiVersion: v1\nkind: Pod\nmetadata:\n/);
    expect(yaml).not.toContain('managedFields');
    const reasons = events.map(({ reason }) => reason);
    expect(reasons).toEqual(expect.arrayContaining(['Scheduled', 'Pulled', 'Started']));
    const [containers, probes, scheduling] = tables;
    expect(containers!.rows[0]!.slice(0, 5)).toEqual([
      'main',
      'busybox:1.36',
      'Running',
      'true',
      '0',
    ]);
    expect(probes!.rows.map((row) => row[1])).toEqual(['readiness', 'liveness']);
    expect(scheduling!.rows[0]!.slice(0, 2)).toEqual([expect.stringMatching(/^worker-/), 'ok']);
    expect(scheduling!.rows.flat().join(' ')).toContain('control-plane TaintToleration');
  });

  it('shows a machine: units, processes, routes', async () => {
    const { kind, tables } = (await inspect(engine, { type: 'machine', name: 'worker-1' }))!;
    expect(kind).toBe('Node');
    const row = (title: string) => tables.find((table) => table.title === title)!.rows.join('\n');
    expect(row('Units')).toContain('kubelet.service,active');
    expect(row('Processes')).toContain('/usr/bin/kubelet');
    expect(row('Routes')).toContain('10.244.2.0/24,10.244.2.0,flannel.1');
    expect(row('iptables -t nat')).toContain('KUBE-SERVICES');
  });

  it.each(['kube-scheduler', 'etcd', 'kube-apiserver', 'kubelet'])(
    'shows the process of %s',
    async (name) => {
      const found = (await inspect(engine, { type: 'component', machine: 'control-plane', name }))!;
      expect(found.hasCharts).toBe(true);
      expect(found.tables[0]!.rows).toHaveLength(1);
    },
  );

  it("lists a Service's endpoints that are not Pods", () => {
    const { services } = observer.update(world.now, true);
    const found = services.find(({ name }) => name === 'kubernetes');
    expect(found?.endpoints).toEqual(['192.168.56.10']);
  });

  it('returns undefined for a subject that does not exist', async () => {
    expect(await inspect(engine, { type: 'object', uid: 'none' })).toBeUndefined();
    expect(await inspect(engine, { type: 'machine', name: 'none' })).toBeUndefined();
  });
});

describe('completing', () => {
  it.each([
    ['kubec', ['kubectl']],
    ['cat nginx-d', ['nginx-deployment.yaml']],
    ['cat ~/.kube/con', ['~/.kube/config']],
    ['cat </etc/hostn', ['/etc/hostname']],
    ['kubectl get pods prob', ['probes']],
    ['kubectl get deploy/', ['deploy/nginx-deployment']],
    ['kubectl describe -n kube-system pod etcd', ['etcd-control-plane']],
    ['k apply -f prob', ['probes.yaml']],
    ['kubectl get pods -n kube-s', ['kube-system']],
    ['kubectl -n kube-s', ['kube-system']],
    ['kubectl get pods --namespace=kube-s', ['--namespace=kube-system']],
    ['kubectl logs probes -c ', ['main']],
    ['kubectl rollout st', ['status']],
    ['kubectl cordon worker-', ['worker-1', 'worker-2']],
    ['kubectl get pods,endpoints', ['pods,endpoints', 'pods,endpointslices']],
    ['kubectl config use-context ', ['kubernetes-admin@kubernetes']],
    ['kubectl completion z', ['zsh']],
    ['docker vol', ['volume']],
    ['podman network c', ['create']],
    ['docker run --read', ['--read-only']],
    ['docker cp prob', ['probes.yaml']],
    ['echo a | gre', ['grep']],
    ['A=1 sudo kubec', ['kubectl']],
  ])('%s', async (line, candidates) => {
    const found = await completeAt(engine, 'console', line, line.length);
    expect(found.candidates).toEqual(candidates);
    expect(candidates[0]!.startsWith(line.slice(found.from))).toBe(true);
  });

  it('offers nothing for a free-form argument', async () => {
    const line = 'kubectl set image deploy/nginx-deployment ';
    const { candidates } = await completeAt(engine, 'console', line, line.length);
    expect(candidates).toEqual([]);
  });

  it('does not change the history hash', async () => {
    const { hash } = world;
    await completeAt(engine, 'console', 'kubectl get pods ', 17);
    await inspect(engine, { type: 'machine', name: 'worker-1' });
    world.runUntil(world.now);
    expect(world.hash).toBe(hash);
  });

  it('finds the last simple command of a line', () => {
    expect(simpleCommand('a; b && cd x')).toEqual(['cd', 'x']);
    expect(simpleCommand('echo "a b" $(ls ')).toEqual(['ls', '']);
  });
});

describe('diff', () => {
  it('shows what an apply would change', () => {
    const manifest = world.machines
      .get('laptop')!
      .files.read('/home/learner/nginx-deployment.yaml')!;
    const { error, objects } = diffOf(
      session,
      world.now,
      manifest.replace('nginx:1.27', 'nginx:1.28'),
    );
    expect(error).toBeUndefined();
    expect(objects.map(({ name }) => name)).toEqual(['Deployment default/nginx-deployment']);
    const { before, after } = objects[0]!;
    expect(before).toContain('replicas: 4');
    expect(after).not.toContain('managedFields');
    expect(after).not.toBe(before);
  });

  it("shows all of a new object, and kubectl's error for an invalid one", () => {
    const map = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: c\ndata:\n  a: b\n';
    const [{ before, after } = { before: '?', after: '' }] = diffOf(
      session,
      world.now,
      map,
    ).objects;
    expect(before).toBe('');
    expect(after).toContain('data:\n  a: b\n');
    const wrong = diffOf(session, world.now, map.replace('\ndata:', '\ndada:'));
    expect(wrong).toMatchObject({ error: expect.stringContaining('unknown field "dada"') });
  });
});
