import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import { revisionInputs } from '../../src/session/revision-input.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import { restoreSession } from '../../src/worker/sessions/migrate-session.ts';

/** Opens a session. Returns a function that runs a script at its end, and returns all its output. */
export function continueSession(saved: SessionFile): (script: string) => string {
  const { session, engine } = restoreSession(saved, (history) => new HeadlessEngine(history));
  engine.advance(Math.max(engine.now, session.until));
  const first = revisionInputs(session);
  return (script) => {
    const seen = { output: '', hasEnded: false };
    engine.onEntry = ({ record }) => {
      if (record.type === 'output') seen.output += record.text;
      seen.hasEnded ||= record.type === 'ran';
    };
    for (const input of [...first.splice(0), { type: 'script', run: 1_000, script }])
      engine.world.enter({ at: engine.now + 1, input });
    for (let seconds = 0; seconds < 600 && !seen.hasEnded; seconds++)
      engine.advance(engine.now + 1_000);
    return seen.output;
  };
}
