/** Plays the last task of a lesson or a challenge with leftover objects, or with pauses. */
import { backOffLimitMs } from '../exam/recovery.ts';
import type { Step } from '../lesson.ts';
import type { LessonSource, SourceLocation } from '../read/index.ts';
import { firstSolution, formatAction } from './attempts.ts';
import { type Habit, type MissedGoal, pauseBefore } from './gates/habits.ts';
import { lastOutput } from './gates/solutions.ts';
import { Learner } from './learner.ts';
import { Leftovers } from './leftovers.ts';
import { cacheKeyOf } from './play-all.ts';
import { digest, type PlayCache } from './play-cache.ts';
import { playSolution } from './play-solution.ts';
import { replayRecording, type StepResult } from './recording.ts';

const endCheckpoint = 'played with habits';

/** Returns the last step that has goals. */
export const lastTaskOf = ({ lesson }: LessonSource): Step | undefined =>
  lesson.steps.findLast(({ goals }) => goals.length > 0);

/**
 * Plays the first solution up to a step, and that step with the habits. A solved step stays solved,
 * so the leftovers come before the actions.
 * @param learner a learner who has not started the first step.
 */
export function playWithHabits(
  source: LessonSource,
  step: Step,
  habits: readonly Habit[],
  learner: Learner,
): void {
  const { lesson, proofs } = source;
  const [name = ''] = Object.keys(proofs.solutions);
  const earlier = { ...lesson, steps: lesson.steps.slice(0, lesson.steps.indexOf(step)) };
  playSolution({ ...source, lesson: earlier }, name, learner, { number: 0, isCurious: false });
  const actions = firstSolution(source)[step.id] ?? [];
  const commands = actions.map(formatAction).join('\n');
  const leftovers = new Leftovers(`${taskTextOf(source, step)}\n${commands}`, commands);
  learner.begin(step.id);
  for (const [index, action] of actions.entries()) {
    if (habits.includes('leftovers')) learner.leave(leftovers);
    if (habits.includes('slowly')) learner.do({ place: action.place, waitMs: pauseBefore(index) });
    if (!learner.act([action])) break;
  }
  learner.until(() => learner.isSolved, (proofs.waits[step.id] ?? 0) + backOffLimitMs);
  learner.checkpoint(endCheckpoint);
}

/** Returns the goals of a step that the first solution misses with these habits. */
export function missedWithHabits(
  source: LessonSource,
  step: Step,
  habits: readonly Habit[],
  cache: PlayCache,
): MissedGoal[] {
  const result = resultWithHabits(source, step, habits, cache);
  if (result === undefined || result.isSolved) return [];
  const { places } = source;
  return result.missed.map((id) => ({
    id,
    place: places.get(`${step.id}/goal/${id}`) ?? (places.get(step.id) as SourceLocation),
    detail: result.cause === undefined ? lastOutput(result) : `; ${result.cause}`,
  }));
}

function resultWithHabits(
  source: LessonSource,
  step: Step,
  habits: readonly Habit[],
  cache: PlayCache,
): StepResult | undefined {
  const { lesson, proofs } = source;
  const actions = Object.values(firstSolution(source)).map((each) => each.map(formatAction));
  const key = digest(habits, cacheKeyOf(lesson), actions, proofs.waits, taskTextOf(source, step));
  const lessonHash = digest(lesson);
  for (const cached of cache.find(key)) {
    const result = replayRecording(cached.recording, lesson).get(endCheckpoint);
    if (cached.lessonHash === lessonHash || result?.isSolved === true) return result;
  }
  const learner = new Learner(lesson);
  if (learner.setUp()) playWithHabits(source, step, habits, learner);
  cache.store(key, [{ lessonHash, recording: learner.recording }]);
  return replayRecording(learner.recording, lesson).get(endCheckpoint);
}

const taskTextOf = ({ words }: LessonSource, { id }: Step): string =>
  JSON.stringify(words.en.steps[id]?.task ?? []);
