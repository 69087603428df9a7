/** Reads an incident for the page, which has the files of `incidents/` as texts. */
import { incidentIdOf, type IncidentName } from '../../lib/incident-name.ts';
import { readerOf } from '../exam/read/from-sources.ts';
import { type SourceFiles, valueOf } from '../exam/read/read-exam.ts';
import { moduleOf, solutionsOf } from '../page-parts.ts';
import type { Incident } from './incident.ts';
import { readIncident } from './read-incident.ts';

/** Throws if the files lack the incident's edition. */
export function openIncident(files: SourceFiles, name: IncidentName): Incident {
  const source = valueOf(readIncident(readerOf(files), incidentIdOf(name)));
  return {
    name,
    module: moduleOf(source),
    solutions: solutionsOf(source),
    causes: source.causes.map(({ report }) => report),
  };
}
