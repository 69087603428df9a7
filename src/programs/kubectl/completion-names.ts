/** Sources of names for completion: the API server, or objects already in memory. */
import type { Pod } from '../../api/types.gen.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Context } from './context.ts';
import { resourcePath } from './discovery.ts';
import { pods } from './generate.ts';
import { itemsOf, metadataOf } from './targets.ts';

/** The position being completed: a flag's value, or a command's argument. */
export interface CompletionPosition {
  /** The command path without `kubectl`: `rollout status`. */
  readonly path: string;
  readonly args: readonly string[];
  /** The flag whose value is being typed. */
  readonly flag?: string;
}

export interface NameSource {
  /** Returns all resource types that support `get`. */
  types(): Coroutine<readonly string[]>;
  /** Returns the names of a type's objects in the command line's namespace. */
  names(type: string): Coroutine<readonly string[]>;
  /** Returns a Pod's container names, init containers first. */
  containers(pod: string): Coroutine<readonly string[]>;
  /** Returns candidates where the real kubectl has none, or undefined. */
  more?(completing: CompletionPosition): readonly string[] | undefined;
}

/** Fetches names from the API server, as the real kubectl does. */
export const serverNames = (context: Context): NameSource => ({
  *types() {
    const found = (yield* context.resources())
      .filter(({ verbs }) => verbs.includes('get'))
      .map(({ group, plural }) => [group, group === '' ? plural : `${plural}.${group}`] as const);
    const compare = (a: string, b: string): number => (a === b ? 0 : a < b ? -1 : 1);
    const sorted = found.toSorted(([a, x], [b, y]) => compare(a, b) || compare(x, y));
    return [...new Set(sorted.map(([, name]) => name))];
  },
  *names(type) {
    const resource = yield* context.resource(type);
    const list = yield* context.request({
      path: resourcePath(resource, resource.isNamespaced ? context.namespace : ''),
    });
    return itemsOf(list).map((item) => metadataOf(item).name);
  },
  *containers(pod) {
    return containersOf((yield* context.get(pods, context.namespace, pod)) as unknown as Pod);
  },
});

export const containersOf = ({ spec }: Pod): string[] =>
  [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].map(({ name }) => name);
