/** Warns about the Pods of a namespace that violate its new enforce level. */
import type { Pod } from '../../../../api/types.gen.ts';
import type { Server } from '../../request-context.ts';
import { objectsOf } from '../namespace-contents.ts';
import { evaluatePod, reasonsText } from './evaluate.ts';
import { plural } from './offenders.ts';
import { type LevelVersion, levelText } from './policy.ts';

const sampleMax = 3000;

export function existingPodWarnings(
  server: Server,
  namespace: string,
  level: LevelVersion,
): string[] {
  const pods = objectsOf<Pod>(server, 'pods', namespace);
  const results = sampleOf(pods).map(({ metadata: { name, annotations = {} }, spec }) => ({
    name,
    reasons: reasonsText(evaluatePod({ annotations, spec }, level, server.release)),
  }));
  const lines = [...new Set(results.map(({ reasons }) => reasons))]
    .filter(Boolean)
    .map((reasons) => {
      const [first, ...others] = results
        .filter((one) => one.reasons === reasons)
        .map(({ name }) => name)
        .sort();
      const more =
        others.length > 0 ? ` (and ${others.length} other ${plural('pod', others)})` : '';
      return `${first}${more}: ${reasons}`;
    });
  return [
    pods.length > sampleMax &&
      `new PodSecurity enforce level only checked against the first ${sampleMax} of ${pods.length} existing pods`,
    lines.length > 0 &&
      `existing pods in namespace "${namespace}" violate the new PodSecurity enforce level "${levelText(level)}"`,
    ...lines.sort(),
  ].filter((line) => line !== false);
}

/** Returns the Pods to check. A controller's Pods are alike, so all but its first rank last. */
function sampleOf(pods: readonly Pod[]): Pod[] {
  const groupOf = (pod: Pod): string | Pod =>
    pod.metadata.ownerReferences?.find(({ controller }) => controller)?.uid ?? pod;
  const firsts = new Map(pods.toReversed().map((pod) => [groupOf(pod), pod]));
  const rankOf = (pod: Pod): number => (firsts.get(groupOf(pod)) === pod ? 0 : 1);
  return pods.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, sampleMax);
}
