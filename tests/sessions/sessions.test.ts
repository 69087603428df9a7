/**
 * What people stored opens whole in every later release. Each folder holds sessions that were
 * recorded with that commit (`tools/record-sessions.mjs`), and is never recorded anew: `NAME.json`;
 * in `NAME.commands.txt` what was done and how it ended; in `NAME.state.txt` the user's objects and
 * files one simulated minute after the session's end.
 */
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { migrateSession } from '../../src/worker/sessions/migrate-session.ts';
import { outcomeOf } from '../../tools/sessions/outcome.ts';
import { comparable, readRecorded, releases, sessionsOf } from './recorded.ts';

describe.each(releases)('sessions of %s', (release) => {
  test.each(sessionsOf(release))('%s tells the same story', (name) => {
    const { session, outcome } = readRecorded(release, name);
    const before = comparable(outcome, session);
    const now = comparable(outcomeOf(session), session);
    // A replay that draws other random values than the recorded release did needs the migration.
    const opened = isDeepStrictEqual(now, before)
      ? now
      : comparable(outcomeOf(migrateSession(session)), session);
    expect(opened).toEqual(before);
  });
});
