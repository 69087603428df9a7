/** The learner's membership in the class, in local storage, which all tabs of the page share. */
import type { Tracking } from './tracking.ts';

const KEY = 'kubarium.class';

export interface Member {
  readonly is: 'member';
  readonly name: string;
  readonly token: string;
  readonly tracking: Tracking;
  /** The solved steps of each session that the server does not have yet, by the session's key. */
  readonly unsent: Readonly<Record<string, readonly string[]>>;
  /** The tab that reports: the one that had the focus last. */
  readonly tab?: string | undefined;
}

export type Membership =
  | Member
  | { readonly is: 'new' | 'declined' | 'removed' }
  /** The learner has left, and the server has not deleted their data yet. */
  | { readonly is: 'leaving'; readonly token: string };

/** Without storage, a membership lasts as long as the page. */
let unstored: Membership | undefined;

export function readMembership(): Membership {
  try {
    const stored = JSON.parse(localStorage.getItem(KEY) ?? '{}') as Partial<Membership>;
    return unstored ?? (stored.is === undefined ? { is: 'new' } : (stored as Membership));
  } catch {
    return unstored ?? { is: 'new' };
  }
}

export function writeMembership(membership: Membership): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(membership));
    unstored = undefined;
  } catch {
    unstored = membership;
  }
}
