/** Describes an unmet goal, for the sources that speak about one. */
import { valuesOf } from '../../lesson/goals/finding/finding-values.ts';
import type { Finding } from '../../lesson/goals/finding/finding.ts';
import { quotesFinding } from '../../lesson/requested-hints.ts';
import { isAttempt } from './attempts.ts';
import type { GoalFact, HelpMessage } from './message.ts';
import { withoutObscure } from './obscure-findings.ts';
import type { Situation, UnmetGoal } from './situation.ts';
import { statedText, withoutSpoilers } from './spoilers.ts';

/** Describes a goal, with as much of its finding as may be shown. */
export function goalMessage(
  goal: UnmetGoal,
  { request, disclosure }: Situation,
  isAsked = false,
): HelpMessage & GoalFact {
  const { text, revealed } = request;
  const { why = { is: 'untrue', actual: '', want: '' } } = goal;
  const subject = goal.finding && 'subject' in goal.finding ? goal.finding.subject : undefined;
  const id = ['goal', goal.id, subject?.kind, subject?.field].join('/');
  // The cause must not answer an open question.
  const level =
    (isAsked || revealed.includes(id)) && disclosure !== 'settings' ? 'all' : disclosure;
  const allowed =
    goal.finding && text && withoutSpoilers(goal.finding, level, statedText(text, text.numbers));
  const isBroken = isLost(goal);
  const advice = text?.fails[goal.id] ?? [];
  // The author's words say why a goal was lost, which a field's value at that time rarely does.
  const isExplained =
    isBroken && goal.finding?.is === 'value' && advice.length > 0 && !quotesFinding(advice);
  return {
    is: 'goal',
    id,
    goal: goal.id,
    why: {
      ...why,
      ...(isAsked ? valuesOf(why, goal.finding) : why.is === 'unused' && { want: '' }),
    },
    finding: allowed && withoutObscure(allowed),
    isBroken,
    hasAdvice: isAsked && quotesFinding(advice),
    ...(isExplained && { isExplained }),
    action: { do: isBroken ? 'restart' : 'more' },
  };
}

export const isLost = ({ brokenAt, why, finding }: UnmetGoal): boolean =>
  brokenAt !== undefined || why?.is === 'used' || why?.is === 'too-many' || isReplaced(finding);

/** Whether an object that had to be kept was deleted and created again. */
const isReplaced = (finding: Finding | undefined): boolean =>
  finding?.is === 'value' &&
  finding.subject.field === 'metadata.uid' &&
  finding.relation === 'same' &&
  !finding.isNegated;

/** Returns the goal whose object the last attempt wrote, or else the first. */
export function aimedGoal({ goals, actions }: Situation): UnmetGoal | undefined {
  const { written = [] } = actions.findLast(isAttempt) ?? {};
  const touched = goals.filter(({ objects }) => objects.some((uid) => written.includes(uid)));
  return touched[0] ?? goals[0];
}

/** Whether the cluster could change a finding without the learner. */
export function mayPass(finding: Finding | undefined): boolean {
  if (finding?.is === 'present')
    return finding.isDeleting === true || finding.subject.kind === 'Pod';
  if (finding?.is === 'absent' && (finding.subject.name ?? finding.subject.file) === undefined)
    return true;
  return finding === undefined || finding.isTransient === true;
}
