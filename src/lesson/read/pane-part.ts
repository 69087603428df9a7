/** Parses the key `pane`, and chooses the pane of a step that has none. */
import type { LearnerAction } from '../course.ts';
import type { LessonPane, Step } from '../lesson.ts';
import type { YamlPart } from './yaml-part.ts';

const panes: readonly LessonPane[] = ['nodes', 'application', 'diagram', 'browser'];

/** Parses a pane, and checks that it has something to show in each of the steps that use it. */
export function readPane(part: YamlPart, steps: readonly Step[]): LessonPane {
  const pane = part.oneOf(panes);
  const empty = steps.find(({ diagram }) => pane === 'diagram' && diagram === undefined);
  if (empty !== undefined) {
    part.report(`step "${empty.id}" has no diagram to show: give it "diagram", or another "pane"`);
  }
  return pane;
}

/** Returns the pane for a step whose file names none. */
export function defaultPane(step: Step, solution: readonly LearnerAction[]): LessonPane {
  if (step.diagram !== undefined) return 'diagram';
  const work = solution.filter((action) => !('waitMs' in action || 'tell' in action));
  return work.length > 0 && work.every((action) => 'visit' in action) ? 'browser' : 'nodes';
}
