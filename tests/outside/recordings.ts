/** Reads the folder that `npm run test:outside -- FOLDER` names. See README.md. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { RecordedDryRun } from './normalise.ts';

export const pathOf = (name: string): string => path.join(process.env['OUTSIDE_FOLDER']!, name);

export const dryRuns = readFileSync(pathOf('examples-dryrun.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as RecordedDryRun)
  // The recorded server did not have these kinds.
  .filter(({ code }) => code !== 404);
