/**
 * Remembers what a plugin has computed for each node. The Pods of a workload are scheduled one after
 * another with the same inputs, and only one or two nodes change in between.
 */
import type { NodeInfo } from './node-info.ts';

interface Memo {
  /** By `NodeInfo.index`. */
  readonly generations: number[];
  readonly values: unknown[];
}

/** A few workloads may be scheduled at the same time, and each uses several memos. */
const memosMax = 64;

export class NodeMemos {
  private readonly byKey = new Map<string, Memo>();

  /**
   * Returns `compute` with a cache, which holds until the node or its Pods change.
   * @param key names the function, and includes all of its inputs except the node.
   */
  memoize<T>(key: string, compute: (info: NodeInfo) => T): (info: NodeInfo) => T {
    let memo = this.byKey.get(key);
    if (memo === undefined) {
      if (this.byKey.size >= memosMax) this.byKey.clear();
      this.byKey.set(key, (memo = { generations: [], values: [] }));
    }
    const { generations, values } = memo;
    return (info) => {
      const { index, generation } = info;
      if (generations[index] !== generation) {
        // Without gaps, the engine keeps these as arrays and not as dictionaries.
        while (values.length < index) values[generations.push(0) - 1] = undefined;
        generations[index] = generation;
        values[index] = compute(info);
      }
      return values[index] as T;
    };
  }

  /** Returns a function that reads one label of a node. */
  label(key: string): (info: NodeInfo) => string | undefined {
    return this.memoize(`label ${key}`, ({ node }) => node.metadata.labels?.[key]);
  }
}
