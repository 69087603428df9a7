import { type MovedWork, moveWork } from '../../session/new-cluster/move-work.ts';
import { worldByName } from '../../world/index.ts';
import type { RunContext } from '../what-if/branch-run.ts';

/** Copies the work at the end of the current branch to a new session. Yields after each slice. */
export function* moveBranch(
  { timeline, descriptions, limits, onProgress }: RunContext,
  world = timeline.world,
): Generator<void, MovedWork> {
  const { inputs, until } = timeline.current;
  const work = moveWork(timeline.engineOptions(inputs, descriptions), until, worldByName(world));
  for (let slice = limits(); ;) {
    const { done, value } = work.next();
    if (done === true) return value;
    if (!slice.isOver()) continue;
    onProgress({ now: value, until });
    yield;
    slice = limits();
  }
}
