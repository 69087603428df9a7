/** Gate G9: each goal is missed by somebody, and each hint that comes by itself has come. */
import type { LessonSource, SourceLocation } from '../../read/index.ts';
import type { Findings } from '../findings.ts';
import type { Mutant } from '../mutants.ts';
import { lookAt } from '../play-solution.ts';
import type { Plays } from '../rehearse.ts';
import { keyOfWay, type Way } from '../ways.ts';
import { wayOfReject } from './rejects.ts';

export function checkProven(
  source: LessonSource,
  mutants: readonly Mutant[],
  { ways, solutions }: Plays,
  findings: Findings,
): void {
  const { lesson, proofs, places } = source;
  const wrong = Object.values(proofs.rejects).map((reject) => wayOfReject(source, reject));
  for (const { id, goals, hints } of lesson.steps) {
    const seen = (tried: readonly Way[]) =>
      tried.flatMap((way) => (way.step === id ? (ways.get(keyOfWay(way)) ?? []) : []));
    const rejected = seen(wrong);
    // Whoever does nothing misses what is not so from the beginning.
    const begun = [...solutions.values()].flatMap(
      (sights) => sights.get(lookAt(id, 'begun')) ?? [],
    );
    const all = [...rejected, ...seen(mutants.map(({ way }) => way)), ...begun];
    for (const { id: goal } of goals) {
      if (all.some(({ missed }) => missed.includes(goal))) continue;
      const place = places.get(`${id}/goal/${goal}`) as SourceLocation;
      findings.tell(
        'G9',
        place,
        `no wrong way misses goal "${goal}"`,
        `goal ${goal}`,
        `offers/${id}`,
      );
    }
    for (const { id: hint, when } of hints) {
      if (when === undefined || rejected.some(({ advised }) => advised.includes(hint))) continue;
      const place = places.get(`${id}/hint/${hint}`) as SourceLocation;
      findings.tell(
        'G9',
        place,
        `no wrong way gets hint "${hint}"`,
        `hint ${hint}`,
        `offers/${id}`,
      );
    }
  }
}

/** Each cue has come in some play: none comes once its step is solved. */
export function checkCues({ places }: LessonSource, plays: Plays, findings: Findings): void {
  const seen = [...plays.solutions.values(), plays.ways].flatMap((sights) => [...sights.values()]);
  for (const [key, place] of places) {
    if (!key.includes('/cue/') || seen.some(({ cued }) => cued.includes(key))) continue;
    findings.tell('G9', place, 'this cue never comes before its step is solved');
  }
}
