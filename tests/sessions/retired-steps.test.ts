/** The first two lessons have other steps than in 1.1.0, which saved these results at the start of each step. */
import { expect, test } from 'vitest';
import { answerMove, faultInput, visitRequest } from '../../src/lesson/action-inputs.ts';
import { solutionsOf } from '../../src/lesson/page-parts.ts';
import { markStatusOf } from '../../src/lesson/results/comparison.ts';
import { markOf } from '../../src/lesson/results/marks.ts';
import { resultVersions } from '../../src/lesson/results/result.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { readResult, readSource } from '../../tools/sessions/solved-results.ts';

async function open(id, number) {
  const source = readSource(id);
  const session = readResult(`681b9d90/half-finished/${id}-${number}`);
  const harness = new DirectorHarness();
  await harness.director.open({ lesson: source.lesson, session: structuredClone(session) });
  await harness.director.setPace(60);
  return { source, session, harness };
}

function inputOf(action, names) {
  if ('command' in action) return { type: 'line', terminal: 'console', text: action.command };
  if ('write' in action)
    return { type: 'files', files: [{ path: action.write, text: action.text }] };
  return 'visit' in action
    ? { type: 'visit', ...visitRequest(action, names) }
    : faultInput(action, names);
}

/** Solves the steps that the page would offer, and returns the mark of the result. */
async function finish({ source, harness }) {
  const { director } = harness;
  const [solution] = solutionsOf(source);
  const { steps, step: current } = (await harness.snapshot()).lesson;
  for (const { id: step } of steps.slice(steps.findIndex(({ id }) => id === current))) {
    if (step !== current) await director.move({ do: 'begin', step });
    for (const action of solution[step]) {
      const { names } = (await harness.snapshot()).lesson;
      if ('quiz' in action) await director.move(answerMove(action, names));
      else if (!('waitMs' in action)) await director.act(inputOf(action, names));
    }
    await harness.playTo(harness.now + 20_000);
  }
  const { session, reached, edition, stepCounts } = await director.exportCounted();
  const result = { reached, ...resultVersions(session, source.lesson) };
  expect(result).toMatchObject({ edition, stepCounts });
  return markOf({ ...session, result }, source.lesson, { solved: reached });
}

test.each([
  ['what-is-kubernetes', 1, 4, 6, undefined],
  ['what-is-kubernetes', 2, 4, 6, undefined],
  ['what-is-kubernetes', 3, 4, 4, 1],
  ['what-is-kubernetes', 4, 4, 4, 1],
  ['your-first-manifest', 1, 7, 7, undefined],
  ...[2, 3, 4, 5, 6, 7].map((number) => ['your-first-manifest', number, 7, 7, 1]),
])(
  '%s, left at step %i of %i, keeps its mark and ends with %i steps',
  async (id, number, before, steps, earlierEdition) => {
    const opened = await open(id, number);
    const { reached: solved } = await opened.harness.director.exportCounted();
    const stored = markOf(opened.session, opened.source.lesson, { solved });
    expect(stored).toMatchObject({ solved: number - 1, steps: before });
    expect(markStatusOf(stored.comparison)).toBe('verified');
    expect(await finish(opened)).toMatchObject({
      missing: [],
      solved: steps,
      steps,
      earlierEdition,
    });
  },
  120_000,
);

test('a retired step starts from a working cluster, and keeps the earlier steps and answers', async () => {
  const opened = await open('your-first-manifest', 7);
  const { source, harness } = opened;
  await harness.director.restoreStep({
    solutions: solutionsOf(source),
    waits: source.proofs.waits,
  });
  expect((await harness.snapshot()).lesson).toMatchObject({
    step: 'your-turn',
    earned: opened.session.result.reached,
  });
  expect(await finish(opened)).toMatchObject({
    solved: 7,
    earlierEdition: 1,
    questions: { answered: 2, right: 2 },
  });
}, 120_000);

test('work that names no edition counts against the first', () => {
  const { lesson } = readSource('what-is-kubernetes');
  const { result, ...session } = readResult('681b9d90/half-finished/what-is-kubernetes-2');
  const { reached } = result;
  expect(markOf({ ...session, result: { reached } }, lesson)).toMatchObject({
    solved: 1,
    steps: 4,
  });
  expect(resultVersions(session, lesson)).toMatchObject({ edition: 2, stepCounts: [4, 6] });
  // Release 0.1.0 stored its sessions like this.
  for (const { move } of session.lesson.moves) delete move.edition;
  expect(markOf(session, lesson, { solved: reached })).toMatchObject({ solved: 1, steps: 4 });
});
