/** Checks the counts in both READMEs against the shipped lessons. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';
import { exams } from '../../src/lesson/exams-data.ts';

const read = (file: string): string => readFileSync(file, 'utf8');

const folder = new LessonFolder('lessons');
const lessons = folder.entries.filter(
  ({ kind, file }) => kind === 'lessons' && !/^kind: (demo|sandbox|assignment)/m.test(read(file)),
).length;
const courses = readdirSync('lessons').filter((name) => /^\d+-/.test(name)).length;
const challenges = folder.ids('challenges').length;
const topics = Object.values(exams)
  .flat()
  .flatMap(({ bullets }) => Object.keys(bullets)).length;
const mockExams = readdirSync('lessons/practice/exams').filter(
  (name) => !/^draw:/m.test(read(`lessons/practice/exams/${name}`)),
).length;

test.each([
  [`${lessons} lessons in ${courses} courses`, `${courses} 个单元、${lessons} 节课`],
  [`${challenges} troubleshooting challenges`, `${challenges} 个故障排查挑战`],
  [`all ${topics} topics`, `全部 ${topics} 个考点`],
  [`${mockExams} unofficial`, `${mockExams} 套非官方`],
])('both READMEs say "%s"', (english, chinese) => {
  expect(read('README.md')).toContain(english);
  expect(read('README.zh-CN.md')).toContain(chinese);
});
