/** Gate G20: after each reject, the solution works, or a message names the obstacle and has a way out. */
import { type CheckOutcome, Findings, isPairWaiver } from '../../../lesson/check/findings.ts';
import { isOwnWork } from '../../../lesson/check/house-rules.ts';
import { digest, type PlayCache } from '../../../lesson/check/play-cache.ts';
import { lastTaskOf } from '../../../lesson/check/play-habits.ts';
import { readLesson } from '../../../lesson/read/index.ts';
import type { CheckedFolder } from '../check-entry.ts';
import { playPair } from './check-pairs.ts';

/** Skips a lesson that has passed unchanged. An empty recording in the cache notes that. */
export async function runPairGate(
  folder: CheckedFolder,
  id: string,
  step: string | undefined,
  cache: PlayCache,
): Promise<CheckOutcome> {
  const { value: source } = readLesson(folder.read, id);
  if (source === undefined || source.lesson.kind === 'assignment') return { problems: [] };
  const { lesson, proofs, words } = source;
  const key = digest('pairs', lesson, proofs, words.en, step);
  if (cache.find(key).length > 0) return { problems: [] };
  const isNamed = lesson.steps.some((each) => each.id === step);
  const only = step === undefined || isNamed ? step : lastTaskOf(source)?.id;
  const findings = new Findings(proofs.waivers, isOwnWork(folder.read, folder.courses, id));
  for (const [name, reject] of Object.entries(proofs.rejects)) {
    if (only !== undefined && reject.step !== only) continue;
    const { outcome } = await playPair(source, reject);
    const cause = `the solution fails after reject "${name}", and no message leads on; --messages prints them`;
    if (outcome === 'dead-end') findings.report('G20', reject.place, cause, name);
  }
  if (step === undefined) findings.checkWaivers(isPairWaiver);
  const { outcome } = findings;
  if (outcome.problems.length === 0 && outcome.warnings === undefined) {
    const recording = { objects: [], hardware: [], facts: [], items: [] };
    cache.store(key, [{ lessonHash: key, recording }]);
    cache.save();
  }
  return outcome;
}
