/** Adds the state of its history to a session that the command line saves. */
import type { SessionFile } from '../../session/session-file.ts';
import type { ReplayEngine } from '../../session/migration/replay-engine.ts';
import { buildSavedState } from '../../session/migration/saved-state.ts';

/** @param engine the engine that has played the session to its end. */
export function withSavedState(session: SessionFile, engine: ReplayEngine): SessionFile {
  const { shard, hash, now } = engine.world;
  if (shard.queue.nextAt <= now || session.inputs.length === 0) return session;
  return { ...session, record: buildSavedState(engine, session.inputs, { at: now, hash }) };
}
