/** Checks one lesson of a folder, with the play cache on disk, and measures how long it takes. */
import { checkById } from '../../lesson/check/check-by-id.ts';
import { LessonFolder } from './folder.ts';
import type { CheckOptions } from '../../lesson/check/play.ts';
import type { Verdict } from '../../lesson/check/check.ts';
import { FilePlayCache } from './play-cache.ts';
import { isPractice } from '../../lesson/exam/check/check-practice.ts';
import { isIncident } from '../../lesson/incident/selection.ts';
import { noCache } from '../../lesson/check/play-cache.ts';
import { checkRestore } from '../../worker/restore/check-restore.ts';
import { descriptions } from '../descriptions.ts';

/** The options of a check as plain data, which can be sent to another thread. */
export interface FolderCheckOptions extends Pick<
  CheckOptions,
  'seeds' | 'hasMutants' | 'step' | 'isRestoreOnly'
> {
  /** Whether plays are read from the cache on disk and written to it. */
  readonly usesCache: boolean;
  /** Whether each reject is followed by the solution: see G20. */
  readonly hasPairs?: boolean;
}

/** A verdict, with the real seconds that the check took. */
export interface TimedVerdict extends Verdict {
  readonly seconds: number;
}

export async function timedCheck(
  root: string,
  id: string,
  { usesCache, hasPairs = false, ...options }: FolderCheckOptions,
): Promise<TimedVerdict> {
  const startedAt = performance.now();
  const cache = usesCache && !isPractice(id) && !isIncident(id) ? new FilePlayCache(id) : noCache;
  const folder = new LessonFolder(root);
  const problems = folder.duplicates((each) => each.id === id);
  const verdict: Verdict =
    problems.length > 0
      ? { problems, solutions: 0, rejects: 0 }
      : checkById(folder.read, folder.ids('courses'), id, {
          ...options,
          cache,
          checkRestore: (source, findings) => checkRestore(source, findings, descriptions),
        });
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
  return {
    ...verdict,
    ...subjects,
    ...pairs,
    ...(warnings.length > 0 && { warnings }),
    seconds: (performance.now() - startedAt) / 1_000,
  };
}
