/**
 * Checks that each solution solves each step, and that waiting does not: gates G1, G2, G3 and G6.
 */
import type { Step } from '../../lesson.ts';
import type { LessonSource, SourceLocation } from '../../read/index.ts';
import type { Findings } from '../findings.ts';
import { stepSetupCheckpoint } from '../learner.ts';
import {
  clicksAfter,
  clickCheckpoint,
  checkpointName,
  setupCheckpoint,
  type StepPhase,
} from '../play-solution.ts';
import { seedSeparator, type PlayResults, type StepResults } from '../play-all.ts';
import type { StepResult } from '../recording.ts';

export function checkSolutions(source: LessonSource, plays: PlayResults, findings: Findings): void {
  /** The outcome of each step's prediction in the first solution. */
  const outcomes = new Map<string, string>();
  checkDeterminism(source, plays, findings);
  for (const [played, results] of plays.solutions) {
    const own = played.includes(seedSeparator) ? findings.as('G10') : findings;
    const unready = results.get(setupCheckpoint);
    if (unready !== undefined) {
      const place = source.places.get('until') as SourceLocation;
      const cause = `this condition does not become true within 15 minutes${lastOutput(unready)}`;
      findings.report('G1', place, cause, undefined, playName(played));
      return;
    }
    for (const step of source.lesson.steps) {
      if (!checkStepSolved(source, step, played, results, own)) break;
      if (!checkPrediction(source, step, played, results, outcomes, own)) break;
      for (const [number, { words, place }] of clicksAfter(source, step.id).entries()) {
        const cause = results.get(clickCheckpoint(step.id, number))?.cause;
        if (cause !== undefined)
          findings.report('G11', place, `\`${words}\` ${cause}`, undefined, playName(played));
      }
    }
  }
}

/** Returns the name of a played solution in `lesson play`. */
const playName = (played: string): string => `solutions/${played.replace(seedSeparator, '/')}`;

/** Checks that a solution played twice has the same history. Replays and results depend on that. */
function checkDeterminism(
  { places }: LessonSource,
  { twins }: PlayResults,
  findings: Findings,
): void {
  for (const [solution, [one, other]] of twins) {
    if (one === other) continue;
    const [name = ''] = solution.split(seedSeparator);
    const place = places.get(`solutions/${name}`) ?? (places.get('solutions') as SourceLocation);
    const cause = `solution "${solution}" is not deterministic: two runs gave different histories`;
    findings.report('G10', place, cause, undefined, playName(solution));
  }
}

/** Lists the missed goals, with the outcomes of their requests. */
export const describeMissed = ({ missed, unsent, responses, visitors }: StepResult): string =>
  missed.map((id) => (unsent.includes(id) ? `${id} (not sent yet)` : id)).join(', ') +
  responses
    .concat(visitors ?? [])
    .map((response) => ` [${response}]`)
    .join('');

function checkStepSolved(
  { proofs, places }: LessonSource,
  { id, hints }: Step,
  solution: string,
  results: StepResults,
  findings: Pick<Findings, 'report'>,
): boolean {
  const own = places.get(id) as SourceLocation;
  const [name = ''] = solution.split(seedSeparator);
  const playthrough = playName(solution);
  const at = (phase: StepPhase): StepResult | undefined => results.get(checkpointName(id, phase));
  const setup = results.get(stepSetupCheckpoint(id));
  if (setup?.cause !== undefined) {
    const cause = `${setup.cause}${lastOutput(setup)}`;
    findings.report(
      'G1',
      places.get(`${id}/until`) as SourceLocation,
      cause,
      undefined,
      playthrough,
    );
    return false;
  }
  if (at('begun')?.isSolved === true) {
    findings.report(
      'G2',
      own,
      `step "${id}" is already solved when it starts`,
      undefined,
      playthrough,
    );
    return false;
  }
  if (at('read')?.isSolved === true) {
    findings.report('G2', own, `step "${id}" is solved by waiting`, undefined, playthrough);
    return false;
  }
  const free = at('read')?.earned?.find((key) => key.startsWith(`${id}/`));
  if (free !== undefined) {
    findings.report('G2', own, `"${free}" earns points by waiting`, undefined, playthrough);
    return false;
  }
  if (at('read')?.isOpen === false) {
    const cause =
      'this is already true when the step starts, so the learner cannot make a prediction';
    findings.report(
      'G6',
      places.get(`${id}/done`) as SourceLocation,
      cause,
      undefined,
      playthrough,
    );
    return false;
  }
  const acted = at('acted');
  const actions = proofs.solutions[name]?.[id] ?? [];
  if (acted === undefined) return false;
  if (acted.cause !== undefined) {
    findings.report(
      'G3',
      actions[acted.action ?? 0]?.place ?? own,
      acted.cause,
      undefined,
      playthrough,
    );
    return false;
  }
  if (!acted.isSolved) {
    const cause = `solution "${solution}" does not solve "${id}": not met: ${describeMissed(acted)}`;
    findings.report(
      'G3',
      actions[0]?.place ?? own,
      `${cause}${lastOutput(acted)}`,
      undefined,
      playthrough,
    );
    return false;
  }
  for (const hint of hints) {
    if (!acted.advised.includes(hint.id)) continue;
    const cause = `hint "${hint.id}" is triggered by solution "${solution}"`;
    findings.report(
      'G3',
      places.get(`${id}/hint/${hint.id}`) as SourceLocation,
      cause,
      undefined,
      playthrough,
    );
  }
  return true;
}

/** Checks that exactly one option of a prediction comes true, the same in every solution. */
function checkPrediction(
  { places, proofs }: LessonSource,
  { id, predict }: Step,
  solution: string,
  results: StepResults,
  outcomes: Map<string, string>,
  findings: Pick<Findings, 'report'>,
): boolean {
  if (predict === undefined) return true;
  const place = places.get(`${id}/predict`) as SourceLocation;
  const playthrough = playName(solution);
  if (results.get(checkpointName(id, 'guessed'))?.isOpen !== false) {
    const cause = `"done" of prediction "${predict.id}" does not become true in "${solution}"`;
    findings.report(
      'G6',
      places.get(`${id}/done`) as SourceLocation,
      cause,
      undefined,
      playthrough,
    );
    return false;
  }
  const [outcome, other] = results.get(checkpointName(id, 'foreseen'))?.outcomes ?? [];
  if (outcome === undefined) {
    findings.report(
      'G6',
      place,
      `no option of "${predict.id}" becomes true in solution "${solution}"`,
      undefined,
      playthrough,
    );
    return false;
  }
  const answer = proofs.outcomes?.[id];
  const known = answer ?? outcomes.get(id) ?? outcome;
  outcomes.set(id, known);
  if (other !== undefined) {
    const both = `"${outcome}" and "${other}"`;
    findings.report(
      'G6',
      place,
      `two options of "${predict.id}" become true: ${both}`,
      undefined,
      playthrough,
    );
  } else if (outcome !== known) {
    const before = answer ? `its answer is "${answer}"` : `"${known}" in the first solution`;
    findings.report(
      'G6',
      place,
      `the outcome of "${predict.id}" is "${outcome}" in "${solution}", but ${before}`,
      undefined,
      playthrough,
    );
  }
  return true;
}

/** Returns the last printed line as a suffix for an error message. */
export const lastOutput = ({ printed }: StepResult): string =>
  printed === '' ? '' : `; last output: ${printed}`;
