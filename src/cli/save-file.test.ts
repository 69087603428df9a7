import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { sessionHeader } from '../session/session-file.ts';
import { SaveFile } from './save-file.ts';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubarium-save-'));
  file = join(folder, 'class.json');
  vi.spyOn(console, 'error').mockReturnValue();
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

const sessionWith = (...scripts: string[]) => ({
  ...sessionHeader('three-nodes@1.37.4'),
  seed: 1,
  epoch: 0,
  inputs: scripts.map((script, i) => ({
    at: 90_000 + i,
    input: { type: 'script', run: i + 1, script },
  })),
  until: 100_000 + scripts.length,
});
const textOf = (session: object) => `${JSON.stringify(session)}\n`;
const contents = () =>
  Object.fromEntries(
    readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );

function writeYesterday(text: string) {
  writeFileSync(file, text);
  utimesSync(file, new Date(2027, 0, 4, 12), new Date(2027, 0, 4, 12));
}

test.each([
  ['nothing', ''],
  ['the same history', textOf(sessionWith('a', 'b'))],
  ['the start of the history', textOf(sessionWith('a'))],
])('a file with %s is replaced', async (_, earlier) => {
  writeYesterday(earlier);
  await new SaveFile(file).finish(sessionWith('a', 'b'));
  expect(contents()).toEqual({ 'class.json': textOf(sessionWith('a', 'b')) });
});

test.each([
  ['other inputs', textOf(sessionWith('b'))],
  ['more inputs', textOf(sessionWith('a', 'b'))],
  ['more time', textOf({ ...sessionWith('a'), until: 200_000 })],
  ['another seed', textOf({ ...sessionWith('a'), seed: 2 })],
  ['a lesson', textOf({ ...sessionWith('a'), lesson: { id: 'pods', moves: [] } })],
  ['no session', 'kubectl get pods\n'],
])('a file with %s is kept in a copy', async (_, earlier) => {
  writeYesterday(earlier);
  await new SaveFile(file).finish(sessionWith('a'));
  expect(contents()).toEqual({
    'class.json': textOf(sessionWith('a')),
    'class.2027-01-04.json': earlier,
  });
  expect(console.error).toHaveBeenCalledWith(expect.stringContaining('class.2027-01-04.json'));
});

test('a copy never replaces another copy', async () => {
  for (const text of ['first', 'second']) {
    writeYesterday(text);
    await new SaveFile(file).finish(sessionWith('a'));
  }
  expect(contents()).toMatchObject({
    'class.2027-01-04.json': 'first',
    'class.2027-01-04.2.json': 'second',
  });
});

test('two programs that save to one file both keep their work', async () => {
  const saved = new SaveFile(file);
  await saved.finish(sessionWith('a'));
  writeYesterday('theirs');
  await saved.finish(sessionWith('a', 'b'));
  await saved.finish(sessionWith('a', 'b', 'c'));
  expect(Object.values(contents())).toEqual([textOf(sessionWith('a', 'b', 'c')), 'theirs']);
});

test.skipIf(process.platform === 'win32')('a link stays a link', async () => {
  writeYesterday('');
  symlinkSync(file, join(folder, 'link.json'));
  await new SaveFile(join(folder, 'link.json')).finish(sessionWith('a'));
  expect(contents()['class.json']).toBe(textOf(sessionWith('a')));
});
