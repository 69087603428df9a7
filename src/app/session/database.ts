/** The database of the sessions and of their drafts. */
import { Database } from '../storage/database.ts';
import { storageKey } from '../storage/profile.ts';

export const database = new Database({
  name: () => storageKey('kubarium'),
  stores: { sessions: {}, drafts: {} },
  timeoutMs: 5_000,
});
