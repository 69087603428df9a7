/** Whether each solution solves each step, and nothing else does: gates G1, G2, G3 and G6. */
import type { Step } from '../../lesson.ts';
import type { LessonSource, SourceLocation } from '../../read/index.ts';
import type { Findings } from '../findings.ts';
import { lookAtStepSetup } from '../learner.ts';
import { clicksAfter, lookAfter, lookAt, lookAtSetup, type Moment } from '../play-solution.ts';
import { ofSeed, type Plays, type Sights } from '../rehearse.ts';
import type { Seen } from '../tape.ts';

export function checkSolutions(source: LessonSource, plays: Plays, findings: Findings): void {
  /** What came true of predictions in the first solution, by step. */
  const outcomes = new Map<string, string>();
  const fewest = new Map<string, number>();
  checkTwins(source, plays, findings);
  for (const [played, sights] of plays.solutions) {
    const own = played.includes(ofSeed) ? findings.as('G10') : findings;
    const unready = sights.get(lookAtSetup);
    if (unready !== undefined) {
      const place = source.places.get('until') as SourceLocation;
      const cause = `this does not become true in 15 minutes${lastWords(unready)}`;
      findings.tell('G1', place, cause, undefined, wayOf(played));
      return;
    }
    for (const step of source.lesson.steps) {
      if (!isSolved(source, step, played, sights, own)) break;
      const changes = sights.get(lookAt(step.id, 'acted'))?.cost?.actions ?? Infinity;
      fewest.set(step.id, Math.min(fewest.get(step.id) ?? Infinity, changes));
      if (!isForeseen(source, step, played, sights, outcomes, own)) break;
      for (const [number, { words, place }] of clicksAfter(source, step.id).entries()) {
        const cause = sights.get(lookAfter(step.id, number))?.cause;
        if (cause !== undefined)
          findings.tell('G11', place, `\`${words}\` ${cause}`, undefined, wayOf(played));
      }
    }
  }
  if (findings.found.length === 0) comparePar(source, fewest, findings);
}

/** What `lesson play` calls a solution in the cluster in which it was played. */
const wayOf = (played: string): string => `solutions/${played.replace(ofSeed, '/')}`;

/** The same commands in the same cluster come to the same: that is what replays and results rest on. */
function checkTwins({ places }: LessonSource, { twins }: Plays, findings: Findings): void {
  for (const [solution, [one, other]] of twins) {
    if (one === other) continue;
    const [name = ''] = solution.split(ofSeed);
    const place = places.get(`solutions/${name}`) ?? (places.get('solutions') as SourceLocation);
    const cause = `solution "${solution}" was played twice, and its histories differ`;
    findings.tell('G10', place, cause, undefined, wayOf(solution));
  }
}

/** The page tells people how few actions are enough: out of what is written, not of what was played. */
function comparePar(
  { par, places }: LessonSource,
  fewest: ReadonlyMap<string, number>,
  findings: Findings,
): void {
  for (const [step, changes] of fewest) {
    if (changes <= (par[step] ?? 0)) continue;
    const cause = `the solutions of "${step}" change ${changes} things at least, and the page would say ${par[step]}`;
    findings.tell('G3', places.get(step) as SourceLocation, cause);
  }
}

function isSolved(
  { proofs, places }: LessonSource,
  { id, hints }: Step,
  solution: string,
  sights: Sights,
  findings: Pick<Findings, 'tell'>,
): boolean {
  const own = places.get(id) as SourceLocation;
  const [name = ''] = solution.split(ofSeed);
  const way = wayOf(solution);
  const at = (moment: Moment): Seen | undefined => sights.get(lookAt(id, moment));
  const setup = sights.get(lookAtStepSetup(id));
  if (setup?.cause !== undefined) {
    const cause = `${setup.cause}${lastWords(setup)}`;
    findings.tell('G1', places.get(`${id}/until`) as SourceLocation, cause, undefined, way);
    return false;
  }
  if (at('begun')?.isSolved === true) {
    findings.tell('G2', own, `step "${id}" is solved when it begins`, undefined, way);
    return false;
  }
  if (at('read')?.isSolved === true) {
    findings.tell('G2', own, `step "${id}" is solved by waiting`, undefined, way);
    return false;
  }
  if (at('read')?.isOpen === false) {
    const cause = 'this is true before anything is done: nobody could guess any more';
    findings.tell('G6', places.get(`${id}/done`) as SourceLocation, cause, undefined, way);
    return false;
  }
  const acted = at('acted');
  const actions = proofs.solutions[name]?.[id] ?? [];
  if (acted === undefined) return false;
  if (acted.cause !== undefined) {
    findings.tell('G3', actions[acted.action ?? 0]?.place ?? own, acted.cause, undefined, way);
    return false;
  }
  if (!acted.isSolved) {
    const cause = `solution "${solution}" does not solve "${id}": not met: ${acted.missed.join(', ')}`;
    findings.tell('G3', actions[0]?.place ?? own, `${cause}${lastWords(acted)}`, undefined, way);
    return false;
  }
  for (const hint of hints) {
    if (!acted.advised.includes(hint.id)) continue;
    const cause = `hint "${hint.id}" comes by itself in solution "${solution}"`;
    findings.tell(
      'G3',
      places.get(`${id}/hint/${hint.id}`) as SourceLocation,
      cause,
      undefined,
      way,
    );
  }
  return true;
}

/** A prediction comes to one option, and to the same one in every solution. */
function isForeseen(
  { places }: LessonSource,
  { id, predict }: Step,
  solution: string,
  sights: Sights,
  outcomes: Map<string, string>,
  findings: Pick<Findings, 'tell'>,
): boolean {
  if (predict === undefined) return true;
  const place = places.get(`${id}/predict`) as SourceLocation;
  const way = wayOf(solution);
  if (sights.get(lookAt(id, 'guessed'))?.isOpen !== false) {
    const cause = `"done" of prediction "${predict.id}" does not become true in "${solution}"`;
    findings.tell('G6', places.get(`${id}/done`) as SourceLocation, cause, undefined, way);
    return false;
  }
  const [outcome, other] = sights.get(lookAt(id, 'foreseen'))?.outcomes ?? [];
  if (outcome === undefined) {
    findings.tell(
      'G6',
      place,
      `no option of "${predict.id}" comes true in solution "${solution}"`,
      undefined,
      way,
    );
    return false;
  }
  const known = outcomes.get(id) ?? outcome;
  outcomes.set(id, known);
  if (other !== undefined) {
    const both = `"${outcome}" and "${other}"`;
    findings.tell('G6', place, `two options of "${predict.id}" come true: ${both}`, undefined, way);
  } else if (outcome !== known) {
    const before = `"${known}" in the first solution`;
    findings.tell(
      'G6',
      place,
      `of "${predict.id}" "${outcome}" comes true in "${solution}", ${before}`,
      undefined,
      way,
    );
  }
  return true;
}

/** What was printed last, for whoever wonders why. */
export const lastWords = ({ printed }: Seen): string =>
  printed === '' ? '' : `; printed last: ${printed}`;
