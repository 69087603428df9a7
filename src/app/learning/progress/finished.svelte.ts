/** The ids of finished lessons, stored in this browser. */
import { storageKey } from '../../storage/profile.ts';
import { parseStrings, StoredValue } from '../../storage/stored-value.ts';
import { solvedMovedSteps } from './moved-steps.ts';
import { storedProgress } from './stored-progress.ts';

const stored = new StoredValue<readonly string[]>({
  key: () => storageKey('kubarium.finished'),
  empty: [],
  parse: parseStrings,
});

export const isFinished = (id: string): boolean => finishedIds().includes(id);

/** Returns the latest last. A lesson that is finished through a moved step is never the latest. */
export function finishedIds(): readonly string[] {
  const own = stored.current;
  const moved = solvedMovedSteps(storedProgress.current.steps).map(({ to }) => to);
  return [...moved.filter((id) => !own.includes(id)), ...own];
}

export function markFinished(id: string): void {
  stored.update((ids) => (ids.includes(id) ? ids : [...ids, id]));
}

export function forgetFinished(forgotten: readonly string[]): void {
  stored.update((ids) => ids.filter((id) => !forgotten.includes(id)));
}
