/** GitHub's jobs cover the full run, and a changed lesson gets the slow gates. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { ownFiles } from '../tools/testing/checked-entries.ts';
import { fullParts } from '../tools/testing/parts.mjs';
import { changedEntries, recordLine } from '../tools/testing/passed-gates.ts';

it("GitHub's workflow has a job for npm test, and one for each part of the full run", () => {
  const { jobs } = parse(readFileSync('.github/workflows/test.yml', 'utf8'));
  expect(jobs.test.steps.at(-1).run).toBe('npm test');
  expect(jobs.full.strategy.matrix.part).toEqual(Object.keys(fullParts));
});

it('every entry has files of its own', () => {
  expect(changedEntries(ownFiles, '')).toEqual([...ownFiles.keys()]);
  expect([...ownFiles.values()]).not.toContainEqual([]);
  expect(ownFiles.get('your-first-manifest')).toContain(
    'lessons/01-basics/02-manifests/solutions/web.yaml',
  );
});

it('an entry counts as changed if it is new, or a file was edited or added', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-gates-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [a, b, c] = ['a', 'b', 'c'].map((name) => join(folder, name));
  for (const file of [a, b, c]) writeFileSync(file, 'before');
  const record = [recordLine('same', [a]), recordLine('edited', [b]), recordLine('added', [a])];
  writeFileSync(b, 'after');
  const entries = new Map(Object.entries({ same: [a], edited: [b], added: [a, c], new: [a] }));
  expect(changedEntries(entries, record.join('\n'))).toEqual(['edited', 'added', 'new']);
});
