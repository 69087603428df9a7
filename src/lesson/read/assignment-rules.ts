/** Checks the keys that only an assignment has, and those that it must not have. */
import type { LessonKind } from '../lesson.ts';
import type { YamlPart } from './yaml-part.ts';

const maxPoints = 1_000;

/** Parses the key `points` of a goal or a question. */
export function readPoints(part: YamlPart | undefined): { readonly points?: number } {
  if (part === undefined) return {};
  const points = part.count();
  if (points > maxPoints) part.report(`points must be at most ${maxPoints}`);
  return { points };
}

export function checkGradingKeys(kind: LessonKind | undefined, step: YamlPart): void {
  const listed = (key: string): readonly YamlPart[] => {
    const list = step.get(key);
    return list?.isList() ? list.items() : [];
  };
  if (kind !== 'assignment') {
    for (const item of [...listed('goals'), ...listed('questions'), step.get('quiz')])
      item?.get('points')?.report('"points" needs "kind: assignment"');
    return;
  }
  for (const key of ['predict', 'quiz'])
    step.get(key)?.report(`an assignment cannot have "${key}": add a step with "questions"`);
  for (const question of listed('questions')) {
    const type = question.get('type');
    if (type?.data() === 'order' || type?.data() === 'match')
      type.report('a question of an assignment must have the type single or multi');
  }
}
