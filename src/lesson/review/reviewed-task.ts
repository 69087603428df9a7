/** Gives challenges, incidents, last tasks and exam tasks the one form in which they are reviewed, and plays their solutions. */
import type { Ms } from '../../kernel/index.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { type SolvedLesson, solveUpTo } from '../comparison/solved-step.ts';
import { Candidate } from '../exam/check/candidate.ts';
import { type Task, type TaskGoal, taskStep } from '../exam/exam.ts';
import type { Goal, Step } from '../lesson.ts';
import { captureWorld, type WorldState } from './world-state.ts';

/** An exam's task; a challenge or an incident; or a lesson, with the `step` of its last task. */
export type Reviewed = Task | (SolvedLesson & { readonly step?: string | undefined });

export const lastTaskOf = (reviewed: Reviewed): string | undefined =>
  'goals' in reviewed ? undefined : reviewed.step;

/** The time for a rollout to end, and for a crash to show, after a challenge's goals are met. */
const settleMs: Ms = 40_000;

export function asTask(reviewed: Reviewed): Task {
  if ('goals' in reviewed) return reviewed;
  const { solutions } = reviewed;
  const { editions: _e, otherSteps: _o, ...lesson } = reviewed.module.lesson;
  const step = (lesson.steps.find(({ id }) => id === reviewed.step) ?? lesson.steps[0]) as Step;
  const module = { ...reviewed.module, lesson: { ...lesson, steps: [step] } };
  const { id } = lesson;
  const { goals, earlierGoals = [] } = step;
  const isRepair = reviewed.step === undefined;
  // An answer says nothing about the cluster, and a trial has had a copy of its own. A lesson's
  // goals may be about its history, or about one Pod, so only its requests are sent again.
  const isReviewed = ({ answer, trial, request }: Goal): boolean =>
    !answer && !trial && (isRepair || request !== undefined);
  const editionOf = (own: readonly Goal[]): Task['earlierEditions'][number] => ({
    module,
    settleMs,
    isRepair,
    goals: own.filter(isReviewed).map((goal) => taskGoalOf(goal, id)),
  });
  return {
    ...{ id, lessonId: id, solutions, points: goals.length },
    ...{ bullets: [], conditions: [], docs: [], host: undefined },
    ...editionOf(goals),
    edition: earlierGoals.length + 1,
    earlierEditions: earlierGoals.map(editionOf),
  };
}

function taskGoalOf({ needs: _, ...state }: Goal, lessonId: string): TaskGoal {
  const { id, about, request } = state;
  const test = request ? { request } : { state };
  return { id, lessonId, points: 1, needs: [], test, ...(about && { about }) };
}

export interface PlayedSolution {
  readonly session: SessionFile;
  readonly healthy: WorldState;
}

/** Plays the first solution in a new cluster. */
export function playOwnSolution(reviewed: Reviewed): PlayedSolution {
  const { module, solutions } = reviewed;
  const step = lastTaskOf(reviewed) ?? module.lesson.steps[0]?.id ?? taskStep;
  const actions = solutions[0]?.[step] ?? [];
  if ('goals' in reviewed) {
    const candidate = new Candidate(reviewed);
    candidate.setUp();
    candidate.logIn();
    candidate.act(actions.filter((action) => 'command' in action || 'waitMs' in action));
    const { session, player, judge } = candidate;
    judge.settle(player.world);
    return { session, healthy: captureWorld(player.world, judge.cluster) };
  }
  const learner = solveUpTo(reviewed, step);
  const { session } = learner;
  learner.settle(settleMs);
  return { session, healthy: captureWorld(learner.world, learner.state) };
}
