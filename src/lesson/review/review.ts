/** The review of a repair, as data. docs/review.md describes it. */

/** The side effects that `forbid: [safeguards]` stands for. */
export const safeguardRules = [
  'probe',
  'memory-limit',
  'security-context',
  'credentials',
  'network-policy',
  'quota',
  'disruption-budget',
  'pod-security',
] as const;

/** The side effects on objects, which a goal can forbid. */
export const objectRules = [
  ...safeguardRules,
  'traffic',
  'permissions',
  'lost-permissions',
  'program',
  'arguments',
  'storage',
  'temporary-path',
  'unready-endpoints',
  'pinned',
  'edited-pod',
  'scaled-down',
  'paused',
  'cordoned',
  'taint',
  'unready',
  'deleted',
] as const;

export type ObjectRule = (typeof objectRules)[number];

/** A way in which an object or a machine is worse than it was. */
export interface SideEffect {
  readonly rule: ObjectRule | 'stopped' | 'disabled' | 'unreachable' | 'lost-setting';
  /** `Deployment/web`, a subject of RBAC, or a machine's name. */
  readonly subject: string;
  readonly namespace?: string | undefined;
  /** A field, container, permission or unit. It is not translated. */
  readonly detail: string;
}

export interface ForbiddenEffects {
  readonly rules: readonly ObjectRule[];
  /** Each is the first words of `RULE SUBJECT DETAIL`. A word may end in `*`. */
  readonly except: readonly string[];
}

/** A change of the learner that the task's own solution does not make. */
export interface Difference {
  readonly is: 'added' | 'removed' | 'changed';
  readonly subject: string;
  readonly namespace?: string | undefined;
  /** A field of the object, or a file of the machine. */
  readonly path?: string;
  readonly actual?: string | undefined;
  readonly healthy?: string | undefined;
}

/** The test after which a goal was no longer met. */
export type Trial = 'waiting' | 'new-pods' | 'trial' | 'reboot';

/** A sign that a repair does not last. */
export type Relapse =
  | { readonly is: 'goal'; readonly goal: string; readonly after: Trial }
  | { readonly is: 'restarts' | 'no-new-pods' | 'not-back'; readonly subject: string };

export interface RepairReview {
  readonly verdict: ReviewVerdict;
  /** The edition of the goals that it names. */
  readonly edition: number;
  /** A task that builds something has no symptom and no cause. */
  readonly isRepair: boolean;
  readonly hasVisitors: boolean;
  readonly isSymptomGone: boolean;
  readonly isCauseGone: boolean;
  /** The faults of the start that remain, and that the healthy cluster does not have. */
  readonly leftBroken: readonly SideEffect[];
  readonly werePodsReplaced: boolean;
  /** The machines whose configuration the learner changed, and which the review rebooted. */
  readonly rebooted: readonly string[];
  readonly relapses: readonly Relapse[];
  readonly sideEffects: readonly SideEffect[];
  /** The missed goals that forbid a side effect. */
  readonly violatedGoals: readonly string[];
  readonly differences: readonly Difference[];
}

export type ReviewVerdict = 'unrepaired' | 'workaround' | 'not-lasting' | 'side-effects' | 'clean';

export function verdictOf(review: Omit<RepairReview, 'verdict'>): ReviewVerdict {
  if (review.isRepair && !review.isSymptomGone) return 'unrepaired';
  if (review.isRepair && !review.isCauseGone) return 'workaround';
  if (review.relapses.length > 0) return 'not-lasting';
  // A difference from the solution is no fault, so it does not change the verdict.
  return review.sideEffects.length + review.violatedGoals.length > 0 ? 'side-effects' : 'clean';
}

export const effectText = ({ rule, subject, detail }: SideEffect): string =>
  `${rule} ${subject} ${detail}`.trim();
