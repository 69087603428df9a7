/** Tests each kind of goal: when it is met, and the reason given when it is not. */
import { describe, expect, test } from 'vitest';
import { ClusterState } from '../../trace/cluster-state.ts';
import { Player } from '../../session/player.ts';
import type { ClickedObject } from '../../session/session-file.ts';
import type { Goal, GoalView, Lesson, Quiz, Step } from '../lesson.ts';
import { Progress } from '../progress/progress.ts';
import { valuesOf } from './finding/finding-values.ts';
import { parseFault } from '../../world/inputs/parse-fault.ts';

const setup = { apply: [] };
const world = { name: 'nodes-1', seed: 1 };
const base = { id: 'all', minutes: 1, world, setup };
const names = { web: 'pods.filter(p, p.metadata.name != "caller")' };

/** One world shared by all tests. Each lesson follows it from its own first step. */
class SharedWorld {
  readonly player: Player;
  private readonly cluster = new ClusterState();
  private readonly all: Progress[] = [];

  constructor() {
    this.player = new Player({
      ...{ world: 'nodes-1', seed: 1, epoch: 0 },
      sink: (entry) => {
        for (const one of this.all) one.advanceTo(entry.at);
        this.cluster.apply(entry);
        for (const one of this.all) one.handleEntry(entry);
      },
    });
  }

  begin(step: Partial<Step>): Progress {
    const steps = [{ id: 'step', goals: [], hints: [], ...step }];
    const lesson: Lesson = { ...base, names, steps };
    const progress = new Progress(lesson, this.cluster);
    this.all.push(progress);
    progress.move(this.player.world.now, { do: 'begin', step: 'step', edition: 1 });
    return progress;
  }

  run(line: string, ms = 0): void {
    this.player.command('console', line);
    this.wait(ms);
  }

  wait(ms: number): void {
    this.player.advance(ms);
    for (const one of this.all) one.advanceTo(this.player.world.now);
  }
}

const goal = ({ view }: Progress, id = 'it'): GoalView => view.goals.find((one) => one.id === id)!;
const it = (rest: Omit<Goal, 'id'>, id = 'it'): Goal => ({ id, ...rest });

/** A goal that is never met, to keep a step unsolved. */
const open = it({ cel: 'false' }, 'open');

