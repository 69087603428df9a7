/** Judges the exec probes and hooks that fail in a stand-in. */
import type { Process } from '../../processes/process.ts';
import { reportSkipped } from './commands.ts';
import { noteGuess } from './guesses.ts';
import { summarize } from './run.ts';
import { standInScopeOf } from './scope.ts';

/** Matches a command that looks for the application's process, or reads the text of its answer. */
const inspectsApplication =
  /\b(pgrep|pidof|pkill|killall|ps)\s|\b(curl|wget)\s[^|;]*\|\s*(e?grep|jq)\b/;

/**
 * Returns whether a failed probe or hook passes anyway, because its result depends on a program that
 * the stand-in did not run. Shows a note if the real application might have made it pass.
 */
export function excuseStandInFailure(process: Process, words: readonly string[]): boolean {
  const scope = standInScopeOf(process);
  if (scope === undefined || process.endedBy !== undefined) return false;
  const { run, origin } = scope;
  if (origin.lacksOutput) return true;
  const command = summarize(words);
  const isExcused =
    run.application?.isRunning === true && inspectsApplication.test(words.join(' '));
  if (isExcused) reportSkipped({ run, origin }, command);
  else if (origin.kind === 'hook') noteGuess(run, { is: 'hookFailed', command });
  else noteGuess(run, { is: 'probeFailed', isReadiness: false, isStarting: false, command });
  return isExcused;
}
