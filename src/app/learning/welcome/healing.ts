/** Reads from the cluster's state what has happened since a Pod was deleted. So it also rewinds. */
import type { SceneModel } from '../../../scene/model.ts';
import type { PodView } from '../../../worker/protocol.ts';
import type { Traffic } from '../../session/traffic.ts';

const DELETE = 'kubectl delete pod ';

export interface Healing {
  readonly command: string;
  readonly isGone: boolean;
  readonly replacement: PodView | undefined;
  readonly isHealed: boolean;
  /** The number of requests that have failed since the command. */
  readonly failed: number;
}

/** Returns the application's Pods, oldest first. */
const podsOf = ({ pods }: SceneModel): PodView[] =>
  [...pods.values()]
    .filter(({ namespace }) => namespace === 'default')
    .toSorted((a, b) => a.createdAt - b.createdAt);

/** Returns the command that deletes the oldest ready Pod, if there is one. */
export function deleteCommand(model: SceneModel): string | undefined {
  const pod = podsOf(model).find(({ look }) => look === 'ready');
  return pod && DELETE + pod.name;
}

/** Returns undefined if no Pod has been deleted by the time that is shown. */
export function healingOf(model: SceneModel, { failures }: Traffic): Healing | undefined {
  const tick = model.ticks.findLast(({ at, what }) => at <= model.now && what.startsWith(DELETE));
  if (tick === undefined) return undefined;
  const pods = podsOf(model);
  const isGone = !pods.some(({ name }) => DELETE + name === tick.what);
  // A creation time is rounded down to a second.
  const replacement = pods.find(({ createdAt }) => createdAt > tick.at - 1_000);
  return {
    command: tick.what,
    isGone,
    replacement,
    isHealed: isGone && replacement?.look === 'ready',
    failed: failures.filter(({ endedAt }) => endedAt >= tick.at).length,
  };
}
