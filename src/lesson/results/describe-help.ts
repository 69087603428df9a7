/** Describes the help that was used, in the terminal, the CSV file and on the page. */
import { type HelpKind, type HelpReport, kindsIn, type StepHelp } from './help-used.ts';

/** The English texts, which the page and the command line share. */
export const englishHelpWords = {
  kinds: {
    hint: (count: number): string => (count === 1 ? '1 hint' : `${count} hints`),
    cause: (count: number): string => `Find the cause${count === 1 ? '' : ` (${count} times)`}`,
    show: (): string => 'Show me',
    restore: (): string => 'a working cluster',
    'give-up': (): string => 'gave up',
  } as Readonly<Record<HelpKind, (count: number) => string>>,
  none: 'none',
  notRecorded: 'not recorded',
  inStep: (step: string, help: string): string => `${step}: ${help}`,
  comma: ', ',
};

export type HelpWords = typeof englishHelpWords;

const describeStepHelp = (help: StepHelp, words: HelpWords = englishHelpWords): string =>
  kindsIn(help)
    .map((kind) => words.kinds[kind](help[kind] ?? 1))
    .join(words.comma);

/** Returns one part for each step with help. It says "none" only if every step was recorded. */
export function describeHelp(
  { used, unaided, unrecorded }: HelpReport,
  words: HelpWords = englishHelpWords,
  nameOf: (step: string) => string = (step) => step,
): string[] {
  if (used.length === 0 && unaided === 0) return [words.notRecorded];
  const parts = used.map(({ step, help }) =>
    words.inStep(nameOf(step), describeStepHelp(help, words)),
  );
  if (unrecorded.length > 0)
    parts.push(words.inStep(unrecorded.map(nameOf).join(words.comma), words.notRecorded));
  return parts.length > 0 ? parts : [words.none];
}
