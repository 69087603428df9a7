/** Opens a saved session for `replay` and `serve`, and reports how it differs in this release. */
import { describeDifference, englishDifferences } from '../lib/session-difference.ts';
import type { SessionFile } from '../session/session-file.ts';
import { restoreSession } from '../worker/sessions/migrate-session.ts';
import { descriptions } from './descriptions.ts';
import { announceLongReplay, readSessionFile } from './open-world.ts';

export async function openSession(file: string): Promise<SessionFile> {
  const saved = await readSessionFile(file);
  announceLongReplay(file, saved);
  const { session, differences } = restoreSession(saved, descriptions);
  if (differences.length === 0) return session;
  // The sentences quote the file, which may contain a terminal's control characters.
  const lines = differences.map((one) =>
    describeDifference(one, englishDifferences).replaceAll(/\p{Cc}/gu, ' '),
  );
  console.error(
    ['kubarium: an earlier version saved this session. What is different now:', ...lines].join(
      '\n  ',
    ),
  );
  return session;
}
