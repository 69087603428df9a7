/** The stored notes on a learner's plans: the revision that they saw, and what they handed in. */
import { isObject } from '../../../lib/json.ts';
import { type CoursePlan, maxLearnerIdLength, readPlan } from '../../../worker/for-plans.ts';
import { storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';

export interface HandIn {
  /** In ISO 8601. */
  readonly at: string;
  /** The `stamp` of the work on each task, by the task's id. */
  readonly stamps: Readonly<Record<string, unknown>>;
}

interface PlanHistory {
  /** A student number or an email address. */
  readonly learnerId: string;
  /** By the plan's id. */
  readonly seen: Readonly<Record<string, CoursePlan>>;
  readonly handIns: Readonly<Record<string, HandIn>>;
}

const isHandIn = (json: unknown): json is HandIn =>
  isObject(json) && isObject(json['stamps']) && !Number.isNaN(Date.parse(String(json['at'])));

function parsePlanHistory(json: unknown): PlanHistory | undefined {
  if (!isObject(json)) return undefined;
  const { learnerId, seen, handIns } = json;
  if (typeof learnerId !== 'string' || !isObject(seen) || !isObject(handIns)) return undefined;
  const plans = Object.values(seen).map(readPlan);
  return {
    learnerId: learnerId.slice(0, maxLearnerIdLength),
    seen: Object.fromEntries(plans.flatMap((plan) => ('problem' in plan ? [] : [[plan.id, plan]]))),
    handIns: Object.fromEntries(
      Object.entries<unknown>(handIns).filter((entry): entry is [string, HandIn] =>
        isHandIn(entry[1]),
      ),
    ),
  };
}

const stored = new StoredValue<PlanHistory>({
  isWork: true,
  key: () => storageKey('kubarium.plan-history'),
  empty: { learnerId: '', seen: {}, handIns: {} },
  parse: parsePlanHistory,
});

export const planHistory = {
  get learnerId(): string {
    return stored.current.learnerId;
  },
  set learnerId(learnerId: string) {
    stored.update((all) => ({ ...all, learnerId }));
  },

  /** Returns the revision whose changes the learner has read. */
  seenRevisionOf: (planId: string): CoursePlan | undefined => stored.current.seen[planId],

  markSeen(plan: CoursePlan): void {
    stored.update((all) => ({ ...all, seen: { ...all.seen, [plan.id]: plan } }));
  },

  lastHandInOf: (planId: string): HandIn | undefined => stored.current.handIns[planId],

  addHandIn(planId: string, handIn: HandIn): void {
    stored.update((all) =>
      (all.handIns[planId]?.at ?? '') > handIn.at
        ? all
        : { ...all, handIns: { ...all.handIns, [planId]: handIn } },
    );
  },

  export: (): PlanHistory => stored.read(),

  /** Merges a progress file's history. Returns false if they are damaged. */
  import(json: unknown): boolean {
    const history = parsePlanHistory(json);
    if (history === undefined) return false;
    stored.update((own) => ({
      ...own,
      learnerId: own.learnerId || history.learnerId,
      seen: { ...history.seen, ...own.seen },
    }));
    for (const [id, handIn] of Object.entries(history.handIns)) planHistory.addHandIn(id, handIn);
    return true;
  },
};