describe('goals', () => {
  const watched = new SharedWorld();
  const begin = (...goals: Goal[]) => watched.begin({ goals });

  test('time-based goals follow a Deployment as it is scaled', () => {
    const web = { kind: 'Deployment', metadata: { name: 'web' } };
    const ready = 'deploy["web"].status.readyReplicas';
    watched.run('kubectl create deployment web --image=nginx --replicas=2', 15_000);
    const all = {
      never: begin(it({ never: `${ready} < 2` }), open),
      eventually: begin(it({ eventually: `${ready} < 2` })),
      until: begin(it({ always: `${ready} == 2`, until: 'deploy["web"].spec.replicas == 1' })),
      held: begin(it({ cel: `${ready} == 1`, holdForMs: 5_000 })),
      needed: begin(
        it({ cel: 'deploy["web"].spec.replicas == 1' }, 'first'),
        it({ always: `${ready} == 1`, needs: ['first'] }),
      ),
      assert: begin(it({ assert: { ...web, status: { readyReplicas: 1 } } })),
      cel: begin(it({ cel: `"web" in deploy && web != null && ${ready} <= 1` })),
      none: begin(it({ error: { kind: 'Deployment' } })),
      free: begin(it({ cel: '!pods.exists(p, size(p.metadata.ownerReferences) > 0)' })),
      owned: begin(it({ error: { kind: 'Pod', metadata: { ownerReferences: [] } } })),
    };
    const met = () => Object.keys(all).filter((name) => goal(all[name as keyof typeof all]).isMet);
    expect(met()).toEqual(['never', 'owned']);
    expect(goal(all.needed).why).toMatchObject({ is: 'waiting', goal: 'first' });
    expect(all.until.findingOf('it')).toMatchObject({ actual: '2', want: '1' });
    const named = { kind: 'Deployment', name: 'web' };
    const field = { subject: { ...named, field: 'status.readyReplicas' }, actual: '2', want: '1' };
    expect(all.assert.findingOf('it')).toMatchObject({ ...field, relation: '==' });
    expect(all.none.findingOf('it')).toMatchObject({ is: 'present', subject: named });
    expect(all.free.findingOf('it')).toMatchObject({
      subject: {
        kind: 'Pod',
        name: expect.stringMatching(/^web-\w+-\w+$/),
        field: 'metadata.ownerReferences',
      },
    });
    expect(all.cel.findingOf('it')).toMatchObject({ ...field, relation: '<=' });

    const before = watched.player.world.now;
    watched.run('kubectl scale deployment web --replicas=1', 3_000);
    expect(met()).toEqual(['eventually', 'until', 'assert', 'cel', 'owned']);
    const broken = goal(all.never);
    expect(broken.brokenAt).toBeGreaterThan(before);
    expect(valuesOf(broken.why!, all.never.findingOf('it'))).toEqual({ actual: '1', want: '>= 2' });
    const { heldUntil = 0 } = goal(all.held);
    watched.wait(5_000);
    expect(goal(all.held).isMet).toBe(true);
    // The solve time is exact, however late the goal was evaluated.
    expect(all.held.view.steps[0]?.solvedAt).toBe(heldUntil);
    watched.run('kubectl scale deployment web --replicas=2', 5_000);
    // A solved step stays solved; the others follow the cluster.
    expect(met()).toEqual(['eventually', 'until', 'held', 'assert', 'cel', 'owned']);
  });

  test('history goals check which commands were used', () => {
    const rules = {
      used: begin(it({ history: { used: ['kubectl scale deployment'], notUsed: [] } })),
      not: begin(it({ history: { used: [], notUsed: ['kubectl delete pod --force'] } }), open),
      few: begin(it({ history: { used: [], notUsed: [], max: 1 } }), open),
      only: begin(it({ history: { used: [], notUsed: [], only: ['kubectl scale'] } }), open),
    };
    watched.player.world.watch(rules.only.watch);
    expect(goal(rules.used).why).toMatchObject({ is: 'unused', want: 'kubectl scale deployment' });
    // Read-only commands are free, and a failed command does not count as used.
    watched.run('kubectl get pods; kubectl scale deploy nowhere --replicas=3');
    watched.run('echo kubectl scale deployments');
    watched.run('kubectl scale deployment --help; kubectl delete pod missing');
    expect(goal(rules.used).isMet).toBe(false);
    watched.run('alias k=kubectl; k scale --replicas 1 deploy/web | cat');
    expect([goal(rules.used).isMet, goal(rules.few).isMet]).toEqual([true, true]);
    expect(goal(rules.only).isMet).toBe(true);
    watched.run('kubectl delete po --all --force --grace-period=0 --wait=false');
    expect(goal(rules.only).why).toMatchObject({ is: 'used', actual: 'kubectl delete pods' });
    expect(goal(rules.not).why).toMatchObject({ is: 'used', actual: 'kubectl delete pod --force' });
    expect(goal(rules.few).why).toMatchObject({ is: 'too-many', actual: '2', want: '<= 1' });
  });

  test('traffic goals count successful and failed requests', () => {
    watched.run('kubectl expose deployment web --port=80');
    watched.run('kubectl run caller --image=busybox -- sleep 9999', 15_000);
    const to = { kind: 'Service', name: 'web' } as const;
    const all = { to, success: { is: '>=', than: 0.5 }, least: 2 } as const;
    const some = begin(it({ traffic: all }), open);
    const none = begin(it({ traffic: { to, success: { is: '==', than: 0 }, least: 1 } }), open);
    const ask = 'kubectl exec caller -- wget -T 3 -qO- http://web';
    watched.run(ask);
    expect(goal(some).why).toMatchObject({
      requests: 1,
      failed: 0,
      actual: '100%',
      want: '>= 50%',
    });
    watched.run(`${ask}/nothing-here`);
    expect([goal(some).isMet, goal(none).isMet]).toEqual([true, false]);
    watched.run('kubectl scale deployment web --replicas=0', 5_000);
    watched.run(ask);
    expect(goal(some).why).toMatchObject({ requests: 3, failed: 2, actual: '33.3%' });
    // Without the Service, its name does not resolve.
    watched.run('kubectl delete service web');
    watched.run(ask);
    expect(goal(some).why).toMatchObject({ requests: 4, failed: 3 });
  });

  test('answer goals accept numbers, text and clicked objects', () => {
    watched.run('kubectl scale deployment web --replicas=2', 5_000);
    const now = () => watched.player.world.now;
    const one = begin(
      it({ answer: { type: 'number', cel: 'answer == size(pods)' } }, 'number'),
      it({ answer: { type: 'text', cel: 'answer.lowerAscii() == "nginx"' } }, 'text'),
      it({ answer: { type: 'object', cel: 'answer == web' } }, 'object'),
    );
    const tell = (id: string, answer: string | ClickedObject) => {
      one.move(now(), { do: 'tell', goal: id, answer });
      return goal(one, id);
    };
    expect(goal(one, 'number')).toMatchObject({ asks: 'number', why: { is: 'unanswered' } });
    expect(tell('number', '2')).toMatchObject({ answer: '2', why: { is: 'wrong', actual: '2' } });
    // A hand-edited session may contain anything.
    expect(tell('number', null as unknown as string).answer).toBe('2');
    expect(tell('number', '３').isMet).toBe(true);
    expect(tell('text', ' Nginx ').isMet).toBe(true);
    expect(tell('object', { kind: 'machine', name: 'worker-1' }).isMet).toBe(false);
    const { web = '' } = one.view.names;
    tell('object', { kind: 'Pod', name: web, namespace: 'default' });
    expect(one.view.steps[0]?.solvedAt).toBe(now());
  });
});

