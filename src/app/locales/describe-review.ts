/** Describes the review of a repair, for the page and the command line. Text in backticks is code. */
import type { Difference, RepairReview, SideEffect } from '../../worker/for-lessons.ts';
import type { messages } from './en/repair-review.ts';

type ReviewMessages = typeof messages;
export type Tone = 'good' | 'bad' | 'neutral';

export interface ReviewLine {
  readonly text: string;
  /** The goal whose text follows. */
  readonly goal?: string;
  readonly isHarmless?: true;
}

export interface ReviewAnswer {
  readonly question: string;
  readonly answer: string;
  readonly tone: Tone;
  readonly lines: readonly ReviewLine[];
}

const maxListed = 3;

const code = (text: string): string => `\`${text.replaceAll('`', "'") || '""'}\``;

const place = (
  { subject, namespace = 'default' }: SideEffect | Difference,
  words: ReviewMessages,
): string =>
  namespace === 'default' ? code(subject) : words.inNamespace(code(subject), code(namespace));

function list(texts: readonly string[], { separator }: ReviewMessages): string {
  const all = [...new Set(texts)].map(code);
  return (all.length > maxListed ? [...all.slice(0, maxListed), '…'] : all).join(separator);
}

/** Returns one sentence for each rule and subject. */
export function describeEffects(effects: readonly SideEffect[], words: ReviewMessages): string[] {
  const keyOf = (effect: SideEffect): string => effect.rule + place(effect, words);
  return [...new Map(effects.map((each) => [keyOf(each), each]))].map(([key, effect]) => {
    const details = effects.flatMap((each) => (keyOf(each) === key ? each.detail : []));
    return words.effects[effect.rule](place(effect, words), list(details, words));
  });
}

function describeDifference(difference: Difference, words: ReviewMessages): string {
  const { is, path, actual, healthy } = difference;
  const field = path?.replace(/^spec\.(template\.spec\.)?/, '');
  const subject = place(difference, words) + (field ? ` ${code(field)}` : '');
  if (actual === undefined && healthy === undefined) return words[is](subject);
  const show = (value: string | undefined): string =>
    value === undefined ? words.unset : code(value);
  return words.values(subject, show(actual), show(healthy));
}

export function describeVerdict(
  { verdict, hasVisitors, isRepair }: RepairReview,
  words: ReviewMessages,
): string {
  if (verdict === 'workaround' && hasVisitors) return words.servedWorkaround;
  if (verdict === 'side-effects' && isRepair) return words.completeWithEffects;
  return verdict === 'clean' && isRepair ? words.complete : words.verdicts[verdict];
}

/** Returns only the consequences that the review has shown, for a lesson's last task. */
export const describeFindings = (review: RepairReview, words: ReviewMessages): ReviewLine[] =>
  describeAnswers(review, words).flatMap(({ lines }) => lines.filter((line) => !line.isHarmless));

/** Describes a last task without such consequences. It names what the solution leaves in another state. */
export function describeHarmless({ differences }: RepairReview, words: ReviewMessages): string {
  const changed = differences.filter(({ is, path }) => is !== 'added' || path !== undefined);
  const places = [...new Set(changed.map((each) => place(each, words)))].slice(0, maxListed);
  const { clean, differs } = words.lastTask;
  return places.length === 0 ? clean : clean + differs(places.join(words.separator));
}

export function describeAnswers(review: RepairReview, words: ReviewMessages): ReviewAnswer[] {
  const { isSymptomGone, isCauseGone, leftBroken, relapses } = review;
  const yesOrNo = (question: string, isGood: boolean, lines: ReviewLine[] = []): ReviewAnswer => ({
    question,
    answer: isGood ? words.yes : words.no,
    tone: isGood ? 'good' : 'bad',
    lines,
  });
  const lasts = yesOrNo(words.questions.lasts, relapses.length === 0, [
    ...(['restarts', 'no-new-pods', 'not-back'] as const).flatMap((is) => {
      const subjects = relapses.flatMap((each) => (each.is === is ? each.subject : []));
      return subjects.length > 0
        ? { text: words.relapses[is](list(subjects, words), list(review.rebooted, words)) }
        : [];
    }),
    ...relapses.flatMap((each) =>
      each.is === 'goal' ? { text: words.relapses[each.after], goal: each.goal } : [],
    ),
  ]);
  const rest = describeRest(review, words);
  if (!review.isRepair) return relapses.length > 0 ? [lasts, rest] : [rest];
  const passed: ReviewAnswer =
    isSymptomGone && review.werePodsReplaced
      ? { ...lasts, answer: review.rebooted.length > 0 ? words.lastsReboot : words.lasts }
      : { ...lasts, answer: words.untested, tone: 'neutral' };
  return [
    yesOrNo(words.questions.symptom, isSymptomGone),
    yesOrNo(
      words.questions.cause,
      isCauseGone,
      describeEffects(leftBroken, words).map((text) => ({ text })),
    ),
    relapses.length > 0 ? lasts : passed,
    rest,
  ];
}

function describeRest(review: RepairReview, words: ReviewMessages): ReviewAnswer {
  const harmful = [
    ...describeEffects(review.sideEffects, words).map((text) => ({ text })),
    ...review.violatedGoals.map((goal) => ({ text: words.violated, goal })),
  ];
  const harmless = review.differences.map((each): ReviewLine => ({
    text: describeDifference(each, words),
    isHarmless: true,
  }));
  const lines = [...harmful, ...harmless];
  return {
    question: words.questions.rest,
    answer: lines.length === 0 ? words.nothing : '',
    tone: harmful.length > 0 ? 'bad' : harmless.length > 0 ? 'neutral' : 'good',
    lines,
  };
}
