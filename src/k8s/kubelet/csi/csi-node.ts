/**
 * Publishes a node's CSI drivers: in its CSINode, and in an annotation and labels of its Node.
 * Upstream: pkg/volume/csi/nodeinfomanager/nodeinfomanager.go.
 *
 * Simplified (Volumes): The CSINode of a node without drivers appears ten seconds after the node.
 */
import type { Node } from '../../../api/types.gen.ts';
import type { Machine } from '../../../host/index.ts';
import type { Json } from '../../../lib/json.ts';
import type { ApiClient } from '../../client/api-client.ts';
import { isOk } from '../../client/network-failure.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { type CsiNodePlugin, type PluginRegistry, pluginRegistryOf } from './plugins.ts';

const path = '/apis/storage.k8s.io/v1/csinodes';
const nodeIdAnnotation = 'csi.volume.kubernetes.io/nodeid';

const migratedPlugins = (): string =>
  'aws-ebs azure-disk azure-file cinder gce-pd portworx-volume vsphere-volume'
    .split(' ')
    .map((plugin) => `kubernetes.io/${plugin}`)
    .join();

const driverOf = ({ driver, nodeId, topology }: CsiNodePlugin): Json => ({
  name: driver,
  nodeID: nodeId,
  topologyKeys: Object.keys(topology).toSorted(),
});

export class CsiNodePublisher {
  private readonly client: ApiClient;
  private readonly registry: PluginRegistry;
  private node: Node | undefined;
  private isCurrent = false;
  private isWriting = false;
  private hasListedDrivers = false;

  constructor(machine: Machine, client: ApiClient) {
    this.client = client;
    this.registry = pluginRegistryOf(machine);
  }

  /** Starts to follow the plugins, once the Node is registered. */
  start(node: Node): void {
    this.node = node;
    this.hasListedDrivers = node.metadata.annotations?.[nodeIdAnnotation] !== undefined;
    this.registry.onChange = () => {
      this.isCurrent = false;
      this.publish();
    };
    if (this.registry.plugins.size > 0) this.publish();
  }

  stop(): void {
    this.registry.onChange = undefined;
  }

  /** Writes what is not yet written. After a failure, the next call tries again. */
  publish(): void {
    const { node } = this;
    if (this.isCurrent || this.isWriting || node === undefined) return;
    this.isCurrent = this.isWriting = true;
    const plugins = [...this.registry.plugins.values()];
    this.hasListedDrivers ||= plugins.length > 0;
    const finish = (isWritten: boolean): void => {
      this.isWriting = false;
      if (isWritten) this.publish();
      else this.isCurrent = false;
    };
    if (!this.hasListedDrivers) return this.writeCsiNode(node, plugins, finish);
    this.patch(`/api/v1/nodes/${node.metadata.name}`, nodePatchOf(plugins), (response) =>
      isOk(response) ? this.writeCsiNode(node, plugins, finish) : finish(false),
    );
  }

  /** The Node owns its CSINode, so the two are deleted together. */
  private writeCsiNode(
    { metadata: { name, uid } }: Node,
    plugins: readonly CsiNodePlugin[],
    done: (isWritten: boolean) => void,
  ): void {
    const body = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'CSINode',
      metadata: {
        name,
        annotations: { 'storage.alpha.kubernetes.io/migrated-plugins': migratedPlugins() },
        ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }],
      },
      spec: { drivers: plugins.map(driverOf) },
    };
    const because = ['the kubelet started'] as const;
    this.client.request({ method: 'POST', path, body, because }, (response) => {
      if (response.status !== 409) done(isOk(response));
      else if (!this.hasListedDrivers) done(true);
      else this.patch(`${path}/${name}`, body, (patched) => done(isOk(patched)));
    });
  }

  private patch(at: string, body: Json, done: (response: ApiResponse) => void): void {
    const headers = { 'content-type': 'application/merge-patch+json' };
    this.client.request(
      { method: 'PATCH', path: at, headers, body, because: ['the node changed'] },
      done,
    );
  }
}

function nodePatchOf(plugins: readonly CsiNodePlugin[]): Json {
  const ids = Object.fromEntries(plugins.map(({ driver, nodeId }) => [driver, nodeId]));
  return {
    metadata: {
      annotations: { [nodeIdAnnotation]: plugins.length === 0 ? null : JSON.stringify(ids) },
      labels: Object.fromEntries(plugins.flatMap(({ topology }) => Object.entries(topology))),
    },
  };
}
