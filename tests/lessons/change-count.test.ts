/** Tests, on a simulated cluster, how the changes of a step are counted. */
import { expect, it } from 'vitest';
import { Learner } from '../../src/lesson/check/learner.ts';
import { mainTerminal } from '../../src/world/index.ts';

it.each([
  ['kubectl get pods', 1],
  ['ipmitool -H worker-1 power off', 2],
  ['ssh worker-1 touch /root/notes', 2],
])('`%s` and one write count as %i', (line, actions) => {
  const learner = new Learner({
    id: 'count',
    minutes: 1,
    world: { name: 'three-nodes', seed: 1 },
    setup: { apply: [] },
    names: {},
    steps: [{ id: 'step', goals: [{ id: 'created', cel: '"shop" in ns' }], hints: [] }],
  });
  expect(learner.setUp()).toBe(true);
  learner.begin('step');
  for (const text of [line, 'kubectl create namespace shop']) {
    learner.enter({ type: 'line', terminal: mainTerminal, text }, 0);
    learner.wait(3_000);
  }
  const { effort } = learner.view.steps[0];
  expect(effort?.actions).toBe(actions);
});
