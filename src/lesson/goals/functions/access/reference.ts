/** References to objects in the arguments of functions: `deployment/web in shop`. */
import type { ApiObject } from '../../../../api/object.ts';
import { ParseError } from '../../../../lib/parse-error.ts';
import type { ClusterState } from '../../../../trace/cluster-state.ts';

export interface Reference {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
}

/** Thrown for a reference to an object that does not exist. */
export class MissingObjectError extends Error {}

export function parseReference(text: string, kinds: readonly string[]): Reference {
  const [, written, name = '', namespace = ''] =
    /^(\w+)\/([a-z\d.-]+) in ([a-z\d-]+)$/.exec(text) ?? [];
  const kind = kinds.find((one) => one.toLowerCase() === written);
  if (kind !== undefined) return { kind, name, namespace };
  throw new ParseError(`write "KIND/NAME in NAMESPACE"; kinds: ${kinds.join(', ').toLowerCase()}`);
}

export function resolve<T extends ApiObject>(
  cluster: ClusterState,
  { kind, name, namespace }: Reference,
): T {
  const found = cluster.find<T>(kind, name, namespace);
  if (found !== undefined) return found;
  throw new MissingObjectError(`${kind.toLowerCase()}/${name} in ${namespace}: NotFound`);
}
