/** The ids of finished lessons, stored in this browser. */
import { storageKey } from '../../state/page-mode.ts';

const KEY = 'kubarium.finished';

function read(): readonly string[] {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(storageKey(KEY)) ?? '[]');
    return Array.isArray(kept) ? kept.filter((each) => typeof each === 'string') : [];
  } catch {
    return [];
  }
}

const all = $state<{ ids: readonly string[] }>({ ids: read() });

function write(ids: readonly string[]): void {
  all.ids = ids;
  try {
    localStorage.setItem(storageKey(KEY), JSON.stringify(ids));
  } catch {
    // Without storage, they are remembered only while the page is open.
  }
}

export const isFinished = (id: string): boolean => all.ids.includes(id);

export const finishedIds = (): readonly string[] => all.ids;

export function markFinished(id: string): void {
  if (!isFinished(id)) write([...all.ids, id]);
}

export const forgetFinished = (ids: readonly string[]): void =>
  write(all.ids.filter((id) => !ids.includes(id)));
