import { contentsOf } from '../../src/cli/lesson/folder.ts';
import { allIncidents, incidentsToCheck } from '../../src/cli/lesson/incidents.ts';
import { practiceIn } from '../../src/cli/lesson/practice.ts';

const { lessons, challenges } = contentsOf('lessons');

/** The ids of every built-in lesson, challenge, exam, task, drill and cause of an incident. */
export const checkedEntries: readonly string[] = [
  ...lessons,
  ...challenges,
  ...practiceIn('lessons'),
  ...incidentsToCheck('lessons', allIncidents, false),
];
