/** The course plan that the learner opened last. The top bar leads to it, so this loads with the first picture. */
import { storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';

const stored = new StoredValue<string | undefined>({
  key: () => storageKey('kubarium.followed-plan'),
  empty: undefined,
  parse: (json) => (typeof json === 'string' && /^[a-z0-9-]+$/.test(json) ? json : undefined),
});

export const followedPlanId = (): string | undefined => stored.current;

export const followPlan = (id: string | undefined): void => void stored.update(() => id);

export const addressOfPlan = (id: string): string => `#plan=${id}`;
