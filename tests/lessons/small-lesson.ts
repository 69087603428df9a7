import { Problems } from '../../src/lesson/read/index.ts';
import { type LessonFile, readLessonFile } from '../../src/lesson/read/lesson-file.ts';
import { checkReferences } from '../../src/lesson/read/references.ts';

/** Parses a lesson without texts, whose steps `s0`, `s1`… have these keys. A last task follows them. */
export function smallLesson(
  steps: readonly string[],
  keys: Readonly<Record<string, string>> = {},
): LessonFile & { causes: string[] } {
  const all = [...steps, "goals: [{id: g, cel: 'false'}]"];
  const tasks = all.flatMap((step, i) => (step.includes('questions:') ? [] : `s${i}: [ls]`));
  const file = {
    format: 1,
    id: 'small',
    minutes: 1,
    world: '{name: three-nodes, seed: 1}',
    setup: "{until: 'true'}",
    names: '{one: pods}',
    steps: `[${all.map((step, i) => `{id: s${i}, ${step}}`).join()}]`,
    solutions: `{first: {${tasks.join()}}}`,
    ...keys,
  };
  const text = Object.entries(file)
    .map(([key, value]) => `${key}: ${value}`)
    .join('\n');
  const problems = new Problems();
  const source = readLessonFile('lesson.yaml', text, () => '', problems);
  if (problems.found.length === 0) checkReferences(source, problems);
  return { ...source, causes: problems.found.map(({ cause }) => cause) };
}
