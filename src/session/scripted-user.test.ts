import { expect, it } from 'vitest';
import { defaultWorld } from '../lib/kubernetes/world-name.ts';
import { finish } from '../lib/work.ts';
import { defaultEpoch } from '../world/definition.ts';
import { World, worldByName } from '../world/index.ts';
import { ScriptedUser } from './scripted-user.ts';

function start() {
  const definition = worldByName(defaultWorld);
  const user = new ScriptedUser({
    now: () => world.now,
    pollMs: 50,
    advance: (ms) => void world.runUntil(world.now + ms),
    enter: (input) => void world.enter({ at: world.now + 1, input }),
  });
  const sink = (entry) => user.handleEntry(entry);
  const world = new World({ definition, seed: 1, epoch: defaultEpoch, sink });
  world.runUntil(definition.openAt);
  return { user, world };
}

it('waits for the prompt, and not for text that looks like one', () => {
  const { user, world } = start();
  const before = world.now;
  expect(finish(user.run(String.raw`printf 'you@laptop:~$ '; sleep 2; false`, 10_000))).toBe(1);
  expect(world.now - before).toBeGreaterThan(2_000);
  expect(world.now - before).toBeLessThan(2_200);
});

it('leaves a command running after the limit, while another terminal works', () => {
  const { user } = start();
  expect(finish(user.run('sleep 100', 1_000))).toBeUndefined();
  expect(finish(user.run('echo other', 1_000, 'console-2'))).toBe(0);
  expect(user.terminal().isAtPrompt).toBe(false);
  expect(finish(user.interrupt(1_000))).toBe(130);
});

it('tells the prompt of a remote shell from its own', () => {
  const { user } = start();
  finish(user.type('ssh worker-1'));
  expect(finish(user.waitUntil(() => user.terminal().isWaiting, 10_000))).toBe(true);
  expect(user.terminal().isAtPrompt).toBe(false);
});

it('returns the output and the exit code of a script', () => {
  const { user } = start();
  expect(finish(user.runScript(1, 'echo a; exit 3', 1_000))).toEqual({ code: 3, output: 'a\n' });
});
