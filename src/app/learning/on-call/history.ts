/** The learner's incidents, each with its first result, stored in this browser. */
import { parseIncidentId } from '../../../lib/incident-name.ts';
import { isObject } from '../../../lib/json.ts';
import { storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';

export type IncidentSummary = {
  /** The lesson id. */
  readonly id: string;
  /** When it was opened or ended, in real ms since 1970. */
  readonly at: number;
} & (
  | { readonly outcome: 'open' | 'given-up' }
  | { readonly outcome: 'solved'; readonly recoveryMs: number; readonly failed: number }
);

function isRecord(json: unknown): json is IncidentSummary {
  if (!isObject(json)) return false;
  const { id, at, outcome, recoveryMs, failed } = json;
  const isDate = typeof at === 'number' && !Number.isNaN(new Date(at).getTime());
  if (typeof id !== 'string' || !parseIncidentId(id) || !isDate) return false;
  return outcome === 'solved'
    ? [recoveryMs, failed].every(Number.isFinite)
    : outcome === 'open' || outcome === 'given-up';
}

const stored = new StoredValue<readonly IncidentSummary[]>({
  key: () => storageKey('kubarium.incidents'),
  empty: [],
  parse: (json) => (Array.isArray(json) ? json.filter(isRecord) : undefined),
});

/** Adds an incident or its result. A result is never replaced, since the learner then knows the cause. */
function add(summary: IncidentSummary): void {
  stored.update((all) => {
    const known = all.find(({ id }) => id === summary.id);
    if (known && (known.outcome !== 'open' || summary.outcome === 'open')) return all;
    return [summary, ...all.filter((each) => each !== known)].toSorted((a, b) => b.at - a.at);
  });
}

export const incidentHistory = {
  add,

  /** The newest comes first. */
  get all(): readonly IncidentSummary[] {
    return stored.current;
  },

  /** Merges a progress file's list. Returns false if something was left out. */
  import(json: unknown): boolean {
    if (!Array.isArray(json)) return false;
    json.filter(isRecord).forEach(add);
    return json.every(isRecord);
  },

  /** Clears the list. Returns a function that restores it. */
  reset(): () => void {
    const cleared = stored.read();
    if (cleared.length > 0) stored.update(() => []);
    return () => cleared.forEach(add);
  },
};
