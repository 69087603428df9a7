/**
 * An index of Pods by node, which replaces upstream's graph
 * (plugin/pkg/auth/authorizer/node/graph.go). Every kubelet request for a Secret, ConfigMap or
 * token needs it. Scanning all Pods instead took a tenth of the time of a burst of Pods.
 */
import type { Pod } from '../../api/types.gen.ts';
import type { CacheListener } from './cacher.ts';
import type { StoredEntry } from './stored.ts';

const none: ReadonlyMap<string, Pod> = new Map();

/** Listens to the watch cache of Pods. */
export class NodePods implements CacheListener {
  private readonly byNode = new Map<string, Map<string, Pod>>();

  onUpsert({ key, object }: StoredEntry, previous: StoredEntry | undefined): void {
    const pod = object as Pod;
    const { nodeName = '' } = pod.spec;
    const before = previous === undefined ? '' : nameOf(previous);
    if (before !== nodeName) this.remove(before, key);
    if (nodeName === '') return;
    const pods = this.byNode.get(nodeName);
    if (pods === undefined) this.byNode.set(nodeName, new Map([[key, pod]]));
    else pods.set(key, pod);
  }

  onDelete(entry: StoredEntry): void {
    this.remove(nameOf(entry), entry.key);
  }

  /** Returns the Pods on a node, by key. */
  on(node: string): ReadonlyMap<string, Pod> {
    return this.byNode.get(node) ?? none;
  }

  private remove(node: string, key: string): void {
    const pods = this.byNode.get(node);
    if (pods?.delete(key) === true && pods.size === 0) this.byNode.delete(node);
  }
}

const nameOf = ({ object }: StoredEntry): string => (object as Pod).spec.nodeName ?? '';
