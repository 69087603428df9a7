/** Assignments that are made from a teacher's session. */
import { beforeAll, describe, expect, it } from 'vitest';
import { listActions } from '../../src/lesson/assignment/actions.ts';
import { type Assignment, writeLesson } from '../../src/lesson/assignment/assignment.ts';
import { checkAssignment } from '../../src/lesson/assignment/check.ts';
import { proposeGoals } from '../../src/lesson/assignment/goals.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { createPack, readPack } from '../../src/lesson/pack.ts';
import { plainText, sentencesIn } from '../../src/lesson/plain-text.ts';
import type { LessonSource } from '../../src/lesson/read/index.ts';
import { Player } from '../../src/session/player.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import { ClusterState } from '../../src/trace/cluster-state.ts';

const world = { world: 'nodes-1', seed: 7 };

function sourceOf(assignment: Assignment): LessonSource {
  const { id, read } = writeLesson(assignment);
  const contents = readPack(JSON.stringify(createPack(read, [id])));
  if ('problem' in contents) throw new Error(contents.problem);
  return contents.lessons[0] as LessonSource;
}

function teach(): SessionFile {
  const cluster = new ClusterState();
  const player = new Player({ ...world, epoch: 0, sink: (entry) => void cluster.apply(entry) });
  const run = (command: string): string => player.command('console', command);
  const type = (...lines: string[]): void => {
    for (const line of lines) player.answer('console', line);
  };
  run('kubectl create deployment web --image=nginx:1.27');
  player.advance(15_000);
  run('kubectl get pods');
  run('kubectl creat oops');
  const pod = [...cluster.of('Pod').values()].find(
    ({ metadata }) => metadata.labels?.['app'] === 'web',
  );
  run(`kubectl label pod ${pod?.metadata.name} seen=yes`);
  player.write('notes/old.txt', 'no final newline\u00a0{x}');
  run('kubectl create configmap old --from-file=notes/old.txt');
  type(
    'kubectl apply -f - <<EOF',
    'apiVersion: v1',
    'kind: ConfigMap',
    'metadata: {name: page}',
    'data: {colour: red}',
    'EOF',
  );
  type('ssh worker-1', 'touch /root/was-here', 'exit');
  player.fault('cut-cable worker-1');
  player.advance(3_000);

  player.fault('mend-cable worker-1');
  run('kubectl scale deployment web --replicas=2');
  run("echo old | awk '{print}' | xargs kubectl delete configmap");
  type(
    'kubectl apply -f - <<EOF',
    'apiVersion: v1',
    'kind: ConfigMap',
    'metadata: {name: page}',
    'data: {colour: blue}',
    'EOF',
  );
  run('kubectl expose deployment web --port=8080 --target-port=80 --type=NodePort');
  const {
    inputs,
    world: { now: until },
  } = player;
  return { format: 'kubarium-session', version: 1, ...world, epoch: 0, inputs, until };
}

const texts = { language: 'en', title: 'Scale', isGraded: false, questions: [] } as const;

