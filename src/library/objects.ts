/** Finds stored objects without a request, so that looking at a cluster does not change its history. */
import { kindByName } from '../api/kinds/index.ts';
import type { ApiObject } from '../api/object.ts';
import type { HeadlessEngine } from '../session/headless-engine.ts';
import type { ClusterState } from '../trace/cluster-state.ts';
import { clusterNamesOf, type WorldDefinition } from '../world/definition.ts';
import { nonEmptyText, unknownName } from './arguments.ts';
import type { ListOptions } from './kubarium.d.ts';

export const scopeRules = { namespace: nonEmptyText, cluster: nonEmptyText };

interface GroupKind {
  readonly group: string;
  readonly kind: string;
}

interface CustomResourceDefinition extends ApiObject {
  readonly spec: {
    readonly group: string;
    readonly names: { kind: string; plural: string; singular?: string; shortNames?: string[] };
  };
}

/** Returns the named cluster, or the first. Undefined in a world with only one. */
export function selectCluster(world: WorldDefinition, name?: string): string | undefined {
  const names = clusterNamesOf(world);
  if (name === undefined || names.includes(name)) return name ?? names[0];
  if (names.length > 0) throw unknownName('cluster', name, names);
  throw new Error(`unknown cluster "${name}": the world ${world.name} has only one`);
}

export function findObjects(
  { definition, observer }: HeadlessEngine,
  kindName: string,
  { namespace, allNamespaces, cluster }: ListOptions,
): ApiObject[] {
  if (allNamespaces && namespace) throw new Error('namespace cannot be used with allNamespaces');
  const state = observer.cluster.forCluster(selectCluster(definition, cluster));
  const { group, kind } = kindByName(kindName) ?? customKindNamed(state, kindName);
  // Events are stored once, and served in two groups.
  const storedGroup = group === 'events.k8s.io' ? '' : group;
  const namespaces = new Set([undefined, namespace ?? 'default']);
  const keyOf = ({ metadata }: ApiObject): string => `${metadata.namespace} ${metadata.name}`;
  return [...state.of(kind).values()]
    .filter(({ apiVersion }) => (apiVersion.split('/').at(-2) ?? '') === storedGroup)
    .filter(({ metadata }) => allNamespaces || namespaces.has(metadata.namespace))
    .toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

function customKindNamed(state: ClusterState, name: string): GroupKind {
  for (const { spec } of state.of<CustomResourceDefinition>('CustomResourceDefinition').values()) {
    const { kind, plural, singular = plural, shortNames = [] } = spec.names;
    const names = [kind.toLowerCase(), plural, singular, ...shortNames];
    if (names.some((one) => [one, `${one}.${spec.group}`].includes(name.toLowerCase())))
      return { group: spec.group, kind };
  }
  throw new Error(`unknown kind "${name}"; \`kubectl api-resources\` lists the kinds`);
}

export const copyObject = (object: ApiObject): unknown => JSON.parse(JSON.stringify(object));
