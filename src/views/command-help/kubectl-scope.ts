/** The cluster, the namespace and the objects that a kubectl command refers to. */
import type { Kind } from '../../api/kind.ts';
import { kinds } from '../../api/kinds/index.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { contextOf } from '../queries/current-context.ts';
import { flagOf } from './arguments.ts';
import { splitWord, type Word } from './command-line.ts';
import type { Invocation } from './invocation.ts';

export type ResourceType = Pick<
  Kind,
  'kind' | 'plural' | 'singular' | 'shortNames' | 'categories' | 'namespaced' | 'group' | 'version'
>;

export interface Scope {
  readonly clusterName: string | undefined;
  readonly cluster: ClusterState;
  readonly context: string;
  readonly namespace: string;
  /** The built-in types, and those of CustomResourceDefinitions. */
  readonly types: readonly ResourceType[];
}

export interface Target {
  /** Undefined if `typeWord` names no type. */
  readonly type: ResourceType | undefined;
  /** Undefined if the subcommand implies the type, as `logs` does. */
  readonly typeWord?: Word | undefined;
  readonly name?: Word | undefined;
}

interface Definition extends ApiObject {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: Pick<Kind, 'kind' | 'plural'> & Partial<ResourceType>;
    readonly versions: readonly { readonly name: string; readonly storage: boolean }[];
  };
}

/** Returns undefined if the line does not show where the command went. */
export function scopeOf(invocation: Invocation): Scope | undefined {
  const { world, shell, address, line } = invocation;
  const context =
    (flagOf(invocation, 'context') ?? flagOf(invocation, 'kube-context'))?.value?.text ??
    shell.currentContext;
  const given = flagOf(invocation, 'namespace')?.value;
  if (
    given?.isLiteral === false ||
    /--(kubeconfig|server|cluster)[= ]|KUBECONFIG=|[;&].*-context /.test(line)
  )
    return undefined;
  const machine = world.definition.machines.find(({ name }) => name === address.machine);
  const clusterName = machine?.cluster ?? contextOf(world, context)?.cluster;
  if (world.definition.clusters !== undefined && clusterName === undefined) return undefined;
  const { cluster } = world.observer.forCluster(clusterName);
  if (cluster.objects.size === 0) return undefined;
  const custom = [...cluster.of<Definition>('CustomResourceDefinition').values()].map(
    ({ spec }) => ({
      singular: spec.names.kind.toLowerCase(),
      shortNames: [],
      categories: [],
      ...spec.names,
      group: spec.group,
      version: spec.versions.find(({ storage }) => storage)?.name ?? '',
      namespaced: spec.scope === 'Namespaced',
    }),
  );
  const namespace =
    given?.text || (shell.contexts.get(context) ?? shell.pod?.namespace ?? 'default');
  return { clusterName, cluster, context, namespace, types: [...kinds, ...custom] };
}

/** Returns the type that a word such as `po`, `Pod` or `deployments.apps` names. */
export function typeNamed(types: readonly ResourceType[], word: string): ResourceType | undefined {
  const [name = ''] = word.split('.');
  return types.find(
    ({ plural, singular, shortNames }) =>
      [plural, singular].includes(name.toLowerCase()) || shortNames.includes(name),
  );
}

/** Returns the objects of a kind in the command's namespace, or all if the kind has no namespaces. */
export const objectsOf = <T extends ApiObject>({ cluster, namespace }: Scope, kind: string): T[] =>
  [...cluster.of<T>(kind).values()].filter(
    ({ metadata }) => (metadata.namespace ?? namespace) === namespace,
  );

export const findObject = <T extends ApiObject>(
  scope: Scope,
  kind: string,
  name: string,
): T | undefined => objectsOf<T>(scope, kind).find(({ metadata }) => metadata.name === name);

export const namesOf = (objects: readonly ApiObject[]): string[] =>
  objects.map(({ metadata }) => metadata.name);

/** Returns the Pods that an object owns, also through a ReplicaSet or Job, unless they terminate. */
export function podsOf(scope: Scope, owner: ApiObject): Pod[] {
  const ownerOf = (object: ApiObject | undefined) =>
    scope.cluster.objects.get(object?.metadata.ownerReferences?.[0]?.uid ?? '');
  return objectsOf<Pod>(scope, 'Pod').filter(
    (pod) =>
      pod.metadata.deletionTimestamp === undefined &&
      [pod, ownerOf(pod), ownerOf(ownerOf(pod))].includes(owner),
  );
}

export const takesPod = (verb: string): boolean =>
  /^(logs|exec|attach|port-forward|debug)$/.test(verb);
const takesType =
  /^(get|describe|delete|edit|label|annotate|patch|scale|autoscale|expose|taint|wait|rollout .*|set (image|env|resources))$/;

/** Returns the types and names in a kubectl command's arguments. */
export function targetsOf({ program, verb, args, line }: Invocation, { types }: Scope): Target[] {
  const named = args.filter(
    ({ text }) =>
      !/=|-$/.test(text) && !(/^(taint|label|annotate|set)/.test(verb) && text.includes(':')),
  );
  const [first, ...others] = named;
  if (program !== 'kubectl' || first === undefined) return [];
  const typed = (typeWord: Word | undefined, name?: Word): Target => ({
    type: typeNamed(types, typeWord?.text ?? ''),
    typeWord,
    name,
  });
  const target = (word: Word, implied: string): Target => {
    const [typeWord, name] = splitWord(line, word, '/');
    return name ? typed(typeWord, name) : { type: typeNamed(types, implied), name: word };
  };
  if (takesPod(verb) || verb === 'top pod') return [target(first, 'pods')];
  if (/^(drain|cordon|uncordon|top node)$/.test(verb))
    return named.map((word) => target(word, 'nodes'));
  if (verb === 'explain') return [typed(splitWord(line, first, '.')[0])];
  if (!takesType.test(verb)) return [];
  if (first.text.includes('/')) return named.map((word) => target(word, ''));
  return splitWord(line, first, ',').flatMap((word) =>
    others.length === 0 ? [typed(word)] : others.map((name) => typed(word, name)),
  );
}

/** Returns the first object that a command names, if it exists. */
export function targetObject(invocation: Invocation, scope: Scope): ApiObject | undefined {
  const [{ type, name } = { type: undefined }] = targetsOf(invocation, scope);
  return type && name && findObject(scope, type.kind, name.text);
}

/** Returns a kubectl command for the same namespace and context as the failed one. */
export function kubectlCommand(invocation: Invocation, words: string): string {
  const namespace = flagOf(invocation, 'namespace')?.value?.text;
  const context = flagOf(invocation, 'context')?.value?.text;
  const isNamespaced = namespace && !/ -A$| namespaces$/.test(words);
  return `kubectl ${words}${isNamespaced ? ` -n ${namespace}` : ''}${context ? ` --context ${context}` : ''}`;
}
