/** Opens a saved session for `replay` and `serve`, and reports how it differs in this release. */
import { describeDifference, englishDifferences } from '../lib/session-difference.ts';
import { hollowWorkersIn } from '../session/migration/hollow-workers.ts';
import type { SessionFile } from '../session/session-file.ts';
import {
  type MigratedSession,
  type OpenEngine,
  type SynchronousEngine,
  restoreSession,
} from '../worker/sessions/migrate-session.ts';

export function openSession<Engine extends SynchronousEngine>(
  saved: SessionFile,
  open: OpenEngine<Engine>,
): MigratedSession<Engine> {
  const { differences: replayed, ...migrated } = restoreSession(saved, open);
  const differences = [...hollowWorkersIn(saved.world), ...replayed];
  if (differences.length === 0) return migrated;
  printList(
    'an earlier version saved this session. What is different now:',
    differences.map((one) => describeDifference(one, englishDifferences)),
  );
  return migrated;
}

/** Prints to stderr. The lines quote a session, which may contain a terminal's control characters. */
export function printList(head: string, lines: readonly string[]): void {
  const safe = lines.map((line) => line.replaceAll(/\p{Cc}/gu, ' '));
  console.error([`kubarium: ${head}`, ...safe].join('\n  '));
}
