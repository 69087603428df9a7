/** The console's last commands, from all tabs. */
import { storageKey } from '../../storage/profile.ts';
import { parseStrings, StoredValue } from '../../storage/stored-value.ts';

const MAX_LINES = 200;

export const storedHistory = new StoredValue<readonly string[]>({
  key: () => storageKey('kubarium.history'),
  empty: [],
  parse: parseStrings,
});

export function appendToHistory(line: string): void {
  if (line.trim() === '') return;
  storedHistory.update((all) => (all.at(-1) === line ? all : [...all, line].slice(-MAX_LINES)));
}

/** Adds the commands of a progress file before this browser's own. */
export function importHistory(lines: readonly string[]): void {
  storedHistory.update((all) =>
    [...lines.filter((line) => !all.includes(line)), ...all].slice(-MAX_LINES),
  );
}
