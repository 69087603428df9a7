/** Part of gate G12: a lesson takes no longer than it claims, and at most 15 minutes. */
import type { LessonSource, SourceLocation } from '../../read/index.ts';
import { plainText, sentencesIn } from '../../plain-text.ts';
import type { LessonWords, StepWords } from '../../words.ts';
import type { Findings } from '../findings.ts';
import { checkpointName } from '../play-solution.ts';
import type { PlayResults, StepResults } from '../play-all.ts';
import { wordsOfSteps } from '../../results/editions.ts';

/** The limit for a learner who makes no errors. Others need about half as long again. */
const longestMinutes = 15;
/** The speed of careful reading on a screen. */
const wordsPerMinute = 200;
/** The time to find a command, type or click it, and see its result. */
const secondsPerAction = 15;
/** Learners speed up the simulation instead of waiting longer. */
const longestWaitSeconds = 60;

export function checkPace(source: LessonSource, plays: PlayResults, findings: Findings): void {
  const { lesson, places } = source;
  const [[solution, results] = ['', undefined]] = plays.solutions;
  if (results === undefined || lesson.kind === 'challenge') return;
  const minutes = Math.round(estimateMinutes(source, results));
  const place = places.get('minutes') ?? (places.get('id') as SourceLocation);
  if (minutes > longestMinutes) {
    const cause = `the lesson takes at least ${minutes} minutes; the limit is ${longestMinutes}`;
    findings.report('G12', place, cause, 'minutes', `solutions/${solution}`);
  } else if (minutes > lesson.minutes) {
    const cause = `the lesson takes at least ${minutes} minutes, not ${lesson.minutes}`;
    findings.report('G12', place, cause, 'minutes', `solutions/${solution}`);
  }
}

/** Estimates the minutes that a learner needs with the first solution. */
function estimateMinutes({ lesson, words, proofs }: LessonSource, results: StepResults): number {
  const [solution = {}] = Object.values(proofs.solutions);
  const actions = lesson.steps.flatMap(({ id }) => solution[id] ?? []).length;
  const waits = lesson.steps.map(({ id, predict }) => {
    const end =
      results.get(checkpointName(id, predict === undefined ? 'acted' : 'foreseen'))?.at ?? 0;
    const ms = end - (results.get(checkpointName(id, 'read'))?.at ?? end);
    return Math.min(longestWaitSeconds, ms / 1_000);
  });
  const seconds = actions * secondsPerAction + waits.reduce((sum, each) => sum + each, 0);
  return countWords(wordsOfSteps(lesson, words.en)) / wordsPerMinute + seconds / 60;
}

function countWords({ title, about, steps, end, recap }: LessonWords): number {
  const sentences = Object.values(steps).flatMap((step: StepWords) => [
    ...sentencesIn([...step.task, ...step.done]),
    ...Object.values(step.goals),
    ...[step.predict, ...Object.values(step.questions ?? {})].flatMap((asked) =>
      asked === undefined ? [] : [asked.question, ...Object.values(asked.options)],
    ),
  ]);
  const last = sentencesIn([...end, ...(recap?.blocks ?? [])]);
  return [title, about, ...[...sentences, ...last].map(plainText)].join(' ').split(/\s+/).length;
}
