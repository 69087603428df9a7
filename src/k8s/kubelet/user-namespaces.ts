/**
 * Gives a Pod with `hostUsers: false` its own range of the node's user and group IDs. Upstream:
 * pkg/kubelet/userns/userns_manager.go.
 *
 * Simplified (Pod security; note userNamespace): A Pod's user namespace shows in /proc, `ps` and `lsns`, but it does not
 * limit what a privileged container may do on the node.
 */
import type { Pod } from '../../api/types.gen.ts';
import { idsPerPod, type RuntimeIndex } from '../../host/runtime/namespaces.ts';
import { fnv1a } from '../../kernel/fnv.ts';

/** The first range belongs to the node, and the last one contains an invalid ID. */
const rangeCount = 2 ** 32 / idsPerPod - 2;

/** Returns the first ID of a range that no other Pod on the node has. */
export function allocateHostIds({ metadata: { uid } }: Pod, runtime: RuntimeIndex): number {
  const others = [...runtime.sandboxes.values()].filter(({ config }) => config.uid !== uid);
  for (let range = fnv1a(uid) >>> 0; ; range += 1) {
    const first = (1 + (range % rangeCount)) * idsPerPod;
    if (others.every(({ config }) => config.firstHostId !== first)) return first;
  }
}
