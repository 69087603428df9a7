import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { carriedPack } from './assignment-id.ts';

const pack = JSON.parse(
  readFileSync('tests/sessions/681b9d90/formats/assignment.pack.json', 'utf8'),
);
const [id] = pack.lessons;
const carry = (assignment) => carriedPack(JSON.stringify({ assignment }), id);
const changed = (file, from, to) => ({
  ...pack.files,
  [`${id}/${file}`]: pack.files[`${id}/${file}`].replace(from, to),
});

it("accepts the files of an earlier release's assignment, and no others beside them", () => {
  expect(JSON.parse(carry({ ...pack.files, [`${id}/zh-CN.md`]: '# 别的' }))).toEqual(pack);
});

it.each([
  ['an easier goal', changed('lesson.yaml', 'name: web', 'name: any')],
  ['another text', changed('en.md', '# ', '# New ')],
  ['broken YAML', changed('lesson.yaml', 'steps:', 'steps: [')],
  ['no files', undefined],
])('refuses %s', (_, files) => {
  expect(carry(files)).toBeUndefined();
});
