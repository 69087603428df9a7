/** The table of learners' results for a teacher, and their verification by replay. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { printResults } from '../../src/cli/lesson-results/results.ts';
import { defaultEpoch } from '../../src/world/definition.ts';
import type { ResultFile } from '../../src/lesson/result.ts';
import { worldByName } from '../../src/world/index.ts';

it("lists each learner's solved steps, and reports those that a replay does not solve", async () => {
  const openAt = worldByName('three-nodes')?.openAt ?? 0;
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-results-'));
  const command = { type: 'line', terminal: 'console', text: 'kubectl run web --image=nginx' };
  const handedIn = {
    ...{ format: 'kubarium-session', version: 1, world: 'three-nodes', seed: 1 },
    ...{ epoch: defaultEpoch, until: openAt + 20_000 },
    inputs: [{ at: openAt + 2_000, input: command }],
    lesson: {
      id: 'your-first-pod',
      moves: [{ at: openAt + 1_000, move: { do: 'begin', step: 'ask-for-one' } }],
    },
    result: {
      name: 'Ada\u001b[31m\n小明',
      at: '2026-03-01T09:30:00.000Z',
      reached: ['ask-for-one', 'kill-the-program'],
    },
  } as ResultFile;
  const files = ['ada.json', 'twin.json'].map((name) => join(folder, name));
  for (const file of files) writeFileSync(file, JSON.stringify(handedIn));
  let printed = '';
  const out = vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    printed += String(text);
    return true;
  });
  const errorLog = vi.spyOn(console, 'error').mockReturnValue(undefined);
  try {
    expect(await printResults(files, 'lessons', false)).toBe(0);
    expect(printed).toMatch(/^Ada \[31m 小明 +your-first-pod +2 of 4 +2026-03-01 09:30 /m);
    expect(printed).toContain(`same history as ${files[0]}`);
    printed = '';
    const century = join(folder, 'century.json');
    writeFileSync(century, JSON.stringify({ ...handedIn, until: 3.15e12 }));
    expect(await printResults([century, ...files.slice(0, 1)], 'lessons', true)).toBe(1);
    expect(errorLog).toHaveBeenCalledWith(
      `${century} is too large: the limit is 10 years of simulated time`,
    );
    expect(printed).toContain(' 1 of 4 ');
    expect(errorLog).toHaveBeenCalledWith(
      `${files[0]} claims steps that its replay does not solve: kill-the-program`,
    );
  } finally {
    out.mockRestore();
    errorLog.mockRestore();
  }
}, 60_000);
