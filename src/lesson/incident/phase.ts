import { parseIncidentId } from '../../lib/incident-name.ts';
import type { LessonView } from '../lesson.ts';

/** Returns `over` once an incident is solved or given up, and undefined before it begins or for any other lesson. */
export function incidentPhase(view: LessonView | undefined): 'open' | 'over' | undefined {
  if (view?.step === undefined || !parseIncidentId(view.id)) return undefined;
  return view.isGivenUp || view.steps[0]?.solvedAt !== undefined ? 'over' : 'open';
}
