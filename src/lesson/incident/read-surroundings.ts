/** Reads `incidents/surroundings.yaml`: the harmless objects and changes around a cause. */
import { drawerOf, parseTemplate } from '../exam/read/variables.ts';
import type { SetupAction } from '../lesson.ts';
import type { Problems } from '../read/problems.ts';
import { readSetupRun } from '../read/setup-part.ts';
import { openText, type ReadFile } from '../read/text.ts';
import { createCommand } from './read-shop.ts';

const file = 'incidents/surroundings.yaml';

export interface Surroundings {
  /** Runs before the visitors start. */
  readonly before: readonly SetupAction[];
  /** How long visitors are served before the break. */
  readonly healthyMs: number;
  /** Follows a break that is a release. Reads the shell variables `workload` and `note`. */
  readonly nextRelease: readonly SetupAction[];
  /** Runs after the last break. */
  readonly after: readonly SetupAction[];
}

/** @param id the incident's id, which chooses the values under `vary`. */
export function readSurroundings(
  read: ReadFile,
  id: string,
  problems: Problems,
): Surroundings | undefined {
  const text = openText(read, file, problems);
  if (text === undefined) return undefined;
  const fields = parseTemplate(file, text, drawerOf(id, 0), problems).filled.fields(
    ['objects', 'before', 'healthy', 'nextRelease', 'after'],
    ['vary'],
  );
  return {
    before: [{ command: createCommand(fields.objects) }, ...readSetupRun(fields.before)],
    healthyMs: fields.healthy.duration(),
    nextRelease: readSetupRun(fields.nextRelease),
    after: readSetupRun(fields.after),
  };
}
