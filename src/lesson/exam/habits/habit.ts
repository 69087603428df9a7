/** A habit that the review names because it costs time or points in the real exam. */

/** The kinds of habit. Those that cost points come first. */
export const habitKinds = [
  'wrongHost',
  'unsaved',
  'refused',
  'root',
  'baseHost',
  'ordinaryEditor',
] as const;

export type HabitKind = (typeof habitKinds)[number];

export interface ExamHabit {
  readonly is: HabitKind;
  /** The learner's command, after its user and host: `root@worker-1# reboot`. */
  readonly command: string;
  /** The most points that are at stake; 0 if it only costs time. */
  readonly points: number;
}
