/** The checks of a task that need no cluster. */
import { checkExpressions } from '../../check/expressions.ts';
import type { Findings } from '../../check/findings.ts';
import type { Lesson } from '../../lesson.ts';
import { plainText, sentencesIn } from '../../plain-text.ts';
import type { ReadFile, SourceLocation } from '../../read/index.ts';
import type { Span } from '../../words.ts';
import { type Task, taskStep } from '../exam.ts';
import { judgedLesson } from '../judge.ts';
import type { TaskSource } from '../read/read-task.ts';
import { forbiddenLinks } from './doc-links.ts';

export function checkTaskTexts(read: ReadFile, source: TaskSource, findings: Findings): void {
  const { task, places } = source;
  const at = (key: string): SourceLocation => places.get(key) as SourceLocation;
  checkExpressions({ lesson: lessonOfAllEditions(task), places }, findings);
  for (const id of new Set([task.lessonId, ...task.goals.map(({ lessonId }) => lessonId)])) {
    if (read(`${id}/lesson.yaml`) === undefined)
      findings.add(at('lesson'), `"${id}" is not the id of a lesson`);
  }
  for (const cause of forbiddenLinks(task)) findings.addBreach(at('docs'), cause);
  const [en, zh] = [task.module.words.en, task.module.words.zh].map(({ steps }) =>
    sentencesIn(steps[taskStep]?.task ?? []).flat(),
  ) as [Span[], Span[]];
  const [english, chinese] = [codeIn(en), codeIn(zh)];
  for (const code of new Set([...english, ...chinese])) {
    if (english.includes(code) !== chinese.includes(code))
      findings.report('G7', at('text'), `\`${code}\` is in only one language of the text`);
  }
  if (/[\u4e00-\u9fff][,;:?!]/.test(plainText(zh)))
    findings.report('G12', at('text'), 'use Chinese punctuation in the Chinese text');
}

export function lessonOfAllEditions(task: Task): Lesson {
  const lesson = judgedLesson(task);
  const earlierGoals = task.earlierEditions.map((edition) =>
    judgedLesson({ ...task, ...edition }).steps.flatMap(({ goals }) => goals),
  );
  return { ...lesson, steps: lesson.steps.map((step) => ({ ...step, earlierGoals })) };
}

const codeIn = (spans: readonly Span[]): string[] =>
  spans.flatMap((span) => {
    if (typeof span === 'string') return [];
    if ('code' in span) return [span.code];
    return 'label' in span ? [span.label] : [];
  });
