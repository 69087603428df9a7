/** The learners who have joined a class in this browser. Each membership is stored in its learner's profile. */
import { isObject } from '../../../lib/json.ts';
import { profile, storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';

export const MEMBERSHIP_KEY = 'kubarium.class';

export interface Membership {
  /** `leaving` means that the learner has left, and that the server is still to delete their data. */
  readonly is: 'member' | 'left' | 'leaving';
  readonly name: string;
  readonly token: string;
}

export interface LocalLearner extends Membership {
  readonly profile: string;
}

/** The stored values by profile. Null means that nobody has joined with that profile. */
const values = new Map<string, StoredValue<Membership | null>>();

/** Release 0.1.0 also stored states without a token, and `leaving` without a name. */
function parse(json: unknown): Membership | null | undefined {
  if (!isObject(json)) return undefined;
  const { is, name, token } = json;
  if (typeof token !== 'string') return null;
  if (is !== 'member' && is !== 'left' && is !== 'leaving') return undefined;
  return { is, name: typeof name === 'string' ? name : '', token };
}

function valueOf(owner: string): StoredValue<Membership | null> {
  const key = (): string => storageKey(MEMBERSHIP_KEY, owner);
  const value = values.get(owner) ?? new StoredValue({ key, empty: null, parse });
  values.set(owner, value);
  return value;
}

export const readMembership = (owner = profile()): Membership | undefined =>
  valueOf(owner).read() ?? undefined;

export function writeMembership(membership: Membership, owner = profile()): void {
  valueOf(owner).update(() => membership);
}

/** Returns the learners of all classes, by name. */
export const localLearners = (): readonly LocalLearner[] =>
  [...new Set(['', profile(), ...storedProfiles()])]
    .flatMap((owner) => {
      const membership = readMembership(owner);
      return membership ? { ...membership, profile: owner } : [];
    })
    .toSorted((a, b) => a.name.localeCompare(b.name));

function storedProfiles(): readonly string[] {
  const prefix = `${MEMBERSHIP_KEY}/`;
  try {
    return Object.keys(localStorage).flatMap((key) =>
      key.startsWith(prefix) ? key.slice(prefix.length) : [],
    );
  } catch {
    return [];
  }
}

/** Returns the profile for work without joining: the first that no learner has taken over. */
export function guestProfile(): string {
  let owner = '';
  for (let count = 1; readMembership(owner)?.name; count += 1) owner = `guest-${count}`;
  return owner;
}
