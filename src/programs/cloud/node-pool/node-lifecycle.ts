/**
 * Keeps the Nodes in step with the provider's machines, as a cloud controller manager does.
 * Upstream: k8s.io/cloud-provider/controllers/node and nodelifecycle.
 *
 * Simplified (Nodes): In the world `cloud`, a new Node has no
 * `node.cloudprovider.kubernetes.io/uninitialized` taint: it registers with its zone and addresses.
 */
import {
  type PoolMachine,
  poolLabel,
  poolName,
  poolRevisionLabel,
} from '../../../api/node-pool.ts';
import type { Node, Taint } from '../../../api/types.gen.ts';
import type { ApiWrite, Reason } from '../../../k8s/client/index.ts';

const shutdownTaint: Taint = {
  key: 'node.cloudprovider.kubernetes.io/shutdown',
  effect: 'NoSchedule',
};

export const isNodeReady = (node: Node | undefined): boolean =>
  node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ===
  true;

export const patchNode = (name: string, body: object, because: Reason): ApiWrite => ({
  verb: 'patch',
  kind: 'Node',
  key: name,
  patch: 'merge',
  body,
  because,
  accepts: [404],
});

export const deleteNode = (name: string): ApiWrite => ({
  verb: 'delete',
  kind: 'Node',
  key: name,
  because: ['the provider has no machine {}', name],
  accepts: [404],
});

/** Returns the writes that give a Node its pool's labels and the shutdown taint. */
export function nodeWrites(node: Node, machine: PoolMachine, isPoweredOff: boolean): ApiWrite[] {
  const { name, resourceVersion } = node.metadata;
  const writes: ApiWrite[] = [];
  const taints = node.spec?.taints ?? [];
  const others = taints.filter(({ key }) => key !== shutdownTaint.key);
  const hasTaint = others.length < taints.length;
  if (hasTaint ? isNodeReady(node) : isPoweredOff) {
    const spec = { taints: hasTaint ? others : [...taints, shutdownTaint] };
    const because: Reason = [
      hasTaint ? '{} is ready again' : 'the machine of {} is powered off',
      name,
    ];
    writes.push(patchNode(name, { metadata: { resourceVersion }, spec }, because));
  }
  const labels = { [poolLabel]: poolName, [poolRevisionLabel]: String(machine.revision) };
  if (Object.entries(labels).some(([key, value]) => node.metadata.labels?.[key] !== value))
    writes.push(
      patchNode(name, { metadata: { labels } }, ['{} is a machine of the node pool', name]),
    );
  return writes;
}
