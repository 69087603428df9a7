/** Finds and updates the Pod spec of each workload kind (polymorphichelpers). */
import type { JsonObject } from '../../lib/json.ts';
import type { Container, PodSpec } from '../../api/types.gen.ts';

const paths: Readonly<Record<string, readonly string[]>> = {
  Pod: ['spec'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
};
const templated = new Set([
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'DaemonSet',
  'StatefulSet',
  'Job',
]);

/** Returns the path of an object's Pod spec, or undefined if it has none. */
export function podSpecPath(object: JsonObject): readonly string[] | undefined {
  const kind = String(object['kind']);
  return paths[kind] ?? (templated.has(kind) ? ['spec', 'template', 'spec'] : undefined);
}

/** Returns the nested field at a path. */
export const fieldAt = (object: JsonObject, path: readonly string[]): unknown =>
  path.reduce<unknown>((at, key) => (at as Record<string, unknown> | undefined)?.[key], object);

/** Returns the object with a nested field replaced. `undefined` removes the field. */
export function withField(
  object: JsonObject | undefined,
  [key = '', ...rest]: readonly string[],
  value: unknown,
): JsonObject {
  const below =
    rest.length === 0 ? value : withField(object?.[key] as JsonObject | undefined, rest, value);
  const { [key]: _, ...others } = object ?? {};
  return below === undefined ? others : { ...others, [key]: below as JsonObject };
}

/** Returns the object with its Pod spec changed, or undefined if it has none. */
export function mapPodSpec(
  object: JsonObject,
  change: (spec: PodSpec) => PodSpec,
): JsonObject | undefined {
  const path = podSpecPath(object);
  if (path === undefined) return undefined;
  return withField(object, path, change((fieldAt(object, path) ?? {}) as PodSpec));
}

/** Returns the spec with `change` applied to the matching containers and init containers. */
export function mapContainers(
  spec: PodSpec,
  matches: (container: Container) => boolean,
  change: (container: Container) => Container,
): PodSpec {
  const each = (list: readonly Container[]) =>
    list.map((container) => (matches(container) ? change(container) : container));
  return {
    ...spec,
    ...(spec.initContainers === undefined ? {} : { initContainers: each(spec.initContainers) }),
    containers: each(spec.containers ?? []),
  };
}
