import { describe, expect, it } from 'vitest';
import type { Input, Lesson, LessonView, SessionFile } from '../protocol.ts';
import { DirectorHarness } from '../testing.ts';
import { hasStartedLesson } from './lesson-setup.ts';

const text = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: nginx, image: nginx}]}
`;
const lesson: Lesson = {
  id: 'count',
  minutes: 1,
  world: { name: 'three-nodes', seed: 3 },
  setup: {
    apply: [{ path: 'start/web.yaml', text }],
    until: 'deploy["web"].status.readyReplicas == 2',
  },
  names: { web: 'pods' },
  steps: [
    {
      id: 'scale',
      subject: {
        show: 'picture',
        form: 'objects',
        of: ['deploy/web'],
        fields: ['spec.replicas', 'pods'],
      },
      predict: {
        id: 'how-many',
        done: 'deploy["web"].spec.replicas != 2',
        afterMs: 5_000,
        options: { two: 'size(pods) == 2', three: 'size(pods) == 3' },
        displayOrder: ['two', 'three'],
      },
      goals: [{ id: 'three', assert: { kind: 'Deployment', status: { readyReplicas: 3 } } }],
      hints: [],
    },
    {
      id: 'none',
      goals: [{ id: 'none', cel: 'size(pods) == 0' }],
      hints: [],
      faults: [{ afterMs: 2_000, fault: 'power-off worker-1' }],
    },
  ],
};
const line = (typed: string): Input => ({ type: 'line', terminal: 'console', text: typed });

async function opened(session?: SessionFile, shards = 0): Promise<DirectorHarness> {
  const harness = new DirectorHarness(shards);
  await harness.director.open(session === undefined ? { lesson } : { lesson, session });
  await harness.director.setPace(10);
  await harness.pass(32);
  return harness;
}
const viewOf = ({ updates }: DirectorHarness): LessonView =>
  updates.findLast((update) => update.lesson !== undefined)?.lesson as LessonView;

describe('a lesson in the director', () => {
  it('restarts a lesson whose saved steps no longer exist', () => {
    const begun = (step: string) => [{ at: 1, move: { do: 'begin', step } as const }];
    expect(hasStartedLesson(begun('none'), lesson)).toBe(true);
    expect(hasStartedLesson(begun('of-last-year'), lesson)).toBe(false);
  });

  it('draws the same picture in several threads and in a replay', async () => {
    const harness = new DirectorHarness(2);
    const { director } = harness;
    await director.open({ lesson });
    await harness.pass(3_000);
    await director.pause();
    await harness.pass(32);
    const [start, before] = [harness.now, await director.picture({})];
    await director.act(line('kubectl scale deploy web --replicas=3; kubectl create cm stray'));
    await director.setPace(10);
    await director.play();
    await harness.playTo(start + 10_000);
    await director.pause();
    await harness.pass(32);
    const [end, after] = [harness.now, await director.picture({})];
    expect((await director.stats())['shards']).toBe(3);
    expect(after?.picture.moments).not.toEqual([]);
    for (const [at, picture] of [
      [start, before],
      [end, after],
    ] as const) {
      await director.seek(at);
      await harness.pass(32);
      expect(await director.picture({})).toEqual(picture);
    }
  });

  it('waits for a setup whose condition was also true during the boot', async () => {
    const harness = new DirectorHarness(0);
    const run = [{ command: 'kubectl delete node worker-2' }];
    const setup = { apply: [], run, until: '!("worker-2" in no)' };
    const goals = [{ id: 'gone', cel: 'size(nodes) == 2' }];
    await harness.director.open({
      lesson: { ...lesson, setup, steps: [{ id: 'first', goals, hints: [] }] },
    });
    await harness.director.pause();
    await harness.pass(32);
    expect(viewOf(harness)).toMatchObject({ step: 'first', goals: [{ isMet: true }] });
  });

  it('runs the setup, advances by steps, and is restored from a saved session', async () => {
    const harness = await opened();
    const { director } = harness;
    const begun = viewOf(harness);
    expect(begun).toMatchObject({ id: 'count', step: 'scale', goals: [{ isMet: false }] });
    expect(begun.names['web']).toMatch(/^web-/);
    expect(harness.playback).toMatchObject({ canUndo: false, isPlaying: true });
    expect(await director.files()).toContain('start/web.yaml');
    expect(await director.readFile('start/web.yaml')).toBe(text);

    await director.pause();
    await director.move({ do: 'answer', prediction: 'how-many', option: 'two' });
    await harness.pass(32);
    expect(viewOf(harness).prediction).toMatchObject({ isOpen: true, answer: 'two' });
    expect(harness.playback).toMatchObject({ canUndo: false, isPlaying: false });

    await director.act(line('kubectl scale deployment web --replicas 3'));
    await harness.playTo(harness.now + 20_000);
    const solved = viewOf(harness);
    expect(solved.prediction).toMatchObject({ answer: 'two', outcome: 'three' });
    expect(solved.steps[0]?.solvedAt).toBeGreaterThan(begun.steps[0]?.begunAt ?? Infinity);

    await director.move({ do: 'begin', step: 'none' });
    await harness.pass(32);
    const next = viewOf(harness);
    expect(next.step).toBe('none');
    await harness.playTo(harness.now + 5_000);
    const shown = viewOf(harness);

    const session = await director.export();
    // The lesson's fault is recorded like a learner's, exactly once.
    const fault = { type: 'fault', fault: { do: 'power-off', machine: 'worker-1' } };
    expect(session.inputs).toMatchObject([{}, {}, {}, { input: fault }]);
    const moves = [{}, {}, {}, { move: { do: 'fault', step: 'none', fault: 0 } }];
    expect(session.lesson).toMatchObject({ id: 'count', moves });
    const again = await opened(JSON.parse(JSON.stringify(session)) as SessionFile);
    expect(viewOf(again)).toEqual(shown);

    // Seeking back shows the lesson's earlier state.
    await again.director.seek(begun.steps[0]?.begunAt ?? 0);
    await again.pass(32);
    expect(viewOf(again)).toEqual(begun);
  });

  it('runs commands that are typed in a rewound setup at the start of the first step', async () => {
    const harness = await opened();
    const { director } = harness;
    const begun = viewOf(harness);
    await director.seek(harness.playback.openAt);
    await Promise.all([director.act(line('echo one')), director.act(line('echo two'))]);
    await harness.pass(200);
    expect(viewOf(harness)).toMatchObject({ step: 'scale', steps: begun.steps });
    expect((await director.export()).inputs.slice(-2)).toMatchObject([
      { input: line('echo one') },
      { input: line('echo two') },
    ]);
  });

  it("restarting a step undoes the learner's inputs but keeps the setup", async () => {
    const harness = await opened();
    const { director } = harness;
    const begun = viewOf(harness);
    await director.act(line('kubectl delete deployment web'));
    await harness.playTo(harness.now + 10_000);
    expect(viewOf(harness).names).toEqual({});
    await director.restartStep();
    await harness.pass(32);
    expect(viewOf(harness)).toEqual(begun);
    expect(harness.playback).toMatchObject({ isPlaying: true, canUndo: false });
    expect(harness.playback.branches).toHaveLength(2);

    await director.act(line('kubectl delete deployment web'));
    await harness.playTo(harness.now + 10_000);
    expect(harness.playback.canUndo).toBe(true);
    await director.undo();
    await harness.pass(32);
    expect(viewOf(harness)).toEqual(begun);
    expect(harness.playback.canUndo).toBe(false);
  });

  it('demonstrates a step on a separate branch without marking it solved', async () => {
    const harness = await opened();
    const { director } = harness;
    const begun = viewOf(harness);
    const { branch } = harness.playback;
    await director.move({ do: 'show' });
    await harness.pass(32);
    expect(viewOf(harness)).toEqual({ ...begun, isShown: true });
    await director.act(line('kubectl scale deployment web --replicas 3'));
    await harness.playTo(harness.now + 20_000);
    expect(viewOf(harness)).toMatchObject({ isShown: true, goals: [{ isMet: true }] });
    expect(harness.playback.branches).toHaveLength(2);
    // The saved session records that this branch is a demonstration.
    expect((await director.export()).lesson?.moves.at(-1)?.move).toEqual({ do: 'show' });

    await director.switchBranch(branch);
    await harness.pass(32);
    expect(viewOf(harness)).toEqual(begun);
    expect(harness.playback.branches).toHaveLength(1);
  });

  it('starts from an existing checkpoint with the same result as from scratch', async () => {
    const harness = new DirectorHarness();
    const { director } = harness;
    await director.open({ world: 'three-nodes', seed: 3 });
    await harness.pass(500);
    expect((await director.stats())['checkpoints']).toBe(0);
    harness.enableCheckpoints();
    await harness.pass(500);
    expect((await director.stats())['checkpoints']).toBeGreaterThan(0);
    await director.act(line('kubectl create deployment other --image nginx'));
    await harness.playTo(harness.now + 10_000);
    await director.open({ lesson });
    await harness.pass(32);
    expect(viewOf(harness)).toEqual(viewOf(await opened()));
    expect(await director.export()).toMatchObject({ inputs: [{}, {}], lesson: { moves: [{}] } });
  });

  it("runs a step's setup once before it begins, and keeps it out of undo", async () => {
    const setup = {
      apply: [],
      files: [{ path: 'start/web.yaml', text: 'starter' }],
      run: [{ command: 'kubectl run db --image=nginx' }],
      until: 'po["db"].status.phase == "Running"',
    };
    const goals = [{ id: 'saved', cel: 'machines["worker-2"].files["/tmp/answer"] == "db\\n"' }];
    const longer = { ...lesson, steps: [...lesson.steps, { id: 'own', setup, goals, hints: [] }] };
    const harness = new DirectorHarness(2);
    const { director } = harness;
    await director.open({ lesson: longer });
    await director.setPace(10);
    await director.move({ do: 'begin', step: 'own' });
    await director.move({ do: 'begin', step: 'own' });
    await harness.pass(32);
    expect(viewOf(harness)).toMatchObject({ step: 'own', names: { web: expect.any(String) } });
    expect(harness.playback.canUndo).toBe(false);
    expect(await director.readFile('start/web.yaml')).toBe('starter');
    expect(await director.readFile('start/web.yaml.bak')).toBe(text);

    // The file is on a machine that another thread runs.
    await harness.pass(3_000);
    expect((await director.stats())['shards']).toBe(3);
    const names = 'kubectl get pods -l run --field-selector status.phase=Running -o name';
    await director.act(line(`${names} | cut -d/ -f2 | ssh worker-2 tee /tmp/answer`));
    await harness.playTo(harness.now + 5_000);
    expect(viewOf(harness).goals).toEqual([{ id: 'saved', isMet: true }]);

    const session = JSON.parse(JSON.stringify(await director.export())) as SessionFile;
    const again = new DirectorHarness();
    await again.director.open({ lesson: longer, session });
    await again.pass(32);
    expect(viewOf(again)).toEqual(viewOf(harness));
    await again.director.restartStep();
    await again.pass(32);
    expect(viewOf(again).goals).toMatchObject([{ isMet: false }]);
    const { inputs } = await again.director.export();
    expect(inputs.filter(({ input }) => input.type === 'script')).toHaveLength(2);
  });

  it('meets a timed goal on time, even if the machines are idle', async () => {
    const goals = [{ id: 'held', cel: 'true', holdForMs: 2_000 }];
    const world = { name: 'bare', seed: 1 };
    const steps = [{ id: 'wait', goals, hints: [] }];
    const harness = new DirectorHarness();
    await harness.director.open({ lesson: { ...lesson, world, setup: { apply: [] }, steps } });
    await harness.director.setPace(10);
    await harness.pass(32);
    expect(viewOf(harness).goals).toMatchObject([{ isMet: false }]);
    await harness.playTo(harness.now + 2_500);
    expect(viewOf(harness).goals).toMatchObject([{ isMet: true }]);
  });

  it('evaluates goals for machines in other threads', async () => {
    const harness = await opened(undefined, 2);
    const { director } = harness;
    await harness.pass(3_000);
    expect((await director.stats())['shards']).toBe(3);
    await director.move({ do: 'answer', prediction: 'how-many', option: 'three' });
    await director.act(line('kubectl scale deployment web --replicas 3'));
    await harness.playTo(harness.now + 20_000);
    expect(viewOf(harness)).toMatchObject({
      goals: [{ isMet: true }],
      prediction: { answer: 'three', outcome: 'three' },
    });
  });
});
