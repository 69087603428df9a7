/** What holds for the narration and the browser's suggestions in starting points and demos. */
import { expect, test } from 'vitest';
import { defaultWorld } from '../../src/lib/kubernetes/world-name.ts';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { type LessonSource, readLesson } from '../../src/lesson/read/index.ts';
import { startingPoints, suggestedCommands } from '../../src/lib/starting-points.ts';
import { restoreInputs } from '../../src/session/migration/restore-inputs.ts';
import { startingInputs } from '../../src/session/starting-points/inputs.ts';
import { diagnoseAddress } from '../../src/views/diagnosis/diagnose-address.ts';
import { observedLearner, observedPlayer } from '../../src/views/diagnosis/testing.ts';
import type { ObservedWorld } from '../../src/views/observed-world.ts';

/** Expects that no step of an object's life is told twice or too early, and no scaling is left out. */
function expectConsistentNarration({ observer }: ObservedWorld): void {
  const order = ['created', 'placed', 'grounded', 'stopping', 'deleted'];
  const [steps, replicas] = [new Map<string, number>(), new Map<string, unknown>()];
  for (const { did, things, facts } of observer.narrator.all) {
    for (const { key, name } of things) {
      if (did === 'scaled') {
        if (replicas.has(key)) expect(facts['had'], name).toBe(replicas.get(key));
        replicas.set(key, facts['wanted']);
      }
      if (!order.includes(did)) continue;
      const step = order.indexOf(did === 'deleted' && !facts['wasTerminating'] ? 'stopping' : did);
      expect(step, `${name} ${did}`).toBeGreaterThan(steps.get(key) ?? -1);
      steps.set(key, step);
    }
  }
}

/** Visits each suggested address, and returns their number. */
async function visitSuggestions(
  world: ObservedWorld,
  visit: (url: string) => void,
): Promise<number> {
  const { suggestions = [] } = await diagnoseAddress(world, '');
  for (const { address } of suggestions) {
    visit(address);
    expect(world.observer.paneView('browser')?.browser?.page).toMatchObject({
      url: expect.stringContaining(address),
      status: 200,
    });
  }
  return suggestions.length;
}

test.each(startingPoints)('the starting point %s', async (start) => {
  const { player, world } = observedPlayer(defaultWorld);
  const { inputs, until } = startingInputs(start, world.definition.openAt);
  for (const input of inputs) player.plan(input);
  player.advance(until - world.now);
  expect(await visitSuggestions(world, (url) => player.visit(url))).toBe(
    { web: 0, shop: 1, database: 0, autoscaler: 1 }[start],
  );
  for (const command of suggestedCommands[start])
    player.command('console', `${command}; sleep 20`, 40_000);
  expectConsistentNarration(world);
  for (const { by, at, isAutomatic = false } of world.observer.narrator.all)
    expect(isAutomatic).toBe(by === 'kubernetes-admin' && at < until);
});

// The demo of a zone failure takes long. many-objects.txt has its kinds of sentences.
test.each([
  'one-goes-one-comes',
  'open-all-night',
  'dns-and-ingress-demo',
  'scheduling-demo',
  'storage-demo',
  'rbac-demo',
])('the demo %s', async (id) => {
  const { lesson, proofs } = readLesson(readerOf('lessons'), id).value as LessonSource;
  const { learner, world } = observedLearner(lesson);
  learner.setUp();
  for (const { id: step } of lesson.steps) {
    learner.begin(step);
    learner.act(Object.values(proofs.solutions)[0]?.[step] ?? []);
    expect(
      learner.until(() => learner.isSolved, proofs.waits[step] ?? 0),
      step,
    ).toBe(true);
    learner.wait(5_000);
    await visitSuggestions(world, (url) => learner.enter({ type: 'visit', url }, 1_000));
  }
  expectConsistentNarration(world);
});

test('an object that is restored with a session is not created by the learner', () => {
  const { player, world } = observedPlayer();
  const objects = [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'kept' } }];
  for (const input of restoreInputs({ objects, files: {} } as never)) player.enter(input);
  player.advance(2_000);
  expect(world.observer.narrator.all).toMatchObject([{ did: 'created', isAutomatic: true }]);
});
