/**
 * Saved sessions open completely in every later release. Each folder holds sessions that were
 * recorded with that commit (`tools/record-sessions.mjs`), and is never recorded again. `NAME.json`
 * is the session, `NAME.commands.txt` lists its commands and exit codes, and `NAME.state.txt` lists
 * the user's objects and files one simulated minute after its end.
 *
 * If there is a `NAME.after.sh`, the state is what `state.sh` printed in the simulated shell, for the
 * current context. `NAME.after.sh` then looked at the rest, and printed `NAME.after.txt`.
 */
import { describe, expect, test } from 'vitest';
import { comparable, openInLaterRelease, readRecorded, releases, sessionsOf } from './recorded.ts';

/** The objects that a replay now creates differently, and that the migration restores from the record. */
const reverted: Readonly<Record<string, readonly string[]>> = {
  // Its built-in manifest has gained a teardown script.
  'cd656bc/addons': ['ConfigMap local-path-storage/local-path-config'],
};

describe.each(releases)('sessions of %s', (release) => {
  test.each(sessionsOf(release))(
    '%s opens with a changed hash, and has its recorded exit codes, objects and files',
    (name) => {
      const { session, outcome, play } = readRecorded(release, name);
      const opened = openInLaterRelease(session);
      const objects = reverted[`${release}/${name}`] ?? [];
      expect(opened.differences).toEqual(objects.map((object) => ({ what: 'reverted', object })));
      // The migration restores objects with a script of its own.
      const commands = [...outcome.commands, ...(objects.length > 0 ? ['0 script -2'] : [])];
      expect(comparable(play(opened.session), session)).toEqual(
        comparable({ ...outcome, commands }, session),
      );
    },
  );
});
