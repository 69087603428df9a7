/** Whether wrong ways miss what they should and get their hint, and whether all that is offered works. */
import type { LessonSource, SourceLocation, Reject } from '../../read/index.ts';
import type { Findings } from '../findings.ts';
import { type Click, clicksIn } from '../click.ts';
import type { Plays } from '../rehearse.ts';
import { isAsSaid, keyOfWay, type Way } from '../ways.ts';
import { lastWords } from './solutions.ts';

const noClicks: readonly Click[] = [];

/** A wrong way, and then what its hint offers. */
export function wayOfReject({ words, files }: LessonSource, reject: Reject): Way {
  const { step, run, hint } = reject;
  const advice = words.en.steps[step]?.hints[hint] ?? [];
  const place = files.en.places.get(`${step}/hint/${hint}`);
  const clicks = place === undefined ? noClicks : clicksIn(advice, place);
  return { step, actions: run, clicks, isExpected: (seen) => isAsSaid(reject, seen) };
}

/** All that a step offers, in its order. */
function readingWays({ lesson, words, files }: LessonSource): Way[] {
  return lesson.steps.map(({ id, hints }) => {
    const said = words.en.steps[id];
    const task = clicksIn(said?.task ?? [], files.en.places.get(id) as SourceLocation);
    const asked = hints
      .filter(({ when }) => when === undefined)
      .flatMap((hint) => {
        const place = files.en.places.get(`${id}/hint/${hint.id}`) as SourceLocation;
        return clicksIn(said?.hints[hint.id] ?? [], place);
      });
    const clicks = [...task, ...asked];
    return { step: id, actions: [], clicks, isReading: true, isExpected: () => true };
  });
}

/** The wrong ways, and what each step offers, by the names that `lesson play` knows them by. */
export const offeredWays = (source: LessonSource): ReadonlyMap<string, Way> =>
  new Map([
    ...Object.entries(source.proofs.rejects).map(([name, reject]): [string, Way] => [
      `rejects/${name}`,
      wayOfReject(source, reject),
    ]),
    ...readingWays(source).map((way): [string, Way] => [`offers/${way.step}`, way]),
  ]);

export function checkRejects(source: LessonSource, { ways }: Plays, findings: Findings): void {
  for (const [name, reject] of Object.entries(source.proofs.rejects)) {
    const way = wayOfReject(source, reject);
    const seen = ways.get(keyOfWay(way));
    if (seen === undefined) continue;
    const { place, step, fails, hint, run } = reject;
    const own = `rejects/${name}`;
    if (seen.cause !== undefined) {
      findings.tell('G5', run[seen.action ?? 0]?.place ?? place, seen.cause, undefined, own);
      continue;
    }
    if (seen.isSolved) {
      findings.tell('G5', place, `the wrong way "${name}" solves step "${step}"`, undefined, own);
      continue;
    }
    const { missed, advised } = seen;
    if (missed.toSorted().join() !== fails.toSorted().join()) {
      const cause = `the wrong way "${name}" misses ${missed.join(', ')}, not ${fails.join(', ')}`;
      findings.tell('G5', place, `${cause}${lastWords(seen)}`, undefined, own);
    }
    if (!advised.includes(hint)) {
      const instead = advised.length === 0 ? '' : `, but ${advised.join(', ')}`;
      findings.tell(
        'G5',
        place,
        `the wrong way "${name}" does not get hint "${hint}"${instead}`,
        undefined,
        own,
      );
    }
  }
}

/** What is offered must be right where it is offered. */
export function checkClicks(source: LessonSource, plays: Plays, findings: Findings): void {
  for (const [name, way] of offeredWays(source)) {
    for (const [number, { words, place }] of way.clicks.entries()) {
      const cause = plays.ways.get(`${keyOfWay(way)} ${number}`)?.cause;
      if (cause !== undefined)
        findings.tell('G11', place, `\`${words}\` ${cause}`, undefined, name);
    }
  }
}
