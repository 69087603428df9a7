/** The assignments that the teacher has made in this browser, with the sessions that solve them. */
import { isObject } from '../../../lib/json.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { checkSession, isRefusal } from '../../session/check.ts';
import { storageKey } from '../../storage/profile.ts';
import { parseStrings, StoredValue } from '../../storage/stored-value.ts';
import { type DraftFields, parseDraft } from './stored-draft.ts';

export interface OwnAssignment {
  /** The id of its lesson. Each change gives a new one. */
  readonly id: string;
  readonly title: string;
  readonly isGraded: boolean;
  /** A practice assignment has one point for each step. */
  readonly maxPoints: number;
  /** The text of the learners' pack. */
  readonly pack: string;
  /** The ids of its earlier versions, oldest first. */
  readonly earlierIds: readonly string[];
  /** The teacher's start and solution. */
  readonly session: SessionFile;
  readonly fields: Partial<DraftFields>;
  /** Real ms since 1970. */
  readonly changedAt: number;
}

const maxEarlierIds = 200;

/** Returns undefined if the JSON is no assignment. */
export function parseOwnAssignment(json: unknown): OwnAssignment | undefined {
  if (!isObject(json)) return undefined;
  const { id, title, isGraded, maxPoints, pack, earlierIds, session, fields, changedAt } = json;
  const isValid =
    [id, title, pack].every((each) => typeof each === 'string') &&
    typeof isGraded === 'boolean' &&
    [maxPoints, changedAt].every(Number.isFinite) &&
    Array.isArray(earlierIds) &&
    parseStrings(earlierIds)?.length === earlierIds.length &&
    parseDraft(fields) !== undefined &&
    !isRefusal(checkSession(session));
  return isValid ? (json as unknown as OwnAssignment) : undefined;
}

const stored = new StoredValue<readonly OwnAssignment[]>({
  isWork: true,
  key: () => storageKey('kubarium-assignments'),
  empty: [],
  parse(json) {
    if (!isObject(json) || !Array.isArray(json['assignments'])) return undefined;
    const all = json['assignments'].map(parseOwnAssignment);
    return all.every((own) => own !== undefined) ? all : undefined;
  },
  toJson: (assignments) => ({ version: 1, assignments }),
});

export const ownAssignments = {
  /** Oldest first. It is reactive, also to changes in other tabs. */
  get all(): readonly OwnAssignment[] {
    return stored.current;
  },

  /** Returns the assignment that has this id, or had it in an earlier version. */
  find(id: string | undefined): OwnAssignment | undefined {
    const all = stored.current;
    return all.find((own) => own.id === id) ?? all.find((own) => own.earlierIds.includes(id ?? ''));
  },

  /**
   * Stores an assignment in place of the versions that it names, unless a later one is here.
   * Returns false if the browser refuses.
   */
  add: (own: OwnAssignment): boolean =>
    stored.update((all) => {
      const isLater = (here: OwnAssignment): boolean =>
        here.changedAt > own.changedAt && (here.id === own.id || here.earlierIds.includes(own.id));
      if (all.some(isLater)) return all;
      const replaced = all.filter(
        ({ id, changedAt }) =>
          id === own.id || (own.earlierIds.includes(id) && changedAt <= own.changedAt),
      );
      const ids = new Set([...replaced, own].flatMap(({ earlierIds }) => earlierIds));
      ids.delete(own.id);
      const earlierIds = [...ids].slice(-maxEarlierIds);
      return [...all.filter((here) => !replaced.includes(here)), { ...own, earlierIds }];
    }),

  remove(id: string): void {
    stored.update((all) => all.filter((own) => own.id !== id));
  },
};
