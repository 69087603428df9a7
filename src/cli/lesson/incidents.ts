/** Lists the incidents that `lesson check` plays. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { causesOf, editionsFile, readEditions } from '../../lesson/incident/editions.ts';
import { idOfVariants, variantsToCheck } from '../../lesson/incident/selection.ts';
import { Problems } from '../../lesson/read/problems.ts';
import { UsageError } from '../command.ts';
import { LessonFolder } from './folder.ts';

/** The argument that names all causes. */
export const allIncidents = 'incidents';

export const hasIncidents = (root: string): boolean => existsSync(join(root, editionsFile));

/**
 * Expands `incidents` and `incidents/CAUSE`. Any other id stands for itself.
 * @param isComplete see `variantsToCheck`.
 */
export function incidentsToCheck(root: string, id: string, isComplete: boolean): string[] {
  const folder = new LessonFolder(root);
  const problems = new Problems();
  const editions = readEditions(folder.read, problems);
  if (problems.found.length > 0)
    throw new UsageError(problems.found.map((each) => folder.describe(each)).join('\n'), 1);
  const all = variantsToCheck(editions.at(-1) ?? [], isComplete);
  if (id !== allIncidents) {
    const own = all.filter((variants) => variants.some(({ cause }) => id === `incidents/${cause}`));
    return own.length > 0 ? own.map(idOfVariants) : [id];
  }
  // The checker reports a file that no edition lists.
  const listed = causesOf(editions.flat());
  const path = folder.locate('incidents/causes');
  const unlisted = (existsSync(path) ? readdirSync(path) : [])
    .filter((name) => name.endsWith('.yaml') && !listed.includes(basename(name, '.yaml')))
    .map((name) => `incidents/${basename(name, '.yaml')}`);
  return [...all.map(idOfVariants), ...unlisted];
}
