/** Describes a step and its problems. All texts come from the lesson and from Kubarium, and none from a learner's file. */
import type { Step } from '../lesson.ts';
import { plainText, sentencesIn } from '../plain-text.ts';
import type { HelpKind } from '../results/help-used.ts';
import { englishVerdicts } from '../results/mark-review.ts';
import type { Span, StepWords } from '../words.ts';
import type { CommandError } from './command-errors.ts';
import type { StepProblem } from './struggle.ts';

/** The English texts, which the page and the CSV file share. */
export const englishProblemWords = {
  kinds: {
    prediction: 'Wrong prediction',
    quiz: 'Wrong quiz answer',
    missed: 'Missed goal',
    answer: 'Wrong answer to a goal',
    setting: 'Wrong setting for a goal',
    lost: 'Goal broken',
    hint: 'Automatic hint',
    command: 'Failed command',
    review: 'Review',
    help: 'Help',
  } as Readonly<Record<StepProblem['is'], string>>,
  errors: {
    'not-simulated': 'not simulated in Kubarium',
    'unknown-program': 'command not found',
    'unknown-subcommand': 'unknown subcommand',
    'unknown-flag': 'unknown flag',
    'unknown-type': 'unknown resource type',
    'unknown-kind': 'wrong kind or apiVersion',
    yaml: 'YAML syntax error',
    'unknown-field': 'unknown field',
    immutable: 'the field cannot be changed',
    invalid: 'invalid object',
    'already-exists': 'it already exists',
    forbidden: 'forbidden by the API server',
    'not-found': 'object not found',
    'no-file': 'file not found',
    'not-started': 'the container is not running',
    'not-root': 'permission denied',
    'no-connection': 'cannot connect',
    timeout: 'timed out',
    usage: 'wrong or missing arguments',
    other: 'another error',
  } as Readonly<Record<CommandError, string>>,
  help: {
    hint: 'Asked for a hint',
    cause: 'Used Find the cause',
    show: 'Watched Show me',
    restore: 'Started from a working cluster',
    'give-up': 'Gave up',
  } as Readonly<Record<HelpKind, string>>,
  verdicts: englishVerdicts,
  failed: (command: string, error: string): string => `${command}: ${error}`,
  noOption: '(no option)',
};

export type ProblemWords = typeof englishProblemWords;

/** Returns a sentence as plain text. The name of a learner's object, such as `{stray}`, becomes an ellipsis. */
const sentenceOf = (spans: readonly Span[] | undefined): string =>
  plainText(spans ?? []).replaceAll(/\{[A-Za-z][\w-]*\}/g, '…');

/** Returns the sentence of a goal, also of one that only an earlier edition has, or of a graded question. */
export function goalSentence(words: StepWords | undefined, goal: string, edition = 0): string {
  const { earlierEditions = [] } = words ?? {};
  const found = [earlierEditions[edition - 1], words, ...earlierEditions].find(
    (each) => each && Object.hasOwn(each.goals, goal),
  );
  return sentenceOf(found?.goals[goal] ?? words?.questions?.[goal]?.question);
}

/** Returns a text by which a reader knows a step: its only goal, its first question, or the start of its task. */
export function stepSentence({ goals }: Step, words: StepWords | undefined): string {
  const [question] = Object.values(words?.questions ?? {});
  return (
    (goals.length === 1 && goalSentence(words, goals[0]?.id ?? '')) ||
    sentenceOf(question?.question ?? sentencesIn(words?.task ?? [])[0])
  );
}

export interface ProblemText {
  readonly kind: string;
  /** The question that was answered. */
  readonly question?: string;
  readonly text: string;
}

export function describeProblem(
  problem: StepProblem,
  step: Step,
  stepWords: StepWords | undefined,
  words: ProblemWords = englishProblemWords,
): ProblemText {
  const kind = words.kinds[problem.is];
  switch (problem.is) {
    case 'prediction': {
      const { question, options } = stepWords?.predict ?? {};
      return { kind, question: sentenceOf(question), text: sentenceOf(options?.[problem.option]) };
    }
    case 'quiz': {
      const quiz = [step.quiz, ...(step.questions ?? [])].find((each) => each?.id === problem.quiz);
      const { question, options } = stepWords?.questions?.[problem.quiz] ?? stepWords?.quiz ?? {};
      const textOf = (id = ''): string => sentenceOf(options?.[id]);
      const chosen = problem.answer.flatMap((id, i) => {
        if (quiz?.type !== 'match') return textOf(id);
        return id === quiz.answer[i] ? [] : `${textOf(quiz.options[i])} → ${textOf(id)}`;
      });
      const text = chosen.join(quiz?.type === 'order' ? ' → ' : ' / ') || words.noOption;
      return { kind, question: sentenceOf(question), text };
    }
    case 'hint':
      return {
        kind,
        text: sentencesIn(stepWords?.hints[problem.hint] ?? [])
          .map(sentenceOf)
          .join(' '),
      };
    case 'command': {
      const error = words.errors[problem.error];
      return { kind, text: problem.command ? words.failed(problem.command, error) : error };
    }
    case 'review':
      return { kind, text: words.verdicts[problem.verdict] };
    case 'help':
      return { kind, text: words.help[problem.kind] };
    default:
      return { kind, text: goalSentence(stepWords, problem.goal) };
  }
}
