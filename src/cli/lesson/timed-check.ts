/** Checks one lesson of a folder, with the play cache on disk, and measures how long it takes. */
import { checkEntry, type EntryCheckOptions } from './check-entry.ts';
import { LessonFolder } from './folder.ts';
import type { Verdict } from '../../lesson/check/check.ts';
import { FilePlayCache } from './play-cache.ts';
import { isPractice } from '../../lesson/exam/check/check-practice.ts';
import { isIncident } from '../../lesson/incident/selection.ts';
import { noCache } from '../../lesson/check/play-cache.ts';
import { checkRestore } from '../../worker/restore/check-restore.ts';
import { descriptions } from '../descriptions.ts';

/** The options of a check as plain data, which can be sent to another thread. */
export interface FolderCheckOptions extends Pick<
  EntryCheckOptions,
  'seeds' | 'hasMutants' | 'hasPairs' | 'step' | 'isRestoreOnly'
> {
  /** Whether plays are read from the cache on disk and written to it. */
  readonly usesCache: boolean;
}

/** A verdict, with the real seconds that the check took. */
export interface TimedVerdict extends Verdict {
  readonly seconds: number;
}

export async function timedCheck(
  root: string,
  id: string,
  { usesCache, ...options }: FolderCheckOptions,
): Promise<TimedVerdict> {
  const startedAt = performance.now();
  const cache = usesCache && !isPractice(id) && !isIncident(id) ? new FilePlayCache(id) : noCache;
  const folder = new LessonFolder(root);
  const problems = folder.duplicates((each) => each.id === id);
  const verdict: Verdict =
    problems.length > 0
      ? { problems, solutions: 0, rejects: 0 }
      : await checkEntry({ read: folder.read, courses: folder.ids('courses') }, id, {
          ...options,
          cache,
          checkRestore: (source, findings) => checkRestore(source, findings, descriptions),
        });
  return { ...verdict, seconds: (performance.now() - startedAt) / 1_000 };
}
