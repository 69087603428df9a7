/** The lessons' suggestions to use "What if?" show what their texts say. */
import { expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

/** A lesson, the change in its first step, and the range of B's failures as a share of A's. */
it.each([
  ['rollout-without-errors', 'kubectl scale deployment web --replicas=4', 0.6, 1.5],
  ['drain-with-a-budget', 'kubectl scale deployment web --replicas=4', 0, 0],
  ['liveness-probe-outage', 'kubectl scale deployment web --replicas=4', 0.8, 1.2],
])('%s: %s', { timeout: 180_000 }, async (id, change, least, most) => {
  const { lesson, proofs } = readLesson(readerOf('lessons'), id).value;
  const step = lesson.steps[0].id;
  const harness = new DirectorHarness();
  const { director } = harness;
  const type = (text: string) => director.act({ type: 'line', terminal: 'console', text });
  const view = () => harness.updates.findLast((update) => update.lesson)?.lesson;
  async function playUntil(condition = (): unknown => true): Promise<void> {
    await director.setPace(50);
    await director.play();
    do await harness.pass(64);
    while (!condition());
  }

  await director.open({ lesson });
  await playUntil(() => view()?.step);
  await type(Object.values(proofs.solutions)[0][step][0].command);
  await playUntil(() => view().steps[0].solvedAt);
  const original = harness.playback.branch;
  await director.startWhatIf((await director.whatIfInputs()).own[0].at);
  await type(change);
  await playUntil();
  await director.completeWhatIf([]);
  const [a, b] = (await director.compareBranches(original, harness.playback.branch)).branches;
  expect(b.total.failed / a.total.failed).toBeGreaterThanOrEqual(least);
  expect(b.total.failed / a.total.failed).toBeLessThanOrEqual(most);

  await director.switchBranch(a.id);
  expect((await director.exportCounted()).reached).toEqual([step]);
});
