/** The messages about the step's unmet goals. */
import { valuesOf } from '../../lesson/goals/finding/finding-values.ts';
import type { Finding } from '../../lesson/goals/finding/finding.ts';
import type { RootCause } from '../diagnosis/diagnosis.ts';
import { namespaceFlag } from '../diagnosis/examination.ts';
import { isAttempt } from './attempts.ts';
import type { GoalFact, HelpMessage } from './message.ts';
import { withoutObscure } from './obscure-findings.ts';
import type { Situation, UnmetGoal } from './situation.ts';
import { isStated, statedText, withoutSpoilers } from './spoilers.ts';
import { hasOnlyFollowedTask, isOnTrack } from './task-commands.ts';

/** The simulated ms that the cluster gets to react to an action, before its state is commented on. */
const reactionMs = 3_000;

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
    hasAdvice: isAsked && text?.fails[goal.id] !== undefined,
    action: { do: isBroken ? 'restart' : 'more' },
  };
}

const isLost = ({ brokenAt, why }: UnmetGoal): boolean =>
  brokenAt !== undefined || why?.is === 'used' || why?.is === 'too-many';

/** Whether a finding names something that the learner set in this step, and got wrong. */
const isMistake = (finding: Finding | undefined): boolean =>
  finding?.isOwn === true &&
  (finding.is !== 'value' || !/^(false)?$/.test(finding.actual) || finding.misplaced !== undefined);

const goalMessages = (situation: Situation): (HelpMessage & GoalFact)[] =>
  situation.goals
    .filter(({ why }) => why !== undefined)
    .map((goal) => goalMessage(goal, situation));

/** A goal can no longer be met. */
export const lostGoal = (situation: Situation): HelpMessage | undefined =>
  goalMessages(situation).find(({ isBroken }) => isBroken);

export const wrongSetting = (situation: Situation): (HelpMessage & GoalFact) | undefined =>
  hasOnlyFollowedTask(situation) || situation.goals.some(isLost)
    ? undefined
    : goalMessages(situation).find(({ finding }) => isMistake(finding));

/** A wrong field or name, which says more than a note about an earlier attempt. */
export function wrongValue(situation: Situation): HelpMessage | undefined {
  const message = wrongSetting(situation);
  return /value|absent/.test(message?.finding?.is ?? '') ? message : undefined;
}

/** The last attempt met no goal, and wrote only outside the one namespace that the goals are about. */
export function wrongNamespace({
  goals,
  written,
  actions,
  advancedAt,
  request: { text },
}: Situation): HelpMessage | undefined {
  const [wanted, ...others] = new Set(goals.flatMap(({ namespaces }) => namespaces));
  // A Pod may be a client for a test.
  const {
    kind = '',
    name = '',
    namespace: found,
  } = written.find((each) => each.kind !== 'Pod') ?? {};
  if (
    !text ||
    !wanted ||
    !found ||
    others.length > 0 ||
    written.some(({ namespace }) => namespace === wanted)
  )
    return undefined;
  if (advancedAt >= (actions.findLast(isAttempt)?.at ?? 0) || /-system$|^kube-flannel$/.test(found))
    return undefined;
  const stated = statedText(text, text.numbers);
  if (isStated(stated, found) || !(wanted === 'default' || isStated(stated, wanted)))
    return undefined;
  return {
    is: 'namespace',
    id: `namespace/${kind}/${name}`,
    kind,
    name,
    found,
    wanted,
    action: { do: 'more' },
  };
}

/** The last thing that the learner did was to give a wrong answer. */
export function wrongAnswer(situation: Situation): HelpMessage | undefined {
  const [goal] = situation.goals
    .filter(
      ({ why, answeredAt = -1 }) =>
        why?.is === 'wrong' && answeredAt >= (situation.actions.at(-1)?.at ?? 0),
    )
    .sort((a, b) => (b.answeredAt ?? 0) - (a.answeredAt ?? 0));
  return goal && goalMessage(goal, situation);
}

