/** The messages that say whether a goal is making progress after an attempt. */
import type { Finding } from '../../lesson/goals/finding/finding.ts';
import { isAttempt, isChange } from './attempts.ts';
import { causesOfGoals } from './diagnosis-messages.ts';
import { aimedGoal, goalMessage, mayPass } from './goal-messages.ts';
import type { HelpMessage } from './message.ts';
import type { Situation, UnmetGoal } from './situation.ts';
import { hasOnlyFollowedTask, isOnTrack } from './task-commands.ts';

/** The simulated ms that the cluster gets to react to an action, before its state is commented on. */
const reactionMs = 3_000;

/** The first unmet goal waits for something that is making progress. */
export function goalInProgress(situation: Situation): HelpMessage | undefined {
  const [goal] = situation.goals;
  if (goal === undefined || !hasReacted(situation)) return undefined;
  const { finding, activity } = goal;
  const waiting = { action: { do: 'wait' }, isNeutral: true } as const;
  if (finding?.is === 'visitors' && isCountingUp(finding))
    return { ...goalMessage(goal, situation), ...waiting };
  if (!activity || !mayPass(finding) || situation.disclosure === 'settings') return undefined;
  const isAboutPods =
    finding?.is === 'present' || (finding?.is === 'value' && !finding.subject.isInContainer);
  if (activity.does === 'stop' && !isAboutPods) return undefined;
  // A Pod that waits for a missing volume looks like one that is starting.
  const isStuck =
    !/notice|evict/.test(activity.does) &&
    !(finding?.is === 'present' && finding.isDeleting) &&
    causesOfGoals({ ...situation, goals: [goal] }).some(
      ({ mayBeIntended, cause }) => !mayBeIntended && cause.is !== 'noLoadBalancer',
    );
  return isStuck
    ? undefined
    : { is: 'progress', id: `progress/${activity.does}/${activity.name}`, ...activity, ...waiting };
}

const isCountingUp = ({ field, bound, actual, isFinal }: Finding & { is: 'visitors' }): boolean =>
  !isFinal &&
  actual > 0 &&
  bound?.is === 'least' &&
  /^(served|total|secondsWithoutFailure)$/.test(field);

/** Whether the cluster is working on something that may meet a goal. */
export const isInProgress = ({ activity, finding }: UnmetGoal): boolean =>
  activity !== undefined && mayPass(finding);

/** Whether the last attempt has not failed, and may still meet a goal. */
export function isUnderWay(situation: Situation): boolean {
  const attempt = situation.actions.findLast(isAttempt);
  if (attempt === undefined || attempt.state === 'failed' || situation.command?.hasFailed)
    return false;
  if (attempt.type !== 'line' || attempt !== situation.actions.at(-1)) return false;
  const goal = aimedGoal(situation);
  if (goal === undefined || !isChange(attempt)) return attempt.state === 'running';
  if (!hasReacted(situation) || attempt.state === 'running') return true;
  return goalInProgress({ ...situation, goals: [goal] }) !== undefined;
}

/** Whether an attempt has just started, so that what is known describes the time before it. */
export function hasJustStarted(situation: Situation): boolean {
  const attempt = situation.actions.findLast(isAttempt);
  return attempt?.type === 'line' && attempt.state === 'running' && !hasReacted(situation);
}

function hasReacted({ actions, now }: Situation): boolean {
  const attempt = actions.findLast(isAttempt);
  return attempt !== undefined && now - attempt.at >= reactionMs;
}

/** An attempt has not met the next goal, and no cause is certain. */
export function unmetGoal(situation: Situation): HelpMessage | undefined {
  const { actions, advancedAt, now } = situation;
  const attempt = actions.findLast(isAttempt);
  const goal = aimedGoal(situation);
  if (goal?.why === undefined || goal.asks) return undefined;
  // A command that only looks is no attempt, but it can meet a goal.
  const last = actions.at(-1);
  if (last?.state === 'running' && now - last.at < reactionMs) return undefined;
  const message = { ...goalMessage(goal, situation), isNeutral: true };
  if (goal.finding?.is === 'command') return message;
  if (attempt === undefined || attempt.state === 'running' || !hasReacted(situation))
    return undefined;
  // The learner is watching what the task's commands or a predicted action bring about.
  const isWatching =
    situation.disclosure === 'settings' ||
    (attempt.state === 'done' && hasOnlyFollowedTask(situation));
  if ((isWatching && mayPass(goal.finding)) || isOnTrack(situation)) return undefined;
  // An attempt that met one goal was not meant for the next, unless it also wrote a value of that one.
  const hasWritten =
    goal.finding?.is === 'value' && goal.objects.some((uid) => attempt.written.includes(uid));
  return hasWritten || attempt.at > advancedAt ? message : undefined;
}
