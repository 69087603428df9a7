/** A class's struggles as a CSV file for a lesson's author. It has counts, and no name, file name or typed text. */
import { type CsvCell, formatCsv } from '../../lib/formats/csv.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import { currentRelease } from '../../lib/release.ts';
import { describeProblem, stepSentence } from './describe-struggle.ts';
import type { LessonStruggle, StepProblem } from './struggle.ts';

const header = [
  ...['Lesson', 'Title', 'Edition', 'Release', 'Handed in', 'Step', 'Step id', 'About'],
  ...['Reached', 'Solved', 'Needed help', 'Help not recorded', 'Made a mistake'],
  ...['Problem', 'Learners', 'Problem id', 'Question', 'Text'],
];

/** Each step has one row with its counts, followed by one for each problem. */
export function struggleCsv(
  lessons: readonly LessonStruggle<unknown>[],
  language: LessonLanguage = 'en',
): string {
  const rows = lessons.flatMap(({ id, title, edition, learners, steps }) =>
    steps.flatMap(({ step, number, problems, ...counts }): CsvCell[][] => {
      const words = counts.words[language];
      const place = [id, title[language], edition, currentRelease, learners, number, step.id];
      const { reached, solved, helped, unrecorded, mistaken, isTask } = counts;
      const others = isTask ? blanks(3) : [helped, unrecorded, mistaken];
      const totals = [stepSentence(step, words), reached, solved, ...others];
      return [
        [...place, ...totals, ...blanks(5)],
        ...problems.map(({ problem, examples }) => {
          const { kind, question, text } = describeProblem(problem, step, words);
          const about = [kind, examples.length, idOf(problem), question, text];
          return [...place, ...blanks(totals.length), ...about];
        }),
      ];
    }),
  );
  return formatCsv([header, ...rows]);
}

const blanks = (length: number): CsvCell[] => Array.from({ length });

/** Returns the ids by which the author finds a problem in the lesson's source. */
const idOf = ({ is: _, ...ids }: StepProblem): string =>
  Object.values(ids)
    .flat()
    .filter((each) => each !== undefined)
    .join(' ');
