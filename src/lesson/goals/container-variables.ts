/** Resolves the environment variables that a container would get if it started now. */
import type { ApiObject } from '../../api/object.ts';
import type { ConfigMap, Container, EnvVar, EnvVarSource, Secret } from '../../api/types.gen.ts';
import { configMapData, secretData } from '../../k8s/kubelet/environment.ts';
import { expandVariables } from '../../k8s/kubelet/expansion.ts';
import { isList, isObject, type Json } from '../../lib/json.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';

/** The kinds that variables are read from. */
export const variableKinds = ['ConfigMap', 'Secret'] as const;

/**
 * Returns each variable with both its `value` and its `valueFrom`. The value is missing if it comes
 * from the downward API, or from a key that does not exist.
 */
export function resolveVariables(
  { env = [], envFrom = [] }: Container,
  state: ClusterState,
  namespace = 'default',
): ReadonlyMap<string, EnvVar> {
  const dataOf = (isSecret: boolean, name = ''): Map<string, string> => {
    const data = isSecret
      ? secretData(state.find<Secret>('Secret', name, namespace) ?? '')
      : configMapData(state.find<ConfigMap>('ConfigMap', name, namespace) ?? '');
    return new Map(typeof data === 'string' ? [] : Object.entries(data));
  };
  const variables = new Map<string, EnvVar>();
  const set = (name: string, value?: string, valueFrom?: EnvVarSource): void => {
    variables.set(name, {
      name,
      ...(value !== undefined && { value }),
      ...(valueFrom && { valueFrom }),
    });
  };
  for (const { prefix = '', configMapRef, secretRef } of envFrom) {
    const source = secretRef ?? configMapRef;
    for (const [key, value] of dataOf(secretRef !== undefined, source?.name)) {
      const ref = { ...source, key };
      set(prefix + key, value, secretRef ? { secretKeyRef: ref } : { configMapKeyRef: ref });
    }
  }
  for (const { name, value = '', valueFrom } of env) {
    if (valueFrom === undefined) {
      const copied = variables.get(/^\$\(([^)]+)\)$/.exec(value)?.[1] ?? '');
      if (copied) set(name, copied.value, copied.valueFrom);
      else
        set(
          name,
          expandVariables(value, (other) => variables.get(other)?.value),
        );
      continue;
    }
    const ref = valueFrom.secretKeyRef ?? valueFrom.configMapKeyRef;
    const found = ref && dataOf(ref === valueFrom.secretKeyRef, ref.name).get(ref.key);
    if (found !== undefined || !ref?.optional) set(name, found, valueFrom);
  }
  return variables;
}

/** Whether a partial object requires a variable. */
export const requiresVariables = (part: object): boolean =>
  JSON.stringify(part).includes('"env":[{');

/** Returns an object in which each container's `env` also has the resolved variables. */
export function withResolvedVariables(object: ApiObject, state: ClusterState): Json {
  // A custom resource's `containers` can have any shape.
  if (object.apiVersion.includes('.')) return object as unknown as Json;
  const resolve = (container: Container): Container => ({
    ...container,
    env: [
      ...resolveVariables(container, state, object.metadata.namespace).values(),
      ...(container.env ?? []),
    ],
  });
  const visit = (value: Json | undefined, key: string): unknown => {
    if (isList(value) && /^(?:containers|initContainers)$/.test(key))
      return (value as unknown as Container[]).map(resolve);
    if (!isObject(value) || !/^(?:|spec|template|jobTemplate)$/.test(key)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([inner, each]) => [inner, visit(each, inner)]),
    );
  };
  return visit(object as unknown as Json, '') as Json;
}
