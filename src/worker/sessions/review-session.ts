/** Reviews the work in the session of an incident, a challenge, a last task or an exam task, by replaying it. */
import type { Descriptions } from '../../api/open-api.ts';
import { withEarlierValues } from '../../lesson/earlier-values.ts';
import { type Task, type TaskGoal, taskInEdition } from '../../lesson/exam/exam.ts';
import type { TaskJudge } from '../../lesson/exam/judge.ts';
import { compareStates } from '../../lesson/review/compare.ts';
import {
  type Relapse,
  type RepairReview,
  safeguardRules,
  verdictOf,
} from '../../lesson/review/review.ts';
import {
  asTask,
  type PlayedSolution,
  playOwnSolution,
  type Reviewed,
} from '../../lesson/review/reviewed-task.ts';
import { without } from '../../lesson/review/pod-rules.ts';
import { findSideEffects } from '../../lesson/review/side-effects.ts';
import { probeRestarts, rebootMachines } from '../../lesson/review/trials.ts';
import { captureWorld, changedMachines, type WorldState } from '../../lesson/review/world-state.ts';
import { releaseOfWorld } from '../../lib/kubernetes/world-name.ts';
import type { SessionFile } from '../../session/session-file.ts';
import type { World } from '../../world/index.ts';
import { beginningOf, replayTask } from './replay-task.ts';
import type { GoalScore } from '../../lesson/exam/score.ts';

interface Examination {
  readonly start: WorldState;
  readonly end: WorldState;
  /** The goals that were not met even before the tests of whether the repair lasts. */
  readonly missed: readonly string[];
  readonly relapses: readonly Relapse[];
  readonly werePodsReplaced: boolean;
  readonly rebooted: readonly string[];
}

/** @param solution is `none` for a graded assignment. Only a removed safeguard is then a side effect. */
export function reviewSession(
  session: SessionFile,
  reviewed: Reviewed,
  descriptions: () => Descriptions,
  solution: PlayedSolution | 'none' = playOwnSolution(reviewed),
): RepairReview {
  const current = asTask(reviewed);
  const task = withEarlierValues(
    current,
    current.module.lesson.world,
    releaseOfWorld(session.world),
  );
  const { goals, edition, isRepair } = taskInEdition(task, beginningOf(session, task)?.edition);
  const { start, end, missed, relapses, werePodsReplaced, rebooted } = examine(
    session,
    task,
    descriptions,
  );
  // A test that the task's own solution fails too says nothing about the learner's.
  const expected =
    relapses.length > 0 && solution !== 'none'
      ? examine(solution.session, current, descriptions, rebooted).relapses
      : [];
  const own = new Map(relapses.map((each) => [JSON.stringify(each), each]));
  for (const each of expected) own.delete(JSON.stringify(each));
  const comparison =
    solution === 'none'
      ? {
          sideEffects: findSideEffects(start.cluster, end.cluster, safeguardRules),
          leftBroken: [],
          differences: [],
        }
      : compareStates({ start, end, healthy: solution.healthy }, isRepair);
  const missedAbout = (about: TaskGoal['about']): string[] =>
    goals.flatMap((goal) => (goal.about === about && missed.includes(goal.id) ? goal.id : []));
  const isSymptomGone = missedAbout(undefined).length === 0;
  // An exam's task may have several faults, and only some have a goal about their cause.
  const coversCause = !('goals' in reviewed) && goals.some(({ about }) => about === 'cause');
  const answers = {
    ...{ edition, isRepair, isSymptomGone, werePodsReplaced, rebooted },
    hasVisitors: session.inputs.some(({ input }) => input.type === 'visitors'),
    isCauseGone:
      (coversCause || isSymptomGone) &&
      missedAbout('cause').length === 0 &&
      comparison.leftBroken.length === 0,
    relapses: [...own.values()],
    violatedGoals: missedAbout('side-effects'),
    ...comparison,
  };
  return { verdict: verdictOf(answers), ...answers };
}

/** @param machines those to reboot, instead of the ones that the session changed. */
function examine(
  session: SessionFile,
  task: Task,
  descriptions: () => Descriptions,
  machines?: readonly string[],
): Examination {
  const { engine, session: played } = replayTask(session, task, descriptions, () => ({
    start: undefined as WorldState | undefined,
    begin(world: World, { cluster }: TaskJudge): void {
      this.start = captureWorld(world, cluster);
    },
  }));
  const { world, judge, listener, now: handedInAt } = engine;
  let end = captureWorld(world, judge.cluster);
  const relapses: Relapse[] = [];
  // An exam's task must be replayed exactly as it was scored, so it gets no further requests.
  const answered = task.module.lesson.kind === 'task' ? [] : judge.answeredRequests(world);
  const score = judge.judge(world, played.inputs, () => {
    end = captureWorld(world, judge.cluster);
    relapses.push(...probeRestarts(world, judge.cluster, handedInAt));
  });
  relapses.push(...probeRestarts(world, judge.cluster, handedInAt), ...(judge.notReplaced ?? []));
  const goals = score.goals.map((goal): GoalScore =>
    !goal.isMet && answered.includes(goal.id) ? { lostAfter: 'waiting', ...goal } : goal,
  );
  for (const { id, lostAfter } of goals)
    if (lostAfter !== undefined) relapses.push({ is: 'goal', goal: id, after: lostAfter });
  const { start = end } = listener;
  const rebooted = machines ?? changedMachines(world, start, end);
  if (rebooted.length > 0) {
    const working = judge.answeredRequests(world);
    relapses.push(...rebootMachines(world, judge.cluster, rebooted));
    for (const goal of without(working, judge.answeredRequests(world)))
      relapses.push({ is: 'goal', goal, after: 'reboot' });
  }
  return {
    start,
    rebooted,
    end,
    missed: goals.flatMap(({ id, isMet, lostAfter }) => (isMet || lostAfter ? [] : id)),
    relapses,
    werePodsReplaced: judge.notReplaced !== undefined,
  };
}
