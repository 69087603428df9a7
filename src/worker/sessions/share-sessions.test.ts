import { expect, test } from 'vitest';
import { hasImports } from '../../lib/import/shared-files.ts';
import type { Lesson, SessionFile } from '../protocol.ts';
import { DirectorHarness } from '../testing.ts';
import { createSharer } from './share-sessions.ts';
import { replayResult } from './verify-result.ts';

const lesson: Lesson = {
  id: 'answers',
  minutes: 1,
  world: { name: 'one-node', seed: 1 },
  setup: { apply: [] },
  names: {},
  steps: [
    { id: 'a', goals: [{ id: 'a', cel: '"a" in cm && "work/answer.txt" in files' }], hints: [] },
  ],
};

test('a result keeps its mark without the folder’s other files', async () => {
  const harness = new DirectorHarness();
  const { director } = harness;
  await director.open({ lesson });
  await director.setPace(10);
  const files = { 'answer.txt': '42', 'a.txt': 'a', '.env': 'A=LEAK', 'notes.txt': 'LEAK' };
  await director.act({
    type: 'files',
    files: Object.entries(files).map(([name, text]) => ({ path: `work/${name}`, text })),
  });
  await harness.pass(200);
  const text = 'kubectl create configmap a --from-file=work/a.txt';
  await director.act({ type: 'line', terminal: 'console', text });
  await harness.pass(400);
  const session = await director.export();

  const shared = createSharer(() => ({})).leaveOutFiles(
    { ...session, result: { name: 'Jane' } },
    { isExact: true },
    { answers: lesson },
  );
  const result = shared.document as SessionFile;
  expect(result).toMatchObject({
    result: { name: 'Jane' },
    record: { outputs: [expect.any(String)] },
  });
  expect(JSON.stringify(result)).not.toContain('LEAK');
  expect(replayResult(result, lesson, () => ({})).solved).toEqual(['a']);
}, 120_000);

test('the files that a working cluster gets back are no import', () => {
  const inputs = [{ at: 5, input: { type: 'files' } }];
  const restoredAt = (at: number) => ({ moves: [{ at, move: { do: 'restore' } }] });
  expect(hasImports({ inputs, lesson: restoredAt(6) })).toBe(false);
  expect(hasImports({ inputs, lesson: restoredAt(4) })).toBe(true);
  expect(hasImports({ branches: [{ inputs }] })).toBe(true);
});