describe('a step', () => {
  const watched = new SharedWorld();
  const solved: Goal = { id: 'two', cel: 'deploy["web"].status.readyReplicas == 2' };

  test('reports its cues, its due faults and its cost', () => {
    const progress = watched.begin({
      goals: [solved],
      camera: [{ id: 'grows', when: 'size(pods) > 0', speed: 5, pauseOn: 'size(pods) > 1' }],
      subject: {
        show: 'nodes',
        focus: [
          {
            cue: 'grows',
            view: 'near',
            follow: 'deploy/web',
            highlight: ['{web}', 'machine/worker-1'],
          },
        ],
      },
      faults: [
        { when: 'size(pods) > 0', fault: 'kill-pause {web}' },
        { afterMs: 60_000, fault: 'power-off worker-1' },
      ],
    });
    watched.run('kubectl get pods');
    expect(progress.faults).toEqual([]);
    watched.run('kubectl create deployment web --image=nginx', 3_000);
    const { view } = progress;
    const web = { kind: 'Pod', name: view.names['web'], namespace: 'default' };
    expect(view.cue).toMatchObject({
      ...{ id: 'grows', view: 'near', speed: 5 },
      follow: { kind: 'Deployment', name: 'web' },
      highlight: [web, { kind: 'machine', name: 'worker-1' }],
    });
    expect(view.cue).not.toHaveProperty('pausedAt');
    const [fault] = progress.faults;
    expect(progress.faults).toEqual([
      {
        move: { do: 'fault', step: 'step', fault: 0 },
        input: { type: 'fault', fault: parseFault(`kill-pause ${web.name}`) },
      },
    ]);
    if (fault !== undefined) progress.move(watched.player.world.now, fault.move);
    expect(progress.faults).toEqual([]);
    watched.wait(4_000);
    watched.run('kubectl scale deployment web --replicas=2', 10_000);
    expect(progress.view.cue?.pausedAt).toBeGreaterThan(view.cue?.at ?? Infinity);
    const { effort } = progress.view.steps[0] ?? {};
    expect(effort).toMatchObject({ actions: 2, objects: 1 });
    expect(effort?.seconds).toBeGreaterThan(7);
    expect(effort?.unreadySeconds).toBeLessThan(effort?.seconds ?? 0);
    expect(effort?.unreadySeconds).toBeGreaterThan(1);
    expect(progress.faults).toEqual([]);
  });

  test('a cue highlights the Pods of the followed object, including new ones', () => {
    watched.run('kubectl expose deployment web --port=80');
    const focus = { cue: 'cue', view: 'all', depth: 'pods', highlight: [] } as const;
    const all = ['deploy/web', 'svc/web', 'machine/worker-1', 'svc/kubernetes'].map((follow) =>
      watched.begin({
        goals: [open],
        camera: [{ id: 'cue', when: 'true' }],
        subject: { show: 'nodes', focus: [{ ...focus, follow }] },
      }),
    );
    const marked = () => all.map(({ view }) => view.cue?.highlight.length);
    expect(marked()).toEqual([2, 2, 2, 0]);
    watched.run('kubectl run stray --image=nginx --labels=app=web', 1_000);
    expect(marked()).toEqual([2, 3, 3, 0]);
  });

  test('`now` takes the value of every second, even without events', () => {
    const progress = watched.begin({ goals: [it({ cel: 'now == 7' })] });
    const { begunAt = 0 } = progress.view.steps[0] ?? {};
    progress.advanceTo(begunAt + 60_000);
    expect(progress.view.steps[0]?.solvedAt).toBe(begunAt + 7_000);
  });

  test.each([
    [{ deny: ['kubectl delete pod'] }, 'ls\nkubectl -n x delete po/web', 'kubectl delete pod'],
    [{ deny: ['kubectl delete pod'] }, 'kubectl delete deploy web', undefined],
    [{ allow: ['kubectl scale'] }, 'kubectl get pods | grep web', undefined],
    [{ allow: ['kubectl scale'] }, 'kubectl scale deploy/web --replicas 2', undefined],
    [{ allow: ['kubectl scale'] }, 'cat x | kubectl apply -f -', 'kubectl apply'],
  ])('with %j, the line %j is refused for: %s', (permissions, line, refused) => {
    const progress = watched.begin({ goals: [it({ cel: 'now > 0' })], ...permissions });
    expect(progress.forbiddenCommandIn(line)).toBe(refused);
    watched.wait(1_000);
    expect(progress.forbiddenCommandIn(line)).toBeUndefined();
  });

  test.each<[Omit<Quiz, 'id' | 'displayOrder'>, readonly (readonly string[])[], number]>([
    [{ type: 'single', options: ['a', 'b'], answer: ['b'] }, [['a'], ['x'], ['b']], 2],
    [{ type: 'multi', options: ['a', 'b', 'c'], answer: ['a', 'c'] }, [['a'], ['c', 'a']], 2],
    [
      { type: 'order', options: ['a', 'b'], answer: ['a', 'b'] },
      [['a'], ['b', 'a'], ['a', 'b']],
      2,
    ],
    [
      { type: 'match', options: ['a', 'b'], answer: ['x', 'y'] },
      [
        ['y', 'x'],
        ['x', 'y'],
      ],
      2,
    ],
  ])('grades the quiz %j', (quiz, answers, tries) => {
    const displayOrder = quiz.type === 'match' ? ['a', 'b', 'y', 'x'] : quiz.options.toReversed();
    const progress = watched.begin({ goals: [solved], quiz: { id: 'q', displayOrder, ...quiz } });
    const isRight = answers.map((answer) => {
      progress.move(watched.player.world.now, { do: 'quiz', quiz: 'q', answer });
      return progress.view.quiz?.isRight;
    });
    expect([isRight.filter(Boolean).length, isRight.at(-1)]).toEqual([1, true]);
    expect(progress.view.quiz?.tries).toBe(tries);
    if (quiz.type !== 'match') expect(progress.view.quiz?.options).toEqual(displayOrder);
    if (quiz.type === 'match') expect(progress.view.quiz?.partners).toEqual(['y', 'x']);
  });
});
