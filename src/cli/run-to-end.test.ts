import { expect, it } from 'vitest';
import { World, type WorldDefinition, worldByName } from '../world/index.ts';
import { runScriptToEnd } from './run-to-end.ts';
import { ScriptRunner } from './script-runner.ts';

function run(script: string): number | undefined {
  const definition = worldByName('bare') as WorldDefinition;
  const scripts = new ScriptRunner((input) => world.enter({ at: world.now + 1, input }));
  const world = new World({
    definition,
    seed: 1,
    epoch: 0,
    sink: (entry) => scripts.handleEntry(entry),
  });
  world.runUntil(definition.openAt);
  let code: number | undefined;
  scripts.start(script, undefined, {
    printed: () => undefined,
    ended: (result) => (code = result),
  });
  runScriptToEnd(world, () => code !== undefined);
  return code;
}

it.each(['sleep 36500d', '(sleep infinity; echo never) & wait'])('refuses `%s`', (script) =>
  expect(() => run(script)).toThrow('the limit is 10 years of simulated time'),
);

it.each(['timeout 60 sleep infinity || true', 'sleep infinity & sleep 60'])('runs `%s`', (script) =>
  expect(run(script)).toBe(0),
);
