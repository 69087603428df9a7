import { expect, test } from 'vitest';
import { loadLesson } from '../../src/cli/lesson/author/playthrough.ts';
import type { LessonView } from '../../src/lesson/lesson.ts';
import { firstStepView } from '../../src/lesson/progress/first-step-view.ts';
import { Progress } from '../../src/lesson/progress/progress.ts';
import { ClusterState } from '../../src/trace/cluster-state.ts';

const shownParts = (view: LessonView | undefined) => ({
  step: view?.step,
  goals: view?.goals.map(({ id, asks }) => ({ id, asks })),
  options: view?.prediction?.options,
  questions: view?.questions ?? [],
  hints: view?.hints,
});

test.each(['what-is-kubernetes', 'your-first-pod', 'a-ghost'])(
  'any step of %s would look the same before and after it begins',
  (id) => {
    const { lesson: whole } = loadLesson('lessons', id);
    for (const step of whole.steps) {
      const lesson = { ...whole, steps: [step] };
      const progress = new Progress(lesson, new ClusterState());
      progress.move(0, {
        do: 'begin',
        step: step.id,
        edition: 1 + (step.earlierGoals?.length ?? 0),
      });
      expect(shownParts(firstStepView(lesson))).toEqual(shownParts(progress.view));
    }
  },
);
