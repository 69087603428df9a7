import { describe, expect, test } from 'vitest';
import { ClusterState } from '../../trace/cluster-state.ts';
import { Player } from '../../session/player.ts';
import type { Goal, Lesson } from '../lesson.ts';
import { Progress } from './progress.ts';

const lesson: Lesson = {
  id: 'adrift',
  minutes: 5,
  world: { name: 'three-nodes', seed: 1 },
  setup: { apply: [], until: 'deploy["web"].status.readyReplicas == 3' },
  names: {
    web: 'pods.filter(p, p.metadata.labels["app"] == "web")',
    home: 'no[web.spec.nodeName]',
  },
  steps: [
    {
      id: 'set-adrift',
      predict: {
        id: 'how-many',
        done: 'web.metadata.labels["app"] == "adrift"',
        afterMs: 10_000,
        options: { three: 'size(pods) == 3', four: 'size(pods) == 4' },
        displayOrder: ['three', 'four'],
      },
      goals: [
        { id: 'nobody-s', cel: 'size(web.metadata.ownerReferences) == 0' },
        { id: 'ready', assert: { kind: 'Deployment', status: { readyReplicas: 3 } } },
        { id: 'all-stay', always: 'start.pods.all(s, s.metadata.name in po)' },
        { id: 'no-service', error: { kind: 'Service', metadata: { name: 'web' } } },
        { id: 'four', cel: 'pods.filter(p, p.status.phase == "Running").size() == 4' },
      ],
      hints: [
        { id: 'look' },
        { id: 'deleted', when: '!start.pods.all(s, s.metadata.name in po)' },
        { id: 'asked-help', when: 'typed.exists(line, line.contains("--help"))' },
      ],
    },
    {
      id: 'next',
      subject: { show: 'application', reveal: ['coredns'] },
      goals: [{ id: 'off', cel: '!machines[home.metadata.name].isOn' }],
      hints: [],
    },
  ],
};

function begin(of = lesson) {
  const cluster = new ClusterState();
  const progress = new Progress(of, cluster);
  const player = new Player({
    ...{ world: 'three-nodes', seed: 1, epoch: 0 },
    sink(entry) {
      progress.advanceTo(entry.at);
      cluster.apply(entry);
      progress.handleEntry(entry);
    },
  });
  const type = (line: string) => player.command('console', line);
  const move = (step: string) => progress.move(player.world.now, { do: 'begin', step });
  const met = () => progress.view.goals.filter(({ isMet }) => isMet).map(({ id }) => id);
  return { player, progress, type, move, met };
}

describe("a learner's progress", () => {
  test("is derived from the cluster's history", () => {
    const { player, progress, type, move, met } = begin();
    expect(progress.isReady).toBe(false);
    expect(progress.view).toMatchObject({
      goals: [],
      names: {},
      steps: [{ id: 'set-adrift' }, {}],
    });
    type('kubectl create deployment web --image nginx --replicas 3');
    player.advance(20_000);
    expect(progress.isReady).toBe(true);
    move('set-adrift');
    expect(met()).toEqual(['ready', 'all-stay', 'no-service']);
    const { web } = progress.view.names;
    progress.move(player.world.now, { do: 'answer', prediction: 'how-many', option: 'three' });
    type(`kubectl label pod ${web} app=adrift --overwrite`);
    const closed = progress.view.prediction;
    expect(closed).toMatchObject({ isOpen: false, answer: 'three' });
    expect(closed).not.toHaveProperty('outcome');
    // Too late: the action has been done.
    progress.move(player.world.now, { do: 'answer', prediction: 'how-many', option: 'four' });
    player.advance(15_000);
    expect(progress.view.prediction).toMatchObject({ answer: 'three', outcome: 'four' });
    expect(progress.view.steps[0]?.solvedAt).toBeGreaterThan(0);
    // The name stays bound to its Pod, although the Pod no longer matches the expression.
    expect(progress.view.names['web']).toBe(web);
    expect(progress.view.subject?.show).toBe('nodes');
    move('next');
    expect(progress.view.subject?.show).toBe('application');
    expect(progress.view.subject?.reveal).toEqual(['coredns']);
    expect(met()).toEqual([]);
    player.fault(`power-off ${progress.view.names['home']}`);
    expect(met()).toEqual(['off']);
  });

  test('detects a violated goal, and shows a hint once its condition has lasted', () => {
    const { player, progress, type, move, met } = begin();
    type('kubectl create deployment web --image nginx --replicas 3');
    player.advance(20_000);
    move('set-adrift');
    const begun = player.world.now;
    expect(progress.view.hints).toEqual(['look']);
    type('kubectl label --help');
    player.advance(1500);
    expect(progress.view.advice).toEqual([]);
    player.advance(1500);
    expect(progress.view.advice).toEqual(['asked-help']);
    type(`kubectl delete pod ${progress.view.names['web']} --now`);
    player.advance(10_000);
    expect(progress.view.advice).toEqual(['deleted']);
    const broken = progress.view.goals.find(({ id }) => id === 'all-stay');
    expect(broken).toMatchObject({ isMet: false });
    expect(broken?.brokenAt).toBeGreaterThan(begun);
    expect(met()).toEqual(['ready', 'no-service']);
  });

  test('hides a hint as soon as the learner ends its condition', () => {
    const hints = [{ id: 'exists', when: '"web" in po' }];
    const goals: Goal[] = [{ id: 'never', cel: 'false' }];
    const { player, progress, type, move } = begin({
      ...lesson,
      setup: { apply: [] },
      names: {},
      steps: [{ id: 'one', goals, hints }],
    });
    move('one');
    type('kubectl run web --image nginx');
    player.advance(5_000);
    expect(progress.view.advice).toEqual(['exists']);
    type('kubectl delete pod web --now');
    expect(progress.view.advice).toEqual([]);
  });

  test('knows when the last setup that runs commands has ended', () => {
    const step = { goals: [], hints: [] };
    const steps = [
      { ...step, id: 'first' },
      { ...step, id: 'files', setup: { apply: [], files: [] } },
      { ...step, id: 'commands', setup: { apply: [], run: [{ command: 'kubectl get pods' }] } },
      { ...step, id: 'plain' },
    ];
    const progress = new Progress({ ...lesson, steps }, new ClusterState());
    const after = (at: number, what: 'begin' | 'setup', id: string): number => {
      progress.move(at, { do: what, step: id });
      return progress.setupEndedAt;
    };
    expect(progress.setupEndedAt).toBe(Infinity);
    expect(after(10, 'begin', 'first')).toBe(10);
    expect(after(20, 'begin', 'files')).toBe(10);
    expect(after(30, 'setup', 'commands')).toBe(Infinity);
    expect(after(40, 'begin', 'commands')).toBe(40);
    expect(after(50, 'begin', 'plain')).toBe(40);
  });
});
