import { expect, it } from 'vitest';
import { planSync, PodView } from './pod-actions.ts';

/** Returns the starts and stops for a Pod's runs, each of which is an exit code or a running state. */
function plan(
  restartPolicy: string,
  runs: Record<string, number | string>,
  isReady: boolean,
): string[] {
  const spec = {
    restartPolicy,
    initContainers: [{ name: 'init' }, { name: 'sidecar', restartPolicy: 'Always' }],
    containers: [{ name: 'app' }],
  };
  const containers = Object.entries(runs).map(([name, exitCode]) => ({
    id: name,
    config: { name },
    ...(typeof exitCode === 'number'
      ? { state: 'exited', end: { exitCode } }
      : { state: 'running' }),
  }));
  return planSync({
    pod: { metadata: {}, spec } as never,
    view: new PodView({ sandboxes: [{ isReady, config: { attempt: 0 } }], containers } as never),
    probes: {
      failedProbe: (id) => (runs[id] === 'unhealthy' ? 'liveness' : undefined),
      isStarted: ({ id }) => runs[id] !== 'starting',
    },
  }).flatMap((step) => {
    if (step.do === 'start') return `start ${step.spec.name}`;
    if (step.do === 'stop') return `stop ${step.run.id}`;
    return step.do === 'stop Pod' ? step.do : [];
  });
}

it.each<[string, Record<string, number | string>, string[]]>([
  ['Always', { init: 1 }, ['start init']],
  ['Never', { init: 1 }, ['stop Pod']],
  ['Always', { init: 0, sidecar: 'starting' }, []],
  ['Always', { init: 0, sidecar: 'up' }, ['start app']],
  ['Always', { sidecar: 1, app: 1 }, ['start sidecar', 'start app']],
  ['Always', { sidecar: 'unhealthy', app: 'unhealthy' }, ['stop sidecar', 'stop app', 'start app']],
  ['Never', { sidecar: 'up', app: 'unhealthy' }, ['stop Pod']],
  ['OnFailure', { sidecar: 'up', app: 0 }, ['stop Pod']],
])('with the policy %s and the runs %j, a sync plans %j', (policy, runs, steps) =>
  expect(plan(policy, runs, true)).toEqual(steps),
);

it.each([
  ['OnFailure', ['stop Pod', 'start init']],
  ['Never', ['stop Pod']],
])('with the policy %s and a lost sandbox, a sync plans %j', (policy, steps) =>
  expect(plan(policy, { init: 0, sidecar: 'up' }, false)).toEqual(steps),
);
