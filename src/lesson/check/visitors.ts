/** Checks that a lesson's visitors can be sent, and that a learner can do what its solutions do. */
import { maxVisitorRate } from '../../lib/traffic/visitors.ts';
import { stepExpressions } from '../goals/expressions.ts';
import { allowsVisitors, scriptedVisitors } from '../lesson-visitors.ts';
import type { Lesson, Visitors } from '../lesson.ts';
import type { LessonSource, Problems, SourceLocation } from '../read/index.ts';
import { visitorStreamId } from '../../lib/traffic/visitor-input.ts';

const readsCounts = /(?<![\w."'/-])visitors\.\w/;

export function checkVisitors(
  { lesson, places, proofs }: Pick<LessonSource, 'lesson' | 'places' | 'proofs'>,
  problems: Problems,
): void {
  const report = (key: string, cause: string): void =>
    problems.add((places.get(key) ?? places.get('id')) as SourceLocation, cause);
  const { until = '', run = [] } = lesson.setup;
  if (usesCounts(lesson, [until]) && !run.some((action) => 'visitors' in action))
    report('until', 'no visitors have started yet: start them under `run`');
  let hasVisitors = false;
  for (const step of lesson.steps) {
    const scripted = scriptedVisitors(lesson, step.id);
    if (peakRate(scripted) > maxVisitorRate) {
      report(
        step.id,
        `the visitors send ${peakRate(scripted)} requests a second together; the limit is ${maxVisitorRate}`,
      );
      return;
    }
    const actions = [
      ...Object.values(proofs.solutions).flatMap((solution) => solution[step.id] ?? []),
      ...Object.values(proofs.rejects).flatMap((each) => (each.step === step.id ? each.run : [])),
    ].filter((action) => 'visitors' in action);
    for (const { visitors, place } of actions) {
      if (!allowsVisitors(visitors, lesson, step.id))
        problems.add(place, 'a learner cannot change visitors here: use `faults`');
    }
    hasVisitors ||= scripted.length + actions.length > 0;
    if (!hasVisitors && usesCounts(lesson, stepExpressions(step)))
      report(
        step.id,
        'this step reads `visitors`, but none are sent: add `visitors: svc/NAME` to a setup',
      );
  }
}

const usesCounts = ({ names }: Lesson, expressions: readonly string[]): boolean =>
  !('visitors' in names) && expressions.some((expression) => readsCounts.test(expression));

/** Returns the highest total rate during a series of changes. */
function peakRate(changes: readonly Visitors[]): number {
  const rates = new Map<string, number>();
  let peak = 0;
  for (const { to, rate } of changes) {
    rates.set(visitorStreamId(to), rate);
    peak = Math.max(
      peak,
      [...rates.values()].reduce((sum, each) => sum + each),
    );
  }
  return peak;
}
