/** Chooses the one message that a learner gets. docs/help.md describes the order. */
import {
  deletedObject,
  explainedCommand,
  failedCommand,
  failedVisit,
  fileError,
  invalidFile,
  mistypedCommand,
  repairedVisit,
  unexplainedError,
  withheldCause,
} from './action-messages.ts';
import { isAttempt } from './attempts.ts';
import { causesOfGoals, diagnosedGoal, diagnosisMessage } from './diagnosis-messages.ts';
import { aimedGoal, goalMessage } from './goal-messages.ts';
import type { HelpMessage } from './message.ts';
import {
  lostGoal,
  objectInTheWay,
  wrongAnswer,
  wrongNamespace,
  wrongSetting,
  wrongValue,
} from './mistake-messages.ts';
import { noteOnAction, noteOnAttempt, noteOnState } from './note-messages.ts';
import { goalInProgress, unmetGoal } from './progress-messages.ts';
import type { Situation } from './situation.ts';
import { nearSolution, unappliedFile } from './solution-commands.ts';
import { standInOffer } from './stand-in-offer.ts';
import { differentCommand, skippedCommand } from './task-commands.ts';
import { wrongPlace, wrongPlaceOfCorrection } from './wrong-place.ts';

/** A source says what it knows, or nothing. Only this order decides between them. */
type Source = (situation: Situation) => HelpMessage | undefined;

const sources: readonly Source[] = [
  requestedCause,
  // The last action.
  differentCommand,
  wrongPlaceOfCorrection,
  mistypedCommand,
  fileError,
  invalidFile,
  skippedCommand,
  objectInTheWay,
  noteOnAction,
  wrongPlace,
  standInOffer,
  explainedCommand,
  unappliedFile,
  failedVisit,
  // The state, from the most certain cause to the plain fact.
  noteOnAttempt,
  wrongAnswer,
  wrongValue,
  noteOnState,
  lostGoal,
  deletedObject,
  wrongSetting,
  wrongNamespace,
  goalInProgress,
  diagnosedGoal,
  repairedVisit,
  nearSolution,
  withheldCause,
  unexplainedError,
  unmetGoal,
];

/** Returns what every source would say, the most useful first. */
export const allMessages = (situation: Situation): HelpMessage[] =>
  sources.flatMap((source) => source(situation) ?? []);

export const chooseMessage = (situation: Situation): HelpMessage | undefined =>
  allMessages(situation)[0];

/** The answer to "Find the cause". It stays until the next attempt, error or answer. */
function requestedCause(situation: Situation): HelpMessage | undefined {
  const { request, actions, goals } = situation;
  const { askedAt, revealed } = request;
  if (askedAt === undefined) return undefined;
  const causes = knownCauses(situation);
  const none = { is: 'no-cause', id: 'no-cause', action: { do: 'more' }, isNeutral: true } as const;
  if (askedAt === 'now')
    return causes.toSorted((a, b) => revealed.indexOf(a.id) - revealed.indexOf(b.id))[0] ?? none;
  const isOutdated =
    situation.advancedAt > askedAt ||
    goals.some(({ answeredAt = 0 }) => answeredAt > askedAt) ||
    actions.some(
      (action) => action.at > askedAt && (isAttempt(action) || action.state === 'failed'),
    );
  if (isOutdated) return undefined;
  return causes.length === 0 ? none : causes.find(({ id }) => id === revealed.at(-1));
}

/** Returns all that may be said on request, the deepest cause first. */
function knownCauses(situation: Situation): HelpMessage[] {
  const { goals, causes, command, disclosure, actions, request } = situation;
  const ofGoals = goals
    .filter(({ why }) => why !== undefined)
    .map((goal) => goalMessage(goal, situation, true))
    .filter(({ finding, hasAdvice, isBroken }) => finding !== undefined || hasAdvice || isBroken);
  // In a challenge, all that the learner did not break belongs to the task.
  const planted = causes.filter(
    ({ affects }) =>
      disclosure === 'none' &&
      !actions.some(({ written }) => written.some((uid) => affects.includes(uid))),
  );
  const related = causesOfGoals(situation);
  const diagnoses = causes.flatMap(
    ({ id }) => [...related, ...planted].find((each) => each.id === id) ?? [],
  );
  const isCertain = ({ cause, mayBeIntended }: (typeof causes)[number]): boolean =>
    cause.is !== 'unknown' && !mayBeIntended;
  return [
    ...ofGoals.filter(({ isBroken }) => isBroken),
    request.missing && deletedObject(situation),
    wrongPlace(situation, true),
    command?.plain?.isWithheld ? failedCommand(situation, true) : undefined,
    failedVisit(situation, true),
    ...diagnoses.filter(isCertain).map(diagnosisMessage),
    ...ofGoals.filter(({ finding }) => finding?.isOwn),
    nearSolution(situation, true),
    ...diagnoses.map(diagnosisMessage),
    ofGoals.find(({ goal }) => goal === aimedGoal(situation)?.id) ?? ofGoals[0],
    deletedObject(situation, true),
  ].filter((message) => message !== undefined);
}
