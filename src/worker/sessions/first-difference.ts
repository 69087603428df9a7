import type { CommandDifference } from '../../lib/session-difference.ts';
import { sanitize } from '../../lesson/results/result-row.ts';
import { compareCommands } from '../../session/migration/compare-commands.ts';
import type { ReplayEngine } from '../../session/migration/replay-engine.ts';
import type { MigratedSession } from './migrate-session.ts';

/** Returns the first command that ended differently in a finished replay than its record says. */
export function findFirstDifference({
  session: { record, inputs },
  engine,
  isHistorySame,
}: MigratedSession<ReplayEngine>): CommandDifference | undefined {
  if (record === undefined || isHistorySame) return undefined;
  const recorded = engine.outcomes.of(inputs, engine.now).filter(({ at }) => at <= record.mark.at);
  const first = compareCommands(record, recorded).find((each) => 'command' in each);
  return first && { what: first.what, command: sanitize(first.command) };
}
