/** Explains why a goal is not met, with the author's sentence or a generic one. */
import type { GoalView, UnmetReason, Span, StepWords } from '../../../worker/protocol.ts';
import type { LessonMessages } from '../../locales/en/lesson.ts';
import { describeRequest } from './describe-request.ts';

/** Returns the explanation, or undefined if there is nothing helpful to say. */
export function explainGoal(
  { id, why, brokenAt }: GoalView,
  { fails = {} }: Pick<StepWords, 'fails'>,
  words: LessonMessages,
): readonly Span[] | undefined {
  // An unanswered goal shows its input instead, and a waiting one comes after another goal.
  if (why === undefined || why.is === 'unanswered' || why.is === 'waiting') return undefined;
  if (why.is === 'unsent') return [words.whyUnsent];
  const own = fails[id];
  if (why.is === 'request') {
    const { actual, want } = describeRequest(why, words.requestOutcomes);
    const advice = (own ?? []).map((span) => fillValues(span, { ...why, actual, want }));
    return [words.whyRequest(why.request, actual, want), ' ', ...advice];
  }
  if (own !== undefined) return own.map((span) => fillValues(span, why));
  const text = sentence(why, words, brokenAt !== undefined);
  return text === undefined ? undefined : [text];
}

function sentence(why: UnmetReason, words: LessonMessages, isPast: boolean): string | undefined {
  const { actual, want } = why;
  switch (why.is) {
    case 'missing':
      return words.whyMissing([why.kind, why.name].join(' ').trim());
    case 'different':
      return words.whyDifferent(
        `${why.kind} ${why.name}`,
        lastOf(why.field),
        // An omitted number is zero.
        actual === '–' && /^\d/.test(want) ? '0' : actual,
        want,
      );
    case 'present':
      return words.whyPresent(`${why.kind} ${why.name}`);
    case 'changed':
      return words.whyChanged(actual);
    case 'untrue':
      // True and false describe the expression, not the cluster, so they would not help.
      return /^(!= )?(true|false|–)$/.test(want) || actual === '–'
        ? undefined
        : (isPast ? words.whyBroken : words.whyUntrue)(actual, withSymbols(want));
    case 'traffic':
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

/** Replaces comparison operators with mathematical symbols. */
const withSymbols = (want: string): string =>
  want.replace('>=', '≥').replace('<=', '≤').replace('!=', '≠');

/** `status.readyReplicas` → `readyReplicas`. */
const lastOf = (field: string): string => field.split('.').at(-1) ?? field;

function fillValues(span: Span, { actual, want }: UnmetReason): Span {
  const put = (text: string): string =>
    text.replaceAll('{actual}', actual).replaceAll('{want}', want);
  if (typeof span === 'string') return put(span);
  if ('strong' in span) return { ...span, strong: put(span.strong) };
  if ('code' in span) return { code: put(span.code) };
  return 'label' in span ? { label: put(span.label) } : span;
}
