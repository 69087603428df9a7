import { expect, it, vi } from 'vitest';
import { kubectl } from '../programs/kubectl/kubectl.ts';
import { World, type WorldDefinition, worldByName } from '../world/index.ts';
import { ScriptRunner } from './script-runner.ts';

function runFailingKubectl(message: string) {
  const main = vi.spyOn(kubectl, 'main').mockImplementation(function* failingMain() {
    throw new TypeError(message);
  });
  const definition = worldByName('bare') as WorldDefinition;
  const scripts = new ScriptRunner((input) => world.enter({ at: definition.openAt, input }));
  const world = new World({
    definition,
    seed: 1,
    epoch: 0,
    sink: (entry) => scripts.handleEntry(entry),
  });
  const output = { stdout: '', stderr: '' };
  scripts.start('kubectl version; echo $?', undefined, {
    printed: (stream, text) => (output[stream] += text),
    ended: () => undefined,
  });
  try {
    world.runUntil(definition.openAt + 1_000);
  } finally {
    main.mockRestore();
  }
  return { ...output, hash: world.hash };
}

it("prints a panic's message and stack, which do not change the history's hash", () => {
  const { stdout, stderr, hash } = runFailingKubectl('x is null');
  expect(stdout).toBe('134\n');
  expect(stderr).toMatch(
    /^kubarium: internal error in kubectl: TypeError: x is null\n.*failingMain/,
  );
  expect(runFailingKubectl('the words of another engine').hash).toBe(hash);
});
