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

export const finishedIds = (): readonly string[] => [
  ...new Set([
    ...stored.current,
    ...solvedMovedSteps(storedProgress.current.steps).map(({ to }) => to),
  ]),
];

export function markFinished(id: string): void {
  stored.update((ids) => (ids.includes(id) ? ids : [...ids, id]));
}

export function forgetFinished(forgotten: readonly string[]): void {
  stored.update((ids) => ids.filter((id) => !forgotten.includes(id)));
}