/** A command cannot create its object, because an earlier attempt left a wrong one. */
export function objectInTheWay(situation: Situation): HelpMessage | undefined {
  const { plain, line = '' } = situation.command ?? {};
  const problem = plain?.problems.find((each) => each.is === 'alreadyExists');
  if (problem === undefined) return undefined;
  const { kind, name, namespace } = problem;
  const finding = goalMessages(situation)
    .map((message) => message.finding)
    .find((each) => {
      const subject =
        each?.is === 'permission'
          ? each.binding?.object
          : each?.is === 'value'
            ? each.subject
            : undefined;
      return each?.isOwn && subject?.kind === kind && subject.name === name;
    });
  if (finding === undefined) return undefined;
  const context = / --context[= ]\S+/.exec(line)?.[0] ?? '';
  const command = `kubectl delete ${kind.toLowerCase()} ${name}${namespaceFlag(namespace)}${context}`;
  return {
    is: 'in-the-way',
    id: `in-the-way/${kind}/${name}`,
    kind,
    name,
    finding,
    action: { do: 'run', command },
  };
}

/** Returns the causes that affect an object of an unmet goal, as seen from that object. */
export const causesOfGoals = ({ goals, causes }: Situation): RootCause[] =>
  causes.flatMap((cause) => {
    const subject = goals
      .flatMap(({ objects }) => objects)
      .find((each) => cause.affects.includes(each));
    return subject === undefined ? [] : { ...cause, ...cause.bySubject[subject] };
  });

export function diagnosisMessage({
  id,
  cause,
  chain,
  command,
  cluster,
  mayBeIntended = false,
}: RootCause): HelpMessage {
  return {
    is: 'diagnosis',
    id,
    diagnosis: { cause, chain, command, cluster, mayBeIntended },
    action: { do: 'look', command },
  };
}

/** Returns the goal whose object the last attempt wrote, or else the first. */
export function aimedGoal({ goals, actions }: Situation): UnmetGoal | undefined {
  const { written = [] } = actions.findLast(isAttempt) ?? {};
  const touched = goals.filter(({ objects }) => objects.some((uid) => written.includes(uid)));
  return touched[0] ?? goals[0];
}

export function diagnosedGoal(situation: Situation): HelpMessage | undefined {
  const { disclosure, request } = situation;
  const goal = aimedGoal(situation);
  const isAutomatic =
    goal !== undefined && /guided|slips/.test(disclosure) && !isOnTrack(situation);
  const found =
    causesOfGoals(situation).find(({ id }) => request.revealed.includes(id)) ??
    causesOfGoals({ ...situation, goals: isAutomatic ? [goal] : [] }).find(
      (cause) =>
        explains(cause, goal?.finding) && (disclosure === 'guided' || isOwnSlip(cause, situation)),
    );
  return found && diagnosisMessage(found);
}

/** Whether a cause is a name or a value that neither the task nor a setup has, so that the learner brought it in. */
function isOwnSlip({ cause }: RootCause, { given, request: { text } }: Situation): boolean {
  return Object.entries(cause).some(
    ([key, value]) =>
      /^(name|image|key|executable|wanted|path)$/.test(key) &&
      typeof value === 'string' &&
      !isStated(`${given.replaceAll('\\n', ' ')} ${text && statedText(text, [])}`, value),
  );
}

/** Whether a cause is certain, and can be the reason for a finding. No fault changes a setting. */
function explains(
  { cause, mayBeIntended, isNew }: RootCause,
  finding: Finding | undefined,
): boolean {
  if (mayBeIntended || isNew || cause.is === 'unknown') return false;
  // A Service works without an external address, unless the goal is about that.
  if (cause.is === 'noLoadBalancer')
    return finding?.is === 'value' && /loadBalancer/.test(finding.subject.field ?? '');
  return finding?.is !== 'value' || mayPass(finding);
}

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

/** Whether the cluster could change a finding without the learner. */
function mayPass(finding: Finding | undefined): boolean {
  if (finding?.is === 'present')
    return finding.isDeleting === true || finding.subject.kind === 'Pod';
  if (finding?.is === 'absent' && (finding.subject.name ?? finding.subject.file) === undefined)
    return true;
  return finding === undefined || finding.isTransient === true;
}

const isCountingUp = ({ field, bound, actual, isFinal }: Finding & { is: 'visitors' }): boolean =>
  !isFinal &&
  actual > 0 &&
  bound?.is === 'least' &&
  /^(served|total|secondsWithoutFailure)$/.test(field);

function hasReacted({ actions, now }: Situation): boolean {
  const attempt = actions.findLast(isAttempt);
  return attempt !== undefined && now - attempt.at >= reactionMs;
}

/** An attempt has not met the next goal, and no cause is certain. */
export function unmetGoal(situation: Situation): HelpMessage | undefined {
  const { actions, advancedAt } = situation;
  const attempt = actions.findLast(isAttempt);
  const goal = aimedGoal(situation);
  if (goal?.why === undefined || goal.asks) return undefined;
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
