import type { SessionDifference } from '../../lib/session-difference.ts';
import { worldByName } from '../../world/definition.ts';

/** Returns the difference of a session whose workers became hollow nodes: see `worldOfStoredSession`. */
export function hollowWorkersIn(world: string): SessionDifference[] {
  const fleet = worldByName(world)?.fleet;
  if (fleet?.hasWorkerNames !== true) return [];
  return [{ what: 'hollow', object: `worker-${fleet.realWorkers.length + fleet.hollowNodes}` }];
}
