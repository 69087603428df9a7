/** Gate G9: each goal is missed by some attempt, and each automatic hint appears in one. */
import type { LessonSource, SourceLocation } from '../../read/index.ts';
import { subjectPlace } from '../../read/references.ts';
import type { Findings } from '../findings.ts';
import type { Mutant } from '../mutants.ts';
import { checkpointName } from '../play-solution.ts';
import type { PlayResults } from '../play-all.ts';
import { attemptKey, type Attempt } from '../attempts.ts';
import { rejectAttempt } from './rejects.ts';

export function checkExercised(
  source: LessonSource,
  mutants: readonly Mutant[],
  { attempts, solutions }: PlayResults,
  findings: Findings,
): void {
  const { lesson, proofs, places } = source;
  const wrong = Object.values(proofs.rejects).map((reject) => rejectAttempt(source, reject));
  for (const { id, goals, hints } of lesson.steps) {
    const results = (tried: readonly Attempt[]) =>
      tried.flatMap((attempt) =>
        attempt.step === id ? (attempts.get(attemptKey(attempt)) ?? []) : [],
      );
    const rejected = results(wrong);
    // A goal that is unmet at the start counts as missed by doing nothing.
    const atStart = [...solutions.values()].flatMap(
      (checkpoints) => checkpoints.get(checkpointName(id, 'begun')) ?? [],
    );
    const all = [...rejected, ...results(mutants.map(({ attempt }) => attempt)), ...atStart];
    for (const { id: goal } of goals) {
      if (all.some(({ missed }) => missed.includes(goal))) continue;
      const place = places.get(`${id}/goal/${goal}`) as SourceLocation;
      findings.report(
        'G9',
        place,
        `no reject fails goal "${goal}"`,
        `goal ${goal}`,
        `offers/${id}`,
      );
    }
    for (const { id: hint, when } of hints) {
      if (when === undefined || rejected.some(({ advised }) => advised.includes(hint))) continue;
      const place = places.get(`${id}/hint/${hint}`) as SourceLocation;
      findings.report(
        'G9',
        place,
        `no reject triggers hint "${hint}"`,
        `hint ${hint}`,
        `offers/${id}`,
      );
    }
  }
}

/**
 * Checks that in some playthrough each cue is triggered, and each diagram has its subject, before
 * its step is solved.
 */
export function checkCues(
  { lesson, places }: LessonSource,
  plays: PlayResults,
  findings: Findings,
): void {
  const results = [...plays.solutions.values(), plays.attempts].flatMap((checkpoints) => [
    ...checkpoints.values(),
  ]);
  for (const [key, place] of places) {
    if (!key.includes('/cue/') || results.some(({ cued }) => cued.includes(key))) continue;
    findings.report('G9', place, 'this cue is never triggered before its step is solved');
  }
  for (const { id, subject } of lesson.steps) {
    const diagram = subject?.diagram;
    if (diagram === undefined || results.some(({ drawn }) => drawn.includes(id))) continue;
    const place = places.get(`${id}/diagram`) ?? subjectPlace(places, id);
    const cause = `"${diagram.of}" never exists in this step as a subject of the diagram ${diagram.show}`;
    findings.report('G9', place, cause, `diagram ${id}`);
  }
}
