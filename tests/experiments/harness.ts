/** Deploys a script's objects in a new world, and tests them. */
import { testApplication } from '../../src/experiments/test-application.ts';
import { defaultEpoch } from '../../src/world/definition.ts';
import { worldByName } from '../../src/world/index.ts';

export function historyOf(script, { world = 'cloud@1.37', seed = 1, before = [] } = {}) {
  const definition = worldByName(world);
  const inputs = [{ type: 'stand-ins' }, ...before, { type: 'script', run: 1, script }].map(
    (input) => ({ at: definition.openAt + 1, input }),
  );
  const history = { definition, seed, epoch: defaultEpoch, inputs };
  return { history, until: definition.openAt + 20_000 };
}

export function testToEnd({ history, until }, options = {}) {
  const test = testApplication(history, until, options);
  for (let step = test.next(); ; step = test.next()) if (step.done) return step.value;
}
