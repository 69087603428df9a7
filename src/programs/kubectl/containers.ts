/**
 * Selects the Pod and container for a command (kubectl pkg/cmd/util/podcmd, polymorphichelpers).
 */
import type { JsonObject } from '../../lib/json.ts';
import type { Pod } from '../../api/types.gen.ts';
import { isPodActive, isPodReady } from '../../api/kinds/pod/queries.ts';
import { formatLabels } from '../../api/selectors.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Context } from './context.ts';
import { selectorText } from './describe/workloads.ts';
import { type Resource, resourcePath } from './discovery.ts';
import { cmdError } from './errors.ts';
import { CommandError } from '../../lib/command-error.ts';
import { pods } from './generate.ts';
import { fieldAt } from './pod-spec.ts';
import { itemsOf, metadataOf } from './targets.ts';

const defaultKey = 'kubectl.kubernetes.io/default-container';

/** Returns a Pod's default container, and prints a notice if there are several. */
export function defaultContainer(
  context: Pick<Context, 'printError'>,
  pod: Pod,
  isQuiet = false,
): string {
  const { containers = [], initContainers = [], ephemeralContainers = [] } = pod.spec ?? {};
  const named = pod.metadata.annotations?.[defaultKey];
  const all = [...containers, ...initContainers, ...ephemeralContainers].map(({ name }) => name);
  if (named !== undefined && all.includes(named)) return named;
  const [first] = containers;
  if (first === undefined) throw cmdError(`no container found in pod ${pod.metadata.name}`);
  if (all.length > 1 && !isQuiet) {
    const names = [
      ...containers.map(({ name }) => name),
      ...initContainers.map(({ name }) => `${name} (init)`),
      ...ephemeralContainers.map(({ name }) => `${name} (ephem)`),
    ];
    context.printError(`Defaulted container "${first.name}" out of: ${names.join(', ')}\n`);
  }
  return first.name;
}

/** Whether a Pod has a regular, init or ephemeral container with this name. */
export const hasContainer = ({ spec }: Pod, container: string): boolean =>
  [
    ...(spec?.containers ?? []),
    ...(spec?.initContainers ?? []),
    ...(spec?.ephemeralContainers ?? []),
  ].some(({ name }) => name === container);

/** Resolves `web`, `pod/web` or `deploy/web` to a Pod. */
export function* findPod(context: Context, word: string): Coroutine<Pod> {
  const slash = word.indexOf('/');
  if (slash < 0) return (yield* context.get(pods, context.namespace, word)) as unknown as Pod;
  const resource = yield* context.resource(word.slice(0, slash));
  const object = yield* context.get(resource, context.namespace, word.slice(slash + 1));
  return yield* podForObject(context, resource, object);
}

/** Returns the object if it is a Pod, or else the best of the Pods that it selects. */
export function* podForObject(
  context: Context,
  resource: Resource,
  object: JsonObject,
): Coroutine<Pod> {
  if (resource.kind === 'Pod' && resource.group === '') return object as unknown as Pod;
  const candidates = (yield* podsForObject(context, resource, object, 'attach to')).toSorted(
    byLogging,
  );
  const [best] = candidates;
  if (best === undefined) {
    throw new CommandError('error: timed out waiting for the condition');
  }
  return best;
}

const kindsWithSelector = new Set([
  'DaemonSet',
  'Deployment',
  'Job',
  'ReplicaSet',
  'ReplicationController',
  'Service',
  'StatefulSet',
]);

/** Lists the Pods that an object selects. */
// oxlint-disable-next-line max-params -- `purpose` is for the error message
export function* podsForObject(
  context: Context,
  { kind, version }: Resource,
  object: JsonObject,
  purpose: 'attach to' | 'get the logs from',
): Coroutine<readonly Pod[]> {
  const selector = fieldAt(object, ['spec', 'selector']);
  if (selector === undefined || !kindsWithSelector.has(kind)) {
    const type = `*${version}.${kind}`;
    throw cmdError(
      `cannot ${purpose} ${type}: ` +
        (kind === 'Service'
          ? `invalid service '${metadataOf(object).name}': Service is defined without a selector`
          : `selector for ${type} not implemented`),
    );
  }
  const isPlain = kind === 'Service' || kind === 'ReplicationController';
  const labelSelector = isPlain
    ? formatLabels(selector as Readonly<Record<string, string>>)
    : selectorText(selector);
  const list = yield* context.request({
    path: resourcePath(pods, metadataOf(object).namespace),
    query: { labelSelector },
  });
  return itemsOf(list) as unknown as readonly Pod[];
}

/** Sorts the Pods most useful for logs first: scheduled, running, ready, oldest. */
function byLogging(a: Pod, b: Pod): number {
  const score = (pod: Pod) =>
    Number(!!pod.spec?.nodeName) * 8 +
    Number(pod.status?.phase === 'Running') * 4 +
    Number(isPodReady(pod)) * 2 +
    Number(isPodActive(pod));
  const difference = score(b) - score(a);
  if (difference !== 0) return difference;
  const [x, y] = [a.metadata.creationTimestamp, b.metadata.creationTimestamp];
  if (x !== y) return x < y ? -1 : 1;
  return a.metadata.name < b.metadata.name ? -1 : 1;
}
