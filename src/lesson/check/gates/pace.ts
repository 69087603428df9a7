/** Gate G12, too: a lesson takes no longer than it says, and than people stay. */
import type { LessonSource, SourceLocation } from '../../read/index.ts';
import { plainText, sentencesIn } from '../../plain-text.ts';
import type { LessonWords, StepWords } from '../../words.ts';
import type { Findings } from '../findings.ts';
import { lookAt } from '../play-solution.ts';
import type { Plays, Sights } from '../rehearse.ts';

/** For somebody who makes no mistake: others need half as long again. */
const longestMinutes = 15;
/** As people read on a screen, and think. */
const wordsPerMinute = 200;
/** To find a command, type or click it, and see what it does. */
const secondsPerAction = 15;
/** Whoever waits longer lets time run faster. */
const longestWaitSeconds = 60;

export function checkPace(source: LessonSource, plays: Plays, findings: Findings): void {
  const { lesson, places } = source;
  const [[solution, sights] = ['', undefined]] = plays.solutions;
  if (sights === undefined || lesson.kind === 'challenge') return;
  const minutes = Math.round(minutesOf(source, sights));
  const place = places.get('minutes') ?? (places.get('id') as SourceLocation);
  if (minutes > longestMinutes) {
    const cause = `it takes at least ${minutes} minutes: ${longestMinutes} are the most`;
    findings.tell('G12', place, cause, 'minutes', `solutions/${solution}`);
  } else if (minutes > lesson.minutes) {
    const cause = `it takes at least ${minutes} minutes, not ${lesson.minutes}`;
    findings.tell('G12', place, cause, 'minutes', `solutions/${solution}`);
  }
}

/** For somebody who takes the first solution. */
export function minutesOf({ lesson, words, proofs }: LessonSource, sights: Sights): number {
  const [solution = {}] = Object.values(proofs.solutions);
  const actions = Object.values(solution).flat().length;
  const waits = lesson.steps.map(({ id, predict }) => {
    const end = sights.get(lookAt(id, predict === undefined ? 'acted' : 'foreseen'))?.at ?? 0;
    const ms = end - (sights.get(lookAt(id, 'read'))?.at ?? end);
    return Math.min(longestWaitSeconds, ms / 1_000);
  });
  const seconds = actions * secondsPerAction + waits.reduce((sum, each) => sum + each, 0);
  return wordsIn(words.en) / wordsPerMinute + seconds / 60;
}

function wordsIn({ title, about, steps, end, recap }: LessonWords): number {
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
