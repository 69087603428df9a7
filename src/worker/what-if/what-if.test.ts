import { describe, expect, it } from 'vitest';
import type { Run } from '../../lib/picture/lanes.ts';
import { terminalName } from '../../lib/terminal/terminal-name.ts';
import type { BranchComparison, Fault, Input, Lesson, OpenRequest } from '../protocol.ts';
import { DirectorHarness } from '../testing.ts';

/** A typed line, another input, or a wait in seconds. */
type Action = string | Input | number;

const fault = (fault: Fault): Input => ({ type: 'fault', fault });
const visitors: Input = {
  type: 'visitors',
  rate: 2,
  to: { kind: 'Service', namespace: 'default', name: 'web' },
};
const manifest = (replicas: number, tag = '1.0', probe = ''): Input => ({
  type: 'file',
  path: 'shop.yaml',
  text: `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: shop, image: 'kubarium/shop:${tag}', env: [{name: START_SECONDS, value: '4'}]${probe}}
`,
});
const probe = ', readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1}';
const apply = 'kubectl apply -f shop.yaml';

class Learner extends DirectorHarness {
  static async open(request: OpenRequest = { world: 'three-nodes', seed: 1 }): Promise<Learner> {
    const learner = new Learner();
    await learner.director.open(request);
    await learner.director.setPace(50);
    await learner.pass(32);
    return learner;
  }

  static async withShop(file = manifest(1)): Promise<Learner> {
    const learner = await Learner.open();
    await learner.do(file, apply, 'kubectl expose deploy web --port 8080', 25, visitors, 6);
    return learner;
  }

  async do(...actions: readonly Action[]): Promise<void> {
    for (const action of actions) {
      if (typeof action === 'string')
        await this.director.act({ type: 'line', terminal: 'console', text: action });
      else if (typeof action === 'object') await this.director.act(action);
      await this.director.play();
      await this.pass(20 * (typeof action === 'number' ? action : 1));
    }
  }

  async goBackBefore(text: string): Promise<void> {
    const { own } = await this.director.whatIfInputs();
    await this.director.startWhatIf(own.findLast(({ what }) => what.includes(text))!.at);
  }

  async replay(...leftOut: readonly string[]): Promise<BranchComparison> {
    await this.snapshot();
    const { whatIf, branch } = this.playback;
    const { later } = await this.director.whatIfInputs();
    const indexes = later.filter(({ what }) => leftOut.includes(what)).map(({ index }) => index);
    const outcome = await this.director.completeWhatIf(indexes);
    const comparison = await this.director.compareBranches(whatIf!.original, branch);
    expect(this.crashes.map(({ message }) => message)).toEqual([]);
    expect(outcome).toEqual({ is: 'done', isSettled: true });
    return comparison!;
  }

  async pod(): Promise<{ name: string; node?: string | undefined }> {
    return (await this.snapshot()).pods.find(({ name }) => name.startsWith('web-'))!;
  }
}

const failedOn = ({ branches }: BranchComparison): number[] =>
  branches.map(({ total }) => total.failed);
const notesOf = ({ inputs }: BranchComparison, text: string) =>
  inputs.findLast(({ what, times }) => what.includes(text) && times[0] !== undefined)?.notes;

