/**
 * Creates the node's CSINode, which lists its CSI drivers. Upstream:
 * pkg/volume/csi/nodeinfomanager/nodeinfomanager.go.
 *
 * Simplified (Volumes): A node's CSINode appears ten seconds after the node, and never lists a driver.
 */
import type { Node } from '../../api/types.gen.ts';
import type { ApiClient } from '../client/api-client.ts';
import { isOk } from '../client/network-failure.ts';

const path = '/apis/storage.k8s.io/v1/csinodes';

const migratedPlugins = (): string =>
  'aws-ebs azure-disk azure-file cinder gce-pd portworx-volume vsphere-volume'
    .split(' ')
    .map((plugin) => `kubernetes.io/${plugin}`)
    .join();

/** Creates the CSINode unless it exists. The Node owns it, so the two are deleted together. */
export function ensureCsiNode(
  client: ApiClient,
  node: Node,
  done: (exists: boolean) => void,
): void {
  const { name, uid } = node.metadata;
  const body = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSINode',
    metadata: {
      name,
      annotations: { 'storage.alpha.kubernetes.io/migrated-plugins': migratedPlugins() },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }],
    },
    spec: { drivers: [] },
  };
  client.request({ method: 'POST', path, body, because: ['the kubelet started'] }, (response) =>
    done(isOk(response) || response.status === 409),
  );
}
