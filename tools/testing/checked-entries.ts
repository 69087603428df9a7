/** The built-in lessons, challenges, exams, tasks, drills and causes of incidents, with their files. */
import { readdirSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';
import { allIncidents, incidentsToCheck } from '../../src/cli/lesson/incidents.ts';
import { practiceIn } from '../../src/cli/lesson/practice.ts';

const folder = new LessonFolder('lessons');

const filesIn = (path: string): string[] =>
  readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((each) => each.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));

type Entry = readonly [id: string, files: string[]];

const entries: Entry[] = [
  ...folder
    .ids('lessons')
    .map((id): Entry => [id, filesIn(dirname(folder.locate(`${id}/lesson.yaml`)))]),
  ...folder.ids('challenges').map((id): Entry => [id, [folder.locate(`challenges/${id}.yaml`)]]),
  ...practiceIn('lessons').map((id): Entry => [id, [`lessons/practice/${id}.yaml`]]),
  ...incidentsToCheck('lessons', allIncidents, false).map((id): Entry => [
    id,
    [id.replace(/^incidents\/(.*)@.*/, 'lessons/incidents/causes/$1.yaml')],
  ]),
];

/** The files that belong to one entry alone, by its id. Their paths start at the repository's root. */
export const ownFiles: ReadonlyMap<string, readonly string[]> = new Map(
  entries.map(([id, files]) => [id, files.map((path) => path.replaceAll(sep, '/')).toSorted()]),
);

export const checkedEntries: readonly string[] = [...ownFiles.keys()];
