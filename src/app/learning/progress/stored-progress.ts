/** The learner's name and solved steps, as this browser stores them. */
import { isObject } from '../../../lib/json.ts';
import { storageKey } from '../../storage/profile.ts';
import { parseStrings, StoredValue } from '../../storage/stored-value.ts';

export const NAME_MAX = 80;

export interface ReachedSteps {
  readonly [lesson: string]: readonly string[];
}

export interface StoredProgress {
  /** The learner's name. Empty if they gave none. */
  readonly name: string;
  readonly steps: ReachedSteps;
}

export const noProgress: StoredProgress = { name: '', steps: {} };

export const storedProgress = new StoredValue<StoredProgress>({
  key: () => storageKey('kubarium.progress'),
  empty: noProgress,
  parse: parseProgress,
});

export const stepsIn = (steps: ReachedSteps, lesson: string): readonly string[] =>
  (Object.hasOwn(steps, lesson) && steps[lesson]) || [];

/** Reads the known fields of a stored value. Returns undefined if it is damaged. */
export function parseProgress(value: unknown): StoredProgress | undefined {
  if (!isObject(value)) return undefined;
  const { name, steps = {} } = value;
  if (!isObject(steps)) return undefined;
  return {
    name: typeof name === 'string' ? name.slice(0, NAME_MAX) : '',
    steps: Object.fromEntries(
      Object.entries(steps).map(([id, ids]) => [id, parseStrings(ids) ?? []]),
    ),
  };
}
