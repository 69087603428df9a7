/** An incident as the page gets it: a challenge, and its causes for the report. */
import type { IncidentName } from '../../lib/incident-name.ts';
import type { Bilingual, LearnerAction, LessonModule, Solutions } from '../course.ts';
import type { Block } from '../words.ts';

/** The id of the only step. */
export const incidentStep = 'repair';
/** The id of the goal that every cause is gone. Its condition names them, so help must not use it. */
export const causeGoal = 'cause';
export const safeguardGoal = 'safeguards';

/** A cause at the place where it struck. */
export interface IncidentCause {
  readonly id: string;
  readonly place: string;
  /** Plain text that names the cause and the place. */
  readonly title: Bilingual;
  /** Describes what happened, and how one finds it. */
  readonly explanation: Bilingual<readonly Block[]>;
  readonly repair: readonly LearnerAction[];
  /** The id of the lesson to read. */
  readonly lesson: string;
  /** The id of a challenge with the same cause. */
  readonly challenge?: string;
}

export interface Incident {
  readonly name: IncidentName;
  readonly module: LessonModule;
  readonly solutions: Solutions;
  readonly causes: readonly IncidentCause[];
}
