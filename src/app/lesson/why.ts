/** Why a goal is not met, in a sentence: the author's own, or one that fits any lesson. */
import type { GoalView, Shortfall, Span, StepWords } from '../../worker/protocol.ts';
import type { ReaderWords } from './words/en.ts';

/** Undefined where there is nothing to say that would help. */
export function whyNot(
  { id, why, brokenAt }: GoalView,
  { fails = {} }: Pick<StepWords, 'fails'>,
  words: ReaderWords,
): readonly Span[] | undefined {
  // It is asked for on the spot; or another goal comes first.
  if (why === undefined || why.is === 'unanswered' || why.is === 'waiting') return undefined;
  const own = fails[id];
  if (own !== undefined) return own.map((span) => filled(span, why));
  const text = sentence(why, words, brokenAt !== undefined);
  return text === undefined ? undefined : [text];
}

function sentence(why: Shortfall, words: ReaderWords, isPast: boolean): string | undefined {
  const { actual, want } = why;
  switch (why.is) {
    case 'missing':
      return words.whyMissing([why.kind, why.name].join(' ').trim());
    case 'different':
      return words.whyDifferent(
        `${why.kind} ${why.name}`,
        lastOf(why.field),
        // A number that is not written is zero.
        actual === '–' && /^\d/.test(want) ? '0' : actual,
        want,
      );
    case 'present':
      return words.whyPresent(`${why.kind} ${why.name}`);
    case 'untrue':
      // True and false are words of the expression, not of the cluster.
      return /^(!= )?(true|false|–)$/.test(want) || actual === '–'
        ? undefined
        : (isPast ? words.whyBroken : words.whyUntrue)(actual, inSigns(want));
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

/** `>= 2` as people write it. */
const inSigns = (want: string): string =>
  want.replace('>=', '≥').replace('<=', '≤').replace('!=', '≠');

/** `status.readyReplicas` → `readyReplicas`. */
const lastOf = (field: string): string => field.split('.').at(-1) ?? field;

function filled(span: Span, { actual, want }: Shortfall): Span {
  const put = (text: string): string =>
    text.replaceAll('{actual}', actual).replaceAll('{want}', want);
  if (typeof span === 'string') return put(span);
  if ('strong' in span) return { ...span, strong: put(span.strong) };
  if ('code' in span) return { code: put(span.code) };
  return 'label' in span ? { label: put(span.label) } : span;
}