describe('What if?', { timeout: 120_000 }, () => {
  it('shows that more replicas survive a deleted Pod, also after a reload', async () => {
    const learner = await Learner.withShop(manifest(1, '1.0', probe));
    await learner.do(`kubectl delete pod ${(await learner.pod()).name}`, 15);
    const { inputs, until } = await learner.director.export();
    await learner.goBackBefore('delete pod');
    await learner.do('kubectl scale deploy web --replicas 3');
    const comparison = await learner.replay();
    const [before, after] = comparison.branches;
    expect(before.total.failed).toBeGreaterThan(5);
    expect(after.total.failed).toBe(0);
    expect(after.total.served).toBe(before.total.served + before.total.failed);
    expect(comparison.fields).toEqual([
      { object: 'Deployment default/web', path: 'spec.replicas', before: '1', after: '3' },
    ]);
    const hasFailures = ({ lanes }: Run): boolean =>
      lanes.some(({ signs }) => signs.some(({ shape }) => shape === 'failure'));
    expect(comparison.lanes.map(hasFailures)).toEqual([true, false]);
    // Both are aligned at the deletion.
    for (const { lanes, zero } of comparison.lanes)
      expect((lanes[0]?.signs.at(-1)?.at ?? 0) - zero).toBeLessThan(500);

    const session = await learner.director.export();
    expect(session).toMatchObject({ version: 1, branches: [{ inputs, until }] });
    const reloaded = await Learner.open({ session: JSON.parse(JSON.stringify(session)) });
    expect(await reloaded.director.compareBranches('b1', 'b2')).toEqual({
      ...comparison,
      branches: [
        { ...before, id: 'b2' },
        { ...after, id: 'b1' },
      ],
    });
  });

  it('compares the node-hours in a cloud', async () => {
    const learner = await Learner.open({ world: 'cloud', seed: 1 });
    await learner.do('kubectl create deploy web --image=nginx', 60);
    await learner.goBackBefore('create deploy');
    await learner.do('nodepool resize 4', 50);
    const [three, four] = (await learner.replay()).branches.map(
      ({ nodeHours = 0, from, until }) => (nodeHours * 3_600_000) / (until - from),
    );
    expect(three).toBeCloseTo(3);
    expect(four).toBeGreaterThan(3.5);
    expect(four).toBeLessThan(4.01);
  });

  it('continues after a reload between the change and the replay', async () => {
    const learner = await Learner.withShop(manifest(1, '1.0', probe));
    await learner.do(`kubectl delete pod ${(await learner.pod()).name}`, 15);
    await learner.goBackBefore('delete pod');
    await learner.do('kubectl scale deploy web --replicas 3');
    const reloaded = await Learner.open({
      session: JSON.parse(JSON.stringify(await learner.director.export())),
    });
    expect(reloaded.playback.whatIf).toEqual({ original: 'b2', isRequested: true });
    const [before, after] = (await reloaded.replay()).branches;
    expect(before.total.failed).toBeGreaterThan(5);
    expect(after.total.failed).toBe(0);
    const { inputs, branches } = await reloaded.director.export();
    expect(JSON.stringify(inputs.at(-1))).toContain('delete pod');
    expect(branches?.[0]).not.toHaveProperty('whatIf');
  });

  it('shows that a readiness probe protects a rollout, and maps the names of Pods', async () => {
    const learner = await Learner.withShop();
    const logs = `kubectl logs ${(await learner.pod()).name}`;
    await learner.do(logs, 'kubectl set image deploy/web shop=kubarium/shop:1.1', 25);
    await learner.goBackBefore('logs');
    await learner.do(manifest(1, '1.0', probe), apply);
    const comparison = await learner.replay();
    expect(failedOn(comparison)[0]).toBeGreaterThan(4);
    expect(failedOn(comparison)[1]).toBeLessThanOrEqual(1);
    expect(notesOf(comparison, 'logs')).toEqual([{ is: 'adapted', original: logs }]);
    expect(comparison.fields).toMatchObject([
      { path: 'spec.template.spec.containers[0].readinessProbe', before: undefined },
    ]);
  });

  it.each([
    ['waits for a rollout that the change makes slower', '1.1', true],
    ['is not final while a rollout is unfinished', 'missing', false],
  ])('%s', async (_, tag, isFinal) => {
    const learner = await Learner.withShop(manifest(1, '1.0', probe));
    await learner.do(`kubectl set image deploy/web shop=kubarium/shop:${tag}`, 8);
    await learner.goBackBefore('set image');
    await learner.do('kubectl scale deploy web --replicas 3');
    const [a, b] = (await learner.replay()).branches;
    expect(b.isFinal).toBe(isFinal);
    expect(b.extendedMs).toBeGreaterThan(5_000);
    expect(b.until - b.from).toBe(a.until - a.from);
  });

  it('reports a drain that a budget blocks, and still runs the next command', async () => {
    const learner = await Learner.withShop();
    const { node } = await learner.pod();
    await learner.do(
      `kubectl drain ${node} --ignore-daemonsets`,
      25,
      `kubectl uncordon ${node}`,
      4,
    );
    await learner.goBackBefore('drain');
    await learner.do('kubectl create pdb web --selector app=web --min-available 1');
    const comparison = await learner.replay();
    expect(failedOn(comparison)[0]).toBeGreaterThan(5);
    expect(failedOn(comparison)[1]).toBe(0);
    expect(notesOf(comparison, 'drain')).toMatchObject([
      { is: 'unfinished', output: expect.stringContaining('disruption budget') },
    ]);
    expect(notesOf(comparison, 'uncordon')).toEqual([{ is: 'delayed', ms: 61_000 }]);
    expect(comparison.fields).toMatchObject([{ object: 'PodDisruptionBudget default/web' }]);
  });

  it('reports a file and a command that overwrite the change', async () => {
    const learner = await Learner.open();
    await learner.do(manifest(1), apply, 10, manifest(1, '1.1'), apply, 4);
    await learner.goBackBefore('> shop.yaml');
    await learner.do(manifest(3), apply);
    const comparison = await learner.replay();
    expect(notesOf(comparison, '> shop')).toEqual([{ is: 'overwrote-file', path: 'shop.yaml' }]);
    expect(notesOf(comparison, apply)).toMatchObject([
      { is: 'overwrote-field', field: { path: 'spec.replicas', before: '3', after: '1' } },
    ]);
  });

  it('repeats only the changed fields of kubectl edit, beside a watch and ssh', async () => {
    const learner = await Learner.open();
    const terminal = terminalName(2);
    await learner.do(manifest(1), apply, 10);
    await learner.do(
      { type: 'line', terminal, text: 'kubectl get pods -w' },
      'kubectl edit deploy web',
    );
    const { machine, path, text } = (await learner.snapshot()).openFiles![0]!;
    await learner.do({ type: 'edited', machine, path, text: text.replaceAll(':1.0', ':1.1') });
    await learner.do('ssh worker-1', 'hostname', 'exit', { type: 'interrupt', terminal }, 4);
    await learner.goBackBefore('-w');
    await learner.do('kubectl scale deploy web --replicas 2', 'ssh worker-2');
    const { inputs, fields } = await learner.replay();
    expect(inputs.flatMap(({ notes }) => notes)).toEqual([]);
    expect(inputs.filter(({ times }) => times[1] === undefined)).toEqual([]);
    expect(fields).toMatchObject([{ path: 'spec.replicas', after: '2' }]);
  });

  it('is offered after typing in the past, and says why inputs no longer apply', async () => {
    const learner = await Learner.open();
    await learner.do(manifest(1), apply, 20);
    const { name } = await learner.pod();
    const past = learner.now;
    await learner.do(1, `kubectl exec -it ${name} -- sh`, 'rm -f shop.yaml', 'exit');
    await learner.do(fault({ do: 'kill-pause', namespace: 'default', pod: name }));
    await learner.do('kubectl scale deploy web --replicas 2', 'touch unwanted', 4);
    await learner.director.seek(past);
    await learner.do('kubectl delete deploy web');
    const comparison = await learner.replay('touch unwanted');
    expect(notesOf(comparison, 'exec')).toEqual([{ is: 'target-gone', target: name }]);
    expect(notesOf(comparison, 'kill pause')).toEqual([{ is: 'target-gone', target: name }]);
    expect(notesOf(comparison, 'rm')).toMatchObject([{ is: 'program-gone' }]);
    expect(notesOf(comparison, 'scale')).toMatchObject([
      { is: 'failed', output: expect.stringMatching(/^error/i) },
    ]);
    expect(await learner.director.files()).toContain('shop.yaml');
    expect(await learner.director.files()).not.toContain('unwanted');
  });

  it('aims faults at the corresponding container and process', async () => {
    const learner = await Learner.open();
    await learner.do(manifest(1), apply, 15);
    const { name: pod } = await learner.pod();
    const components = (await learner.snapshot()).machines.flatMap((each) => each.components);
    const { pid } = components.find(({ name }) => name.includes('scheduler'))!;
    const kill = fault({ do: 'kill-process', machine: 'control-plane', pid: pid! });
    await learner.do(
      fault({ do: 'kill-container', namespace: 'default', pod, container: 'shop' }),
      kill,
      4,
    );
    await learner.goBackBefore('kill container');
    await learner.do(`kubectl delete pod ${pod}`, kill);
    const comparison = await learner.replay();
    expect(notesOf(comparison, 'kill container')).toMatchObject([{ is: 'adapted' }]);
    expect(notesOf(comparison, 'kill process')).toMatchObject([{ is: 'adapted' }]);
  });

  it('leaves the session as it was when it is cancelled', async () => {
    const learner = await Learner.open();
    const { director } = learner;
    await learner.do('touch a', 20);
    const session = await director.export();
    await learner.goBackBefore('touch');
    learner.costMs = 30;
    const outcome = director.completeWhatIf([]);
    while ((await director.replayProgress()) === undefined);
    learner.costMs = 0;
    await director.seek(Infinity);
    expect(await outcome).toEqual({ is: 'cancelled' });
    await director.abandonWhatIf();
    expect(await director.export()).toEqual(session);
  });

  it("stays within a lesson's step, whose fault happens once", async () => {
    const lesson: Lesson = {
      id: 'outage',
      minutes: 1,
      world: { name: 'three-nodes', seed: 1 },
      setup: { apply: [], run: [{ command: 'touch hidden' }] },
      names: {},
      steps: [
        {
          id: 'survive',
          goals: [{ id: 'two', cel: 'size(pods) == 2' }],
          hints: [],
          faults: [{ afterMs: 15_000, fault: 'power-off worker-1' }],
        },
      ],
    };
    const learner = await Learner.open({ lesson });
    await learner.do(20, 'kubectl run later --image nginx', 4);
    const { own } = await learner.director.whatIfInputs();
    expect(own.map(({ what }) => what)).toEqual(['', 'kubectl run later --image nginx']);
    await learner.director.startWhatIf(0);
    await learner.do('kubectl run change --image nginx');
    const { inputs } = await learner.replay();
    expect(inputs.find(({ isScripted }) => isScripted)?.times).not.toContain(undefined);
    const { session, reached } = await learner.director.exportCounted();
    expect(session.lesson?.moves.map(({ move }) => move.do)).toEqual(['begin', 'fault']);
    expect(session.inputs.filter(({ input }) => input.type === 'fault')).toHaveLength(1);
    expect(reached).toEqual(['survive']);
  });
});
