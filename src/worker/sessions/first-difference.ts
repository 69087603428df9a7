import type { CommandDifference } from '../../lib/session-difference.ts';
import { sanitize } from '../../lesson/results/result-row.ts';
import { compareCommands } from '../../session/migration/compare-commands.ts';
import type { ReplayEngine } from '../../session/migration/replay-engine.ts';
import type { MigratedSession } from './migrate-session.ts';

/** Returns the first command that ended differently in a finished replay than its saved state says. */
export function findFirstDifference({
  session: { record: savedState, inputs },
  engine,
  isHistorySame,
}: MigratedSession<ReplayEngine>): CommandDifference | undefined {
  if (savedState === undefined || isHistorySame) return undefined;
  const recorded = engine.outcomes
    .of(inputs, engine.now)
    .filter(({ at }) => at <= savedState.mark.at);
  const first = compareCommands(savedState, recorded).find((each) => 'command' in each);
  return first && { what: first.what, command: sanitize(first.command) };
}
