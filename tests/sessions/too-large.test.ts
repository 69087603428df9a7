/** Early releases stored sessions of up to `nodes-9999`. */
import { expect, test } from 'vitest';
import { readSession } from '../../src/session/session-file.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { worldByName } from '../../src/world/definition.ts';
import { printedOutcomeOf } from './printed-outcome.ts';

const line = (text) => ({ type: 'line', terminal: 'console', text });
const session = {
  ...{ format: 'kubarium-session', version: 1, world: 'nodes-501', seed: 1, epoch: 0 },
  until: 126_000,
  inputs: [
    line('kubectl cordon worker-501'),
    { type: 'fault', fault: { do: 'cut-cable', machine: 'worker-7' } },
    { type: 'fault', fault: { do: 'stop-unit', machine: 'worker-8', unit: 'kubelet' } },
  ].map((input, i) => ({ at: 121_000 + 1_000 * i, input })),
};

test('a session with too many workers opens with hollow nodes, and says so', async () => {
  const { director } = new DirectorHarness();
  expect(await director.open({ session })).toBeUndefined();
  expect(await director.differences()).toEqual([{ what: 'hollow', object: 'worker-501' }]);
});

test('its commands still find the workers by name', () => {
  const { lines } = printedOutcomeOf(readSession(session), 'kubectl get node worker-501');
  expect(lines.join('\n')).toMatch(/^worker-501 +Ready,SchedulingDisabled/m);
});

test('the largest one gets the largest fleet', () => {
  const { world } = readSession({ ...session, world: 'nodes-9999' });
  expect(worldByName(world).fleet.hollowNodes).toBe(4_998);
});
