/** Suggests what to try in a world with several clusters: contexts, or propagation with Karmada. */
import type { SceneModel } from '../../../scene/model.ts';
import { isSystem } from '../../../scene/text.ts';
import type { LessonMessages } from '../../locales/en/lesson.ts';

interface ClusterSuggestion {
  readonly text: string;
  readonly command?: string;
}

const APPLY = 'kubectl apply -f nginx-deployment.yaml';

/** Returns undefined if the world has only one cluster. */
export function suggestionForClusters(
  model: SceneModel,
  words: LessonMessages,
): ClusterSuggestion | undefined {
  const machines = [...model.machines.values()];
  const clusters = [...new Set(machines.flatMap(({ cluster }) => cluster ?? []))];
  const [first] = clusters;
  if (first === undefined) return undefined;
  const current = model.machines.get('laptop')?.context?.cluster;
  const hasDeployment = (name: string): boolean =>
    [...model.owners.values()].some(
      ({ kind, namespace, cluster }) =>
        kind === 'Deployment' && cluster === name && !isSystem(namespace),
    );
  const switchTo = (name: string): ClusterSuggestion => ({
    text: words.tryContext(name),
    command: `kubectl config use-context ${name}`,
  });
  if (model.machines.has('karmada')) {
    const hasPolicy = [...model.cards.values()].some(({ kind }) => /Propagation/.test(kind));
    if (hasPolicy && hasDeployment(first)) return { text: words.tryLoseMember };
    if (current !== first) return switchTo(first);
    return hasDeployment(first)
      ? { text: words.tryPropagate, command: 'kubectl apply -f propagation-policy.yaml' }
      : { text: words.tryTemplate, command: APPLY };
  }
  const empty = clusters.filter((name) => !hasDeployment(name));
  if (empty[0] === undefined) return { text: words.tryFree };
  return current !== undefined && empty.includes(current)
    ? { text: words.tryCurrent(current), command: APPLY }
    : switchTo(empty[0]);
}
