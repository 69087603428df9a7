/** Deletes the stored sessions that have no work or drafts of their own. All others stay, however many. */
import { checkSession, isRefusal } from './check.ts';
import { loadAllDrafts } from './drafts.ts';
import { isBestKey, isSandboxKey, lessonOfKey } from './session-keys.ts';
import { isUncounted, removeSessions, type StoredSessions } from './store.ts';
import { continues, hasWork } from './work.ts';

/** A younger session may be open in a tab, whose reload needs it. */
const MIN_AGE_MS = 7 * 86_400_000;

/** Whether a session is an untouched cluster, or the start of a later session of its lesson. */
function isRedundant(key: string, all: StoredSessions): boolean {
  const stored = all.get(key);
  if (stored === undefined || Date.now() - stored.savedAt < MIN_AGE_MS) return false;
  const { session, workedAt } = stored;
  if (stored.isOriginal || isRefusal(checkSession(session))) return false;
  if (isSandboxKey(key)) return !hasWork(session);
  if (isBestKey(key) || isUncounted(key, stored) || session.branches?.length) return false;
  return [...all].some(
    ([otherKey, other]) =>
      lessonOfKey(otherKey) === lessonOfKey(key) &&
      !isBestKey(otherKey) &&
      other.workedAt > workedAt &&
      continues(other.session, session),
  );
}

export async function pruneSessions(): Promise<void> {
  let isKnown = true;
  const { bySession } = await loadAllDrafts(() => (isKnown = false));
  if (isKnown) await removeSessions((key, all) => !bySession.has(key) && isRedundant(key, all));
}
