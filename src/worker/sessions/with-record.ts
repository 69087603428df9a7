/** Adds the record of its history to a session that the command line saves. */
import { worldByName } from '../../world/without-kubectl.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { InlineEngine, type EngineOptions, unlimited } from '../engine.ts';
import { buildSessionRecord } from '../../session/migration/session-record.ts';

/** @param engine an engine that has played the session to its end. Without one, it is replayed. */
export async function withRecord(
  session: SessionFile,
  descriptions: EngineOptions['descriptions'],
  engine = played(session, descriptions),
): Promise<SessionFile> {
  const mark = await engine?.mark();
  if (engine === undefined || mark === undefined || session.inputs.length === 0) return session;
  return { ...session, record: buildSessionRecord(engine, session.inputs, mark) };
}

function played(session: SessionFile, descriptions: EngineOptions['descriptions']) {
  const definition = worldByName(session.world);
  if (definition === undefined) return undefined;
  const { seed, epoch, inputs, until, book } = session;
  const prose = descriptions === undefined ? {} : { descriptions };
  const engine = new InlineEngine({ definition, seed, epoch, inputs, book, ...prose });
  engine.advance(until, unlimited);
  return engine;
}
