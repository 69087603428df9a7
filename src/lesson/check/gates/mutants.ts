/**
 * Whether the goals ask for what the text asks for: no less (gate G4: mutants fail) and no more (gate G8:
 * what has to be so is said).
 */
import type { LessonSource, SourceLocation } from '../../read/index.ts';
import { isCode, plainText, sentencesIn, textOfSpan } from '../../plain-text.ts';
import type { Span, StepWords } from '../../words.ts';
import type { Findings } from '../findings.ts';
import type { Mutant } from '../mutants.ts';
import type { Plays } from '../rehearse.ts';
import { keyOfWay, textOfAction } from '../ways.ts';

const languages = ['en', 'zh'] as const;

export function checkMutants(
  source: LessonSource,
  mutants: readonly Mutant[],
  { ways }: Plays,
  findings: Findings,
): void {
  for (const { id, way, place, value, what } of mutants) {
    const seen = ways.get(keyOfWay(way));
    if (seen === undefined) continue;
    const { step } = way;
    if (seen.isSolved) {
      const isAsked = value === undefined || asksFor(source.words.en.steps[step], value);
      if (!isAsked) continue;
      findings.tell(
        'G4',
        place,
        `step "${step}" is solved with a mistake, too: ${what}`,
        id,
        `mutants/${id}`,
      );
    } else if (value !== undefined && isNeeded(source, step, value)) {
      for (const language of languages) {
        if (says(source.words[language].steps[step], value)) continue;
        const told = source.files[language].places.get(step) as SourceLocation;
        const cause = `step "${step}" is not solved without "${value}", and the text does not say it`;
        findings.tell('G8', told, cause, id, `mutants/${id}`);
      }
    }
  }
}

/**
 * Whether every solution has it, and it is not in the learner's files. Of a broken cluster nothing need
 * be told: that is the riddle.
 */
function isNeeded({ lesson, proofs }: LessonSource, step: string, value: string): boolean {
  if (lesson.kind === 'challenge') return false;
  const setups = [lesson.setup, lesson.steps.find(({ id }) => id === step)?.setup];
  const given = setups.flatMap((setup) => [...(setup?.apply ?? []), ...(setup?.files ?? [])]);
  if (given.some(({ text }) => text.includes(value))) return false;
  return Object.values(proofs.solutions).every((solution) =>
    (solution[step] ?? []).some((action) => has(textOfAction(action), value)),
  );
}

const nothing: Pick<StepWords, 'task' | 'goals' | 'predict'> = { task: [], goals: {} };

/** Whether the text, not only a command in it, asks for this: names stand in code, numbers may be words. */
function asksFor(words: StepWords | undefined, value: string): boolean {
  // A question tells what there is, and asks for nothing.
  const { predict: _, ...asking } = words ?? nothing;
  const spans = spansOf(asking);
  const named = spans.filter(isCode).map(textOfSpan);
  return /^\d/.test(value) ? hasForm(plainText(spans), value) : has(named.join('\n'), value);
}

/** Whether a text has a name or a number in it, if only in a command. */
function says(words: StepWords | undefined, value: string): boolean {
  if (words === undefined) return false;
  const commands = words.task.flatMap((block) =>
    'command' in block ? [block.command] : 'listing' in block ? [block.listing] : [],
  );
  return hasForm([plainText(spansOf(words)), ...commands].join('\n'), value);
}

const hasForm = (text: string, value: string): boolean =>
  [value, ...(numerals[Number(value)] ?? [])].some((form) => has(text, form));

/** As a whole word, where it is written with letters. */
function has(text: string, word: string): boolean {
  const [before, after] = /^[\w.-]+$/.test(word) ? ['(?<![\\w-])', '(?![\\w-])'] : ['', ''];
  return new RegExp(`${before}${word.replaceAll('.', '\\.')}${after}`, 'i').test(text);
}

const numerals: Readonly<Record<number, readonly string[]>> = {
  0: ['no', 'none', 'zero', '零', '没有'],
  1: ['one', 'once', '一'],
  2: ['two', 'twice', 'both', '二', '两'],
  3: ['three', '三'],
  4: ['four', '四'],
  5: ['five', '五'],
  6: ['six', '六'],
  7: ['seven', '七'],
  8: ['eight', '八'],
  9: ['nine', '九'],
  10: ['ten', '十'],
};

const spansOf = ({
  task,
  goals,
  predict,
}: Pick<StepWords, 'task' | 'goals' | 'predict'>): readonly Span[] => [
  ...sentencesIn(task).flatMap((spans) => [...spans, ' ']),
  ...Object.values(goals).flatMap((spans) => [...spans, ' ']),
  ...(predict?.question ?? []),
];