describe("a teacher's session", { timeout: 240_000 }, () => {
  let assignment: Assignment;
  beforeAll(() => {
    const session = teach();
    const actions = listActions(session);
    const split = actions.findIndex(({ label }) => label.startsWith('mend'));
    const goals = proposeGoals(session, actions[split]?.at ?? 0)
      .filter(({ isOptional }) => !isOptional)
      .map(({ goal, sentence }) => ({ goal, sentence: sentence.en, points: 1 }));
    assignment = {
      ...world,
      ...texts,
      start: actions.slice(0, split),
      steps: [{ solution: actions.slice(split), task: 'Do it.', hints: [], goals }],
    };
  }, 240_000);

  it('leaves out commands that only read or failed', () => {
    const leftOut = assignment.start.filter(({ repeat }) => typeof repeat === 'string');
    expect(leftOut.map(({ label, repeat }) => [label, repeat])).toEqual([
      ['kubectl get pods', 'reads'],
      ['kubectl creat oops', 'failed'],
    ]);
  });

  it('gives goals for what the solution changed', () => {
    expect(assignment.steps[0].goals.map(({ sentence }) => sentence).toSorted()).toEqual(
      [
        'The ConfigMap `old` no longer exists',
        'The ConfigMap `page` has the key `colour` with the value `blue`',
        'The Deployment `web` has 2 ready Pods',
        'The Service `web` forwards to port 80 of a ready Pod',
        'The Service `web` has the port `8080`',
        'The Service `web` is of type `NodePort`',
        'The machine `worker-1` is connected',
      ].toSorted(),
    );
  });

  it('passes the check', () => {
    const { problems, goals, lesson } = checkAssignment(assignment);
    expect(problems).toEqual([]);
    expect(
      Object.values(goals[0]).filter((goal) => goal.isMetAtStart || !goal.isMetBySolution),
    ).toEqual([]);
    expect(lesson?.pack).toMatch(/"assignment-[0-9a-f]{12}"/);
  });

  it("starts as the teacher's cluster did, and accepts another solution", () => {
    const learner = new Learner(sourceOf(assignment).lesson);
    const run = (command: string): string => {
      learner.click(command);
      return learner.printed;
    };
    learner.setUp();
    learner.begin('task');
    expect(run('kubectl get pods -l seen=yes -o name')).toMatch(/^pod\/web-/);
    expect(run('cat notes/old.txt')).toBe('no final newline\u00a0{x}');
    learner.enter({ type: 'fault', fault: { do: 'mend-cable', machine: 'worker-1' } }, 1_000);
    expect(run('ssh worker-1 ls /root')).toContain('was-here');
    run('kubectl create service nodeport web --tcp=8080:80; kubectl delete cm old page');
    run(`kubectl patch deploy web -p '{"spec":{"replicas":2}}'`);
    expect(learner.until(() => learner.isSolved, 60_000)).toBe(false);
    run('kubectl create configmap page --from-literal=colour=blue');
    expect(learner.until(() => learner.isSolved, 60_000)).toBe(true);
  });

  it('names a command that fails in the setup', () => {
    const { problems, lesson } = checkAssignment({
      ...assignment,
      start: assignment.start.slice(5, 6),
    });
    expect(lesson).toBeUndefined();
    expect(problems).toMatchObject([
      { type: 'command-failed', action: /create configmap old/, output: /no such file/ },
    ]);
  });
});

describe("a teacher's text", () => {
  const wordsOf = (text: string) => {
    const goals = [{ goal: { id: 'a', cel: 'true' }, sentence: text, points: 1 }];
    const parts = {
      title: text,
      start: [],
      steps: [{ task: text, hints: [text], goals, solution: [] }],
    };
    return sourceOf({ ...world, ...texts, ...parts }).words.en;
  };

  it.each([
    '<b>bold</b> <script>',
    '# one ## step two #',
    '{x} and ${HOME}',
    'one ` backtick',
    `"double" 'single': [a](http://b) ![c](d) **e *f*`,
    '把副本数改为 3。“引号”',
    '&#60; &amp;',
    '~~~',
  ])('%s stays text', (text) => {
    const { title, steps } = wordsOf(text);
    const { task = [], hints = {}, goals = {} } = steps['task'] ?? {};
    const blocks = [task, hints['hint-1'] ?? []].flatMap(sentencesIn);
    expect([title, ...[...blocks, goals['a'] ?? []].map(plainText)]).toEqual(Array(4).fill(text));
  });

  it('keeps lines, code, lists and listings, and has no buttons', () => {
    const text = 'One\r\nUse `{x} <y>`\r- a\n- b\n\nspec:\n  a: {b}\n\n```sh\n# ls\n';
    expect(wordsOf(text).steps['task']?.task).toEqual([
      { text: ['One'] },
      { text: ['Use ', { code: '{x} <y>' }] },
      { list: [['a'], ['b']] },
      { listing: 'spec:\n  a: {b}', language: 'text' },
      { listing: '# ls\n', language: 'text' },
    ]);
  });
});
