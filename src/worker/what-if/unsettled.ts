/** Finds the Pods and rollouts of a branch that are still changing. */
import { isPodFinished, isPodReady, isPodTerminating } from '../../api/kinds/pod/queries.ts';
import type { Deployment, Pod } from '../../api/types.gen.ts';
import type { BranchRun } from './branch-run.ts';

export const unsettledPodUids = ({ engine }: BranchRun): string[] =>
  [...engine.observer.cluster.of<Pod>('Pod').values()]
    .filter((pod) => isPodTerminating(pod) || (!isPodFinished(pod) && !isPodReady(pod)))
    .map(({ metadata }) => metadata.uid);

export function unsettledUids(run: BranchRun): string[] {
  const rollouts = [...run.engine.observer.cluster.of<Deployment>('Deployment').values()].filter(
    ({ spec, status }) => !spec?.paused && (status?.updatedReplicas ?? 0) < (status?.replicas ?? 0),
  );
  return [...unsettledPodUids(run), ...rollouts.map(({ metadata }) => metadata.uid)];
}
