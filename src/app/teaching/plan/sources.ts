/** Takes the files of the lessons that a plan carries from their packs. */
import type { OwnPlan } from '../../../worker/for-plans.ts';
import { runTask } from '../../state/connection/run-task.ts';

const TIMEOUT_MS = 60_000;

/** Returns the files of some lessons of a valid pack. */
export const sourcesIn = async (
  pack: string,
  ids: readonly string[],
): Promise<OwnPlan['sources']> =>
  ids.length === 0 ? {} : await runTask('splitPack', [pack, ids], TIMEOUT_MS);
