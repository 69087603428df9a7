/** Builds clusters from objects, and evaluates calls in them, for the tests of this folder. */
import type { ApiObject } from '../../../../api/object.ts';
import { ClusterState } from '../../../../trace/cluster-state.ts';
import { LessonScope } from '../../scope.ts';

/** @param key `NAMESPACE/NAME`, or `NAME`. */
export function objectOf(
  kind: string,
  key: string,
  fields: object = {},
  labels: object = {},
): ApiObject {
  const [name, namespace] = key.split('/').toReversed();
  return {
    kind,
    metadata: { name, namespace, labels, uid: key },
    ...fields,
  } as unknown as ApiObject;
}

/** A later object replaces an earlier one of its kind and name. */
const stateOf = (objects: readonly ApiObject[]): ClusterState =>
  Object.assign(new ClusterState(), {
    of: (kind: string) =>
      new Map(objects.filter((one) => one.kind === kind).map((one) => [one.metadata.uid, one])),
  });

const scope = new LessonScope([]);

/** Returns a caller of functions, in a step that began with `start` and then wrote `written`. */
export function callerOf(
  start: readonly ApiObject[],
  written: readonly ApiObject[],
): (name: string, ...args: unknown[]) => string[] {
  const context = { cluster: () => stateOf([...start, ...written]), start: () => stateOf(start) };
  return (name, ...args) =>
    scope.compile(`${name}(${JSON.stringify(args).slice(1, -1)})`).value(() => context) as string[];
}
