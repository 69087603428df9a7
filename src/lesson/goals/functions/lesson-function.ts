/** How a function of lesson expressions is declared, and what it can read. */
import type { ClusterState } from '../../../trace/cluster-state.ts';

export interface FunctionContext {
  /** Returns a cluster's state, by default the first one's. An unknown cluster has no objects. */
  readonly cluster: (name?: string) => ClusterState;
}

export interface LessonFunction {
  readonly name: string;
  /** Its overloads, without the name: `(string, int): bool`. */
  readonly signatures: readonly string[];
  /** The kinds that it reads from the context. A change to one evaluates the expression again. */
  readonly kinds?: readonly string[];
  /** The index of the optional argument that names a cluster, which `lesson check` validates. */
  readonly clusterArgument?: number;
  /** Takes and returns CEL values, in which an `int` is a bigint. */
  readonly call: (context: FunctionContext, ...args: never[]) => unknown;
}
