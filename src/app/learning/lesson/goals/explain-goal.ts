/** Explains why a goal is not met: first what was found, then the author's advice. */
import { type Finding, plainText, valuesOf } from '../../../../worker/for-lessons.ts';
import type { GoalView, UnmetReason, Span, StepWords } from '../../../../worker/protocol.ts';
import type { LessonMessages } from '../../../locales/en/lesson.ts';
import { describeFinding, isObscure, toSpans } from '../../findings/describe-finding.ts';
import { type Disclosure, statedText, withoutSpoilers } from '../../findings/spoilers.ts';
import { describeRequest } from './describe-request.ts';

export interface GoalExplanation {
  readonly found: readonly Span[];
  readonly advice: readonly Span[];
  /** Whether it names something that the learner did in this step, and got wrong. */
  readonly isMistake: boolean;
  /** Set if the numbers change each second, so that a screen reader must not announce them. */
  readonly isCounting?: true;
}

/** The circumstances in which an author's advice may be out of date. */
export interface Situation {
  /** Whether a note tells the learner to undo a mistake or to start the step again. */
  readonly mustGoBack?: boolean;
  /** Whether the cluster may still be reacting to the learner's last change. */
  readonly isCatchingUp?: boolean;
}

/** Returns undefined if there is nothing helpful to say. */
export function explainGoal(
  { id, why, brokenAt }: GoalView,
  finding: Finding | undefined,
  disclosure: Disclosure,
  step: Pick<StepWords, 'task' | 'goals' | 'fails'>,
  words: LessonMessages,
  { mustGoBack, isCatchingUp }: Situation = {},
): GoalExplanation | undefined {
  // An unanswered goal shows its input instead, and a waiting one comes after another goal.
  if (why === undefined || why.is === 'unanswered' || why.is === 'waiting') return undefined;
  if (why.is === 'unsent') return { found: [], advice: [words.whyUnsent], isMistake: false };
  const written = step.fails?.[id];
  const own = mustGoBack && brokenAt === undefined ? undefined : written;
  const allowed =
    finding && withoutSpoilers(finding, disclosure, statedText(step, words.findings.numbers));
  const shown = allowed && withoutObscure(allowed, written !== undefined, words);
  const values =
    why.is === 'request' ? describeRequest(why, words.requestOutcomes) : valuesOf(why, finding);
  const quotesValue = plainText(own ?? []).includes('{actual}');
  const isRepeated = quotesValue
    ? shown?.is !== 'absent' && shown?.is !== 'answer'
    : own?.length && shown && onlyNegatesGoal(shown);
  const fact = shown && !isRepeated && describeFinding(shown, words.findings);
  const reason =
    (own === undefined && shown?.is !== 'answer') ||
    why.is === 'request' ||
    (why.is === 'traffic' && !quotesValue && (disclosure === 'all' || disclosure === 'guided'))
      ? describeReason({ ...why, ...values }, words)
      : undefined;
  const found = [
    ...(fact ? toSpans(brokenAt === undefined ? fact : words.findings.atThatTime(fact)) : []),
    ...(reason ? [(fact ? words.findings.gap : '') + reason] : []),
  ];
  const isEarly = isCatchingUp && fact && shown.isTransient && brokenAt === undefined;
  const advice = (isEarly ? [] : (own ?? [])).map((span, i) =>
    fillValues(
      i === 0 && fact && typeof span === 'string'
        ? span.replace(new RegExp(words.findings.notYet), '')
        : span,
      values,
    ),
  );
  if (
    brokenAt !== undefined &&
    shown?.is === 'visitors' &&
    !plainText(advice).includes(words.again)
  )
    advice.push(words.findings.gap + words.findings.visitors.restart(words.again));
  if (found.length + advice.length === 0) return undefined;
  return {
    found,
    advice,
    ...(shown?.is === 'visitors' && brokenAt === undefined && { isCounting: true }),
    isMistake:
      shown?.isOwn === true &&
      (shown.is !== 'value' || shown.actual !== '' || shown.misplaced !== undefined),
  };
}

function withoutObscure(
  finding: Finding,
  hasAdvice: boolean,
  { findings }: LessonMessages,
): Finding | undefined {
  if (isObscure(finding, hasAdvice, findings)) return undefined;
  return finding.is === 'value' && finding.nearest && isObscure(finding.nearest, true, findings)
    ? { ...finding, nearest: undefined }
    : finding;
}

/** Whether a finding adds nothing to an author's text about the goal. */
const onlyNegatesGoal = (finding: Finding): boolean =>
  (finding.is === 'present' && !finding.isDeleting) ||
  (finding.is === 'absent' && !(finding.near ?? finding.subject.name ?? finding.subject.file)) ||
  (finding.is === 'response' && !finding.last) ||
  (finding.is === 'value' &&
    !(
      finding.subject.kind ??
      finding.subject.file ??
      finding.subject.machine ??
      finding.subject.comparison
    ));

function describeReason(why: UnmetReason, words: LessonMessages): string | undefined {
  const { actual, want } = why;
  switch (why.is) {
    case 'request':
      return words.whyRequest(why.request, actual, want);
    case 'traffic':
      if (why.requests > 0 && why.failed === 0 && why.least !== undefined)
        return words.whyFewRequests(why.requests, why.least);
      return why.requests === 0 ? words.whyNoTraffic : words.whyTraffic(why.requests, why.failed);
    case 'unused':
      return words.whyUnused(want);
    case 'used':
      return words.whyUsed(actual);
    case 'too-many':
      return words.whyTooMany(actual, want.replace('<= ', ''));
    case 'wrong':
      return words.whyWrong(actual);
    default:
      return undefined;
  }
}

function fillValues(span: Span, { actual, want }: Pick<UnmetReason, 'actual' | 'want'>): Span {
  const put = (text: string): string =>
    text.replaceAll(/\{(actual|want)\}/g, (_, name) => (name === 'actual' ? actual : want));
  if (typeof span === 'string') return put(span);
  if ('strong' in span) return { ...span, strong: put(span.strong) };
  if ('code' in span) return { code: put(span.code) };
  return 'label' in span ? { label: put(span.label) } : span;
}
