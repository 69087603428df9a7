/** The errors that are reported for an invalid challenge file. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { formatProblem, readLesson } from '../../src/lesson/read/index.ts';

const id = 'nobody-opens';
const manual = readFileSync('lessons/FORMAT.md', 'utf8');
const [, example = ''] = /^```yaml\n(minutes: .*?)^```/ms.exec(manual) ?? [];
const readShipped = readerOf('lessons');

const read = (text: string, name: string = id) =>
  readLesson(
    (path) => (path === `challenges/${name}.yaml` ? bytesOf(text) : readShipped(path)),
    name,
  );

it("the manual's example challenge is valid and includes its manifests", () => {
  const { value, problems } = read(example);
  expect(problems).toEqual([]);
  expect(value?.lesson.kind).toBe('challenge');
  expect(value?.lesson.setup.apply[0]?.text).toContain('apiVersion: v1');
  expect(value?.words.zh.steps['mend']?.hints['nudge']).toContainEqual({
    command: 'kubectl describe service web',
  });
});

it('a challenge runs in three-nodes unless it names another world', () => {
  expect(read(example).value?.lesson.world.name).toMatch(/^three-nodes@/);
  expect(read(`world: cloud\n${example}`, 'unreleased').value?.lesson.world.name).toMatch(
    /^cloud@/,
  );
});

it("a Deployment's manifest spells out its labels, without YAML anchors", () => {
  const { value } = readLesson(readShipped, 'data-lost-on-every-restart');
  const manifest = value?.lesson.setup.apply.find(({ path }) => path === 'carts.yaml');
  expect(manifest?.text.match(/^ +app: carts$/gm)).toHaveLength(2);
});

it.each([
  ['{asks: web}', '{ask: web}', '"visitor" needs asks'],
  ['visited: {from', 'visitd: {from', 'shared.yaml has no goal "visitd" (did you mean "visited"?)'],
  ['misses: [visited]', 'misses: [visit]', 'unknown goal "visit"'],
  ['en: There is one Service, ', '', 'needs "en"'],
  ['restarted:', 'restored:', '"restored" needs when, en and zh to explain why it does not help'],
  ["    when: 'size(services) > size(start.services)'", '   ', 'needs "when"'],
  ['run:  ', 'run: [{do: power-off}]\nrun2:', 'power-off'],
  [
    '  - kubectl expose',
    '  - {do: power-off, machine: worker-1}\n  - kubectl expose',
    'the previous command may still be running',
  ],
])('replacing %j with %j is reported as an error', (old, by, cause) => {
  expect(example).toContain(old);
  const messages = read(example.replace(old, () => by)).problems.map((each) => formatProblem(each));
  expect(messages.join('\n')).toContain(cause);
  expect(messages[0]).toMatch(/^challenges\/nobody-opens\.yaml:\d+: /);
});
