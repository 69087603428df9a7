/** Saves a session for each finding. */
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { TestState } from '../../experiments/test-application.ts';
import { type Ms, second } from '../../kernel/index.ts';
import type { Finding } from '../../lib/experiments/report.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { withSavedState } from '../../worker/sessions/with-saved-state.ts';
import { UsageError } from '../command.ts';
import { describeSystemError } from '../files.ts';
import type { ScriptWorld } from '../script-world.ts';

const suffix = '.finding.json';

/** Whether a file is such a session. No run reads one as its input, wherever it was saved. */
export const isFindingSession = (file: string): boolean => file.endsWith(suffix);

/** At its first failed request, an outage is hardly visible in the chart. */
const maxShownOutageMs: Ms = 5 * second;

/** Returns the history up to a finding's loss, while that still lasts. The page opens it paused there. */
function sessionAt(finding: Finding, { runs }: TestState, deployed: ScriptWorld): SessionFile {
  const { moment, loss } = finding;
  const shownMs = loss.is === 'requests' ? Math.min(loss.durationMs / 2, maxShownOutageMs) : 0;
  const until = moment.at + Math.floor(shownMs);
  const added = runs[moment.run]?.inputs.filter(({ at }) => at <= until) ?? [];
  const inputs = [...deployed.inputs, ...added];
  return withSavedState({ ...deployed.session(), inputs, until, at: until }, deployed.engine);
}

/**
 * Replaces the sessions of an earlier run in a folder. Returns each finding's file, by its id.
 * @param deployed the world at the time from which the experiments started.
 */
export function saveFindingSessions(
  folder: string,
  findings: readonly Finding[],
  state: TestState,
  deployed: ScriptWorld,
): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  try {
    for (const name of existsSync(folder) ? readdirSync(folder) : [])
      if (isFindingSession(name)) rmSync(path.join(folder, name));
    for (const finding of findings) {
      const file = path.join(folder, finding.id + suffix);
      mkdirSync(folder, { recursive: true });
      writeFileSync(file, `${JSON.stringify(sessionAt(finding, state, deployed))}\n`);
      files.set(finding.id, file);
    }
  } catch (problem) {
    if ((problem as NodeJS.ErrnoException).code === undefined) throw problem;
    throw new UsageError(`cannot save sessions in ${folder}: ${describeSystemError(problem)}`);
  }
  return files;
}
