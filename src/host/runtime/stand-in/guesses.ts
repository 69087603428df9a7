/** Shows a note when an outcome rests on a stand-in's guess. */
import { guessBehind, type Outcome, type StandInFacts } from '../../../lib/guesses/guess-behind.ts';
import { noteOfGuess } from '../../../lib/guesses/guess-notes.ts';
import type { Note } from '../../../lib/notes/format.ts';
import type { Process } from '../../processes/process.ts';
import type { StandInRun } from './run.ts';
import { standInScopeOf } from './scope.ts';

export const factsOf = (run: StandInRun): StandInFacts => ({
  ...run.assumptions,
  missingPaths: run.options.missingPaths,
  skips: run.skips,
});

/** Returns a container's command and variables, which may tell its program's language. */
export const settingsOf = ({ plan }: StandInRun, { env }: Process): string[] => [
  ...plan.command,
  ...Object.entries(env).flatMap(([name, value]) =>
    plan.secretVariables.includes(name) ? [] : `${name}=${value}`,
  ),
];

/** Returns the last line that a container's own commands have written to standard error. */
export const lastErrorIn = (
  lines: readonly { readonly text: string; readonly stream: string }[],
): string =>
  lines.slice(-3).findLast(({ text, stream }) => stream === 'stderr' || text.includes('(--crash)'))
    ?.text ?? '';

/** Returns the note about the guess that an outcome rests on, if there is one. */
export function noteAbout(run: StandInRun, outcome: Outcome): Note | undefined {
  const guess = guessBehind(outcome, factsOf(run));
  return guess && noteOfGuess({ ...guess, image: run.shortName });
}

/** Shows that note, once for each kind of guess. */
export function noteGuess(run: StandInRun, outcome: Outcome): void {
  const note = noteAbout(run, outcome);
  if (note !== undefined) run.warn(...note);
}

/** Explains a probe that has failed too often, if its container is a stand-in. */
export function noteFatalProbe(process: Process | undefined): void {
  const run = process && standInScopeOf(process)?.run;
  if (run?.isStarted === false)
    noteGuess(run, { is: 'probeFailed', isReadiness: false, isStarting: true });
}

/** Explains the end of a container's first process, if that ran in a stand-in. */
export function noteStandInExit(
  process: Process,
  isOutOfMemory: boolean,
  lines: Parameters<typeof lastErrorIn>[0],
): void {
  const scope = standInScopeOf(process);
  if (scope === undefined || scope.origin.kind === 'user') return;
  const { run } = scope;
  const { exitCode: code = 0, endedBy } = process;
  if (isOutOfMemory) noteGuess(run, { is: 'outOfMemory' });
  else if (code !== 0 && code < 128 && endedBy === undefined)
    noteGuess(run, {
      is: 'stopped',
      error: lastErrorIn(lines),
      script: run.plan.command.join(' '),
      code,
    });
}
