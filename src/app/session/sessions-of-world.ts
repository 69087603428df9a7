/** Decides which stored sessions the address `?world=NAME` continues. */
import { isSameWorld, resolveWorldName, versionOfWorld } from '../../lib/kubernetes/world-name.ts';
import type { SessionFile } from '../../worker/protocol.ts';
import { hasWork } from './work.ts';

type StoredEntry = readonly [key: string, stored: { readonly session: SessionFile }];

/**
 * Returns the sessions of the world that a user names. Up to 1.2.0, a name without a version meant
 * 1.33, so it still leads to work on that release: before all else, to work that it started.
 */
export function sessionsOfWorld<Entry extends StoredEntry>(
  entries: readonly Entry[],
  given: string,
): readonly Entry[] {
  const worldOf = ([, { session }]: Entry): string => String(session?.world);
  const named = entries.filter((entry) => isSameWorld(worldOf(entry), resolveWorldName(given)));
  if (versionOfWorld(given) !== undefined) return named;
  const earlier = entries.filter(
    (entry) => isSameWorld(worldOf(entry), given) && hasWork(entry[1].session),
  );
  const started = earlier.filter((entry) => worldOf(entry) === given);
  return [started, named].find((found) => found.length > 0) ?? earlier;
}
