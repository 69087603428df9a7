/** Runs all gates of one lesson, challenge, incident, exam, task or drill. It also runs in a browser. */
import { checkById } from '../../lesson/check/check-by-id.ts';
import type { Verdict } from '../../lesson/check/check.ts';
import { noCache, type PlayCache } from '../../lesson/check/play-cache.ts';
import type { CheckOptions } from '../../lesson/check/play.ts';
import { isPractice } from '../../lesson/exam/check/check-practice.ts';
import { isIncident } from '../../lesson/incident/selection.ts';
import type { ReadFile } from '../../lesson/read/index.ts';

/** The files of a lessons folder, and the ids of its courses. */
export interface CheckedFolder {
  readonly read: ReadFile;
  readonly courses: readonly string[];
}

export interface EntryCheckOptions extends Omit<CheckOptions, 'isBuiltIn' | 'isOwn'> {
  /** Whether each reject is followed by the solution: see G20. */
  readonly hasPairs?: boolean;
}

export async function checkEntry(
  folder: CheckedFolder,
  id: string,
  { hasPairs = false, ...options }: EntryCheckOptions,
): Promise<Verdict> {
  const cache: PlayCache = options.cache ?? noCache;
  const verdict = checkById(folder.read, folder.courses, id, options);
  const hasSubjects =
    verdict.problems.length === 0 &&
    !options.isRestoreOnly &&
    folder.read(`${id}/lesson.yaml`) !== undefined;
  // Other commands start faster without the views.
  const gate = hasSubjects ? await import('./subjects/run-subject-gate.ts') : undefined;
  const subjects = await gate?.runSubjectGate(folder, id, options.step, cache);
  const mayPlayPairs =
    hasPairs && (subjects ?? verdict).problems.length === 0 && !isPractice(id) && !isIncident(id);
  const pairGate = mayPlayPairs ? await import('./messages/run-pair-gate.ts') : undefined;
  const pairs = await pairGate?.runPairGate(folder, id, options.step, cache);
  const warnings = [verdict, subjects, pairs].flatMap((each) => each?.warnings ?? []);
  return { ...verdict, ...subjects, ...pairs, ...(warnings.length > 0 && { warnings }) };
}
