/** Where completion has its names from: the API server's answers, or objects that are at hand. */
import type { Pod } from '../../api/types.gen.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Context } from './context.ts';
import { pathOf } from './discovery.ts';
import { pods } from './generate.ts';
import { itemsOf, metadataOf } from './targets.ts';

/** What is being completed: a flag's value, or an argument of a command. */
export interface Completing {
  /** Without `kubectl`: `rollout status`. */
  readonly path: string;
  readonly args: readonly string[];
  /** The flag whose value is being typed. */
  readonly flag?: string;
}

export interface NameSource {
  /** All types that can be asked for. */
  types(): Coroutine<readonly string[]>;
  /** Names of the objects of a type, in the namespace of the command line. */
  names(type: string): Coroutine<readonly string[]>;
  /** Of a Pod, those that prepare it first. */
  containers(pod: string): Coroutine<readonly string[]>;
  /** Words where a real kubectl has none of its own; undefined: there are none either. */
  more?(completing: Completing): readonly string[] | undefined;
}

/** What a real kubectl asks: the server. */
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
      path: pathOf(resource, resource.isNamespaced ? context.namespace : ''),
    });
    return itemsOf(list).map((item) => metadataOf(item).name);
  },
  *containers(pod) {
    return containersOf((yield* context.get(pods, context.namespace, pod)) as unknown as Pod);
  },
});

export const containersOf = ({ spec }: Pod): string[] =>
  [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].map(({ name }) => name);
