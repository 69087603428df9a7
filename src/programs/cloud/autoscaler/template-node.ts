/** Describes a node that does not exist yet: what a new machine of a zone will register, and run. */
import { poolLabel, poolName, poolRevisionLabel } from '../../../api/node-pool.ts';
import type { Node, Pod } from '../../../api/types.gen.ts';
import { zoneLabel } from '../../../host/fleet/fleet.ts';
import type { ReconcileView } from '../../../k8s/client/index.ts';
import { daemonPod, eligibilityOf } from '../../../k8s/controllers/daemonset/daemon-pod.ts';

/** Returns a zone's next Node. It has no label or taint that someone gave to a present node. */
export const templateNode = (name: string, zone: string, revision: number): Node =>
  ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': name,
        'kubernetes.io/os': 'linux',
        'topology.kubernetes.io/region': 'region-1',
        [zoneLabel]: zone,
        [poolLabel]: poolName,
        [poolRevisionLabel]: String(revision),
      },
    },
    spec: {},
    status: {
      allocatable: {
        cpu: '2',
        'ephemeral-storage': '37301790412',
        'hugepages-1Gi': '0',
        'hugepages-2Mi': '0',
        memory: '3911548Ki',
        pods: '110',
      },
    },
  }) as unknown as Node;

/** Returns the Pods that the DaemonSets would create for a node. */
export const daemonPodsFor = (node: Node, view: ReconcileView): Pod[] =>
  view
    .of('DaemonSet')
    .list()
    .filter((set) => eligibilityOf(set, node) === 'wanted')
    .map((set) => {
      const pod = daemonPod(set, node.metadata.name, '') as Pod;
      const { name, namespace } = set.metadata;
      const metadata = { ...pod.metadata, name: `${name}-${node.metadata.name}`, namespace };
      return { ...pod, metadata } as Pod;
    });
