/** Suggests what to try in the world `cloud`: a disk that moves, a pool that grows, and new nodes. */
import type { SceneModel } from '../../../scene/model.ts';
import { isAddOn } from '../../../scene/text.ts';
import { isInfrastructureNamespace, providerIn } from '../../../worker/protocol.ts';
import type { LessonMessages } from '../../locales/en/lesson.ts';

interface CloudSuggestion {
  readonly text: string;
  readonly command?: string;
}

/** The autoscaler has ordered nodes within this many simulated ms, if it does at all. */
const SCALE_UP_MS = 30_000;

/** Returns undefined if the world has no provider. */
export function suggestionForCloud(
  model: SceneModel,
  words: LessonMessages,
): CloudSuggestion | undefined {
  const provider = providerIn(model.machines);
  if (provider === undefined) return undefined;
  const did = (pattern: RegExp): boolean =>
    model.ticks.some(
      ({ kind, what, at }) => kind === 'input' && at <= model.now && pattern.test(what),
    );
  const pods = [...model.pods.values()];
  const machines = [...model.machines.values()];
  const db = pods.find(({ namespace, name }) => namespace === 'default' && name === 'db-0');
  if (!did(/database\.yaml/))
    // A user with an application of their own needs no example.
    return pods.some(
      ({ namespace }) => !isInfrastructureNamespace(namespace) && !isAddOn(namespace),
    )
      ? { text: words.tryFree }
      : { text: words.tryDatabase, command: 'kubectl apply -f database.yaml' };
  if (db !== undefined && !did(/large-pods\.yaml|nodepool replace/)) {
    const isDrained = did(/\bdrain /);
    const isLeaving = model.machines.get(db.node ?? '')?.nodeStatus !== 'Ready';
    if (db.look !== 'ready' || isLeaving)
      return { text: isDrained ? words.tryWatchDisk : words.tryWatch };
    const command = `kubectl drain ${db.node} --ignore-daemonsets --delete-emptydir-data`;
    if (!isDrained) return { text: words.tryDrainDatabase, command };
  }
  if (!did(/large-pods\.yaml/))
    return { text: words.tryLargePods, command: 'kubectl apply -f large-pods.yaml' };
  const isChanging =
    provider.coming.length > 0 ||
    machines.some(({ pool }) => pool && (pool.phase !== 'Running' || pool.isOutdated));
  if (did(/nodepool replace/))
    return { text: isChanging ? words.tryWatchReplacement : words.tryFree };
  const large = pods.filter(
    ({ name, look }) => name.startsWith('large-') && look !== 'terminating',
  );
  if (large.length === 0) return { text: words.tryReplaceNodes, command: 'nodepool replace' };
  const hasGrown = provider.nodeCounts.some(({ at }) =>
    large.some(({ createdAt }) => at > createdAt),
  );
  const isFresh = large.some(({ createdAt }) => model.now - createdAt < SCALE_UP_MS);
  return isChanging || (isFresh && !hasGrown)
    ? { text: words.tryWatchPool }
    : { text: words.tryShrink, command: 'kubectl delete -f large-pods.yaml' };
}
