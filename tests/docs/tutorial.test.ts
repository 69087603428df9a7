/** Applies the edits of the tutorial for lesson authors to the files that `lesson new` creates. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { templateFiles } from '../../src/cli/lesson/author/lesson-template.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { formatProblem, readCourse, readLesson } from '../../src/lesson/read/index.ts';

const id = 'scale-web';
const tutorial = ['docs/lessons.md', 'docs/maintaining-lessons.md']
  .map((file) => readFileSync(file, 'utf8'))
  .join('');
const [step = '', solutions = '', reject = '', english = '', chinese = '', course = ''] = [
  ...tutorial.matchAll(/^```(?:yaml|markdown)\n(.*?)^```/gms),
].map(([, block]) => block);

test('the tutorial ends with a valid lesson of two steps, in a valid course', () => {
  const template = templateFiles(id);
  const edit = (name: string, pattern: RegExp, text: string): string =>
    (template[name] ?? '').replace(pattern, () => text);
  const edited: Record<string, string> = {
    ...template,
    'lesson.yaml': edit('lesson.yaml', /^solutions:.*(?=^rejects:)/ms, step + solutions) + reject,
    'en.md': edit('en.md', /^(?=## recap)/m, `${english}\n`),
    'zh-CN.md': edit('zh-CN.md', /^(?=## recap)/m, `${chinese}\n`),
    'courses/my-course.yaml': course,
  };
  const read = (path: string) => {
    const text = edited[path.replace(`${id}/`, '')];
    return text === undefined ? undefined : bytesOf(text);
  };

  expect(readCourse(read, 'my-course').problems.map((each) => formatProblem(each))).toEqual([]);
  const { value } = readLesson(read, id);
  expect(value?.lesson.steps.map((each) => each.id)).toEqual(['one-more', 'only-one']);
  expect(value?.proofs.rejects['deleted-a-pod']?.step).toBe('only-one');
});
