/** The sessions whose notice about earlier rules this browser has shown. */
import { storageKey } from '../../storage/profile.ts';
import { parseStrings, StoredValue } from '../../storage/stored-value.ts';

const MAX_SESSIONS = 500;

const stored = new StoredValue<readonly string[]>({
  key: () => storageKey('kubarium.earlier-rules'),
  empty: [],
  parse: parseStrings,
});

export const isNotified = (id: string): boolean => stored.read().includes(id);

export const setNotified = (id: string, isShown: boolean): void =>
  void stored.update((ids) =>
    [...ids.filter((each) => each !== id), ...(isShown ? [id] : [])].slice(-MAX_SESSIONS),
  );
