/** Collects the problems of all stores, so that the page reports each kind once. */

/** `newer` means that a later release has written the data. */
export type StorageProblem = 'full' | 'blocked' | 'damaged' | 'newer';

/** The problems since the page was loaded. */
export const storageProblems = new Set<StorageProblem>();
let listener: ((problem: StorageProblem) => void) | undefined;

export function reportProblem(problem: StorageProblem): void {
  if (storageProblems.has(problem)) return;
  storageProblems.add(problem);
  listener?.(problem);
}

/** Reports the error that a write has thrown. */
export function reportWriteError(error: unknown): void {
  const name = error instanceof Error ? error.name : '';
  if (name === 'QuotaExceededError') reportProblem('full');
  else reportProblem(name === 'VersionError' ? 'newer' : 'blocked');
}

/** Notes that saving works again, so that the next failure is reported. */
export function reportRecovery(): void {
  storageProblems.delete('full');
  storageProblems.delete('blocked');
}

/** Calls `report` with the problems so far, and with each later one. */
export function watchProblems(report: (problem: StorageProblem) => void): void {
  listener = report;
  for (const problem of storageProblems) report(problem);
}
