import type { IncidentLevel } from '../../../lib/incident-name.ts';

/** The length of an incident of each level. Drawing the incident to ask it would take seconds. */
export const incidentMinutes: Readonly<Record<IncidentLevel, number>> = { 1: 10, 2: 20, 3: 20 };
