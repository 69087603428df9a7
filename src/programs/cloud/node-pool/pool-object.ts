/**
 * Reads and writes the NodePool object. The provider's own record is what counts: if the object or
 * its definition is deleted or broken, the provider writes it again.
 *
 * Simplified (Nodes; note nodePoolRestored): The node pool cannot be deleted. The provider restores
 * a deleted NodePool, and keeps its machines.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import {
  type NodePool,
  type NodePoolSpec,
  type NodePoolStatus,
  nodePools,
  poolName,
} from '../../../api/node-pool.ts';
import type { ApiObject } from '../../../api/object.ts';
import { sleep } from '../../../host/index.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';
import {
  type ApiWrite,
  type EventDraft,
  EventRecorder,
  type Informer,
  isOk,
  type Reason,
  type Resource,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import {
  definitionName,
  firstSpec,
  isValidSpec,
  nodePoolDefinition,
  nodePoolWith,
} from './definition.ts';
import type { ProviderClient } from './provider-client.ts';

const definitions: Resource = {
  group: 'apiextensions.k8s.io',
  version: 'v1',
  kind: 'CustomResourceDefinition',
  plural: 'customresourcedefinitions',
  namespaced: false,
};

const because: Reason = ['the provider keeps the node pool {}', poolName];

const createDefinition: ApiWrite = {
  verb: 'create',
  kind: definitions,
  key: definitionName,
  body: nodePoolDefinition,
  because,
};

const createPool = (spec: NodePoolSpec): ApiWrite => ({
  verb: 'create',
  kind: nodePools,
  key: poolName,
  body: nodePoolWith(spec),
  because,
});

export class PoolObject {
  /** The last valid spec. */
  spec: NodePoolSpec = firstSpec;
  private readonly client: ProviderClient;
  private readonly recorder: EventRecorder;
  private readonly pools: () => readonly NodePool[];
  private readonly definitions: Informer<ApiObject>;
  /** The object that `spec` is from. */
  private pool: NodePool | undefined;
  /** The resourceVersion whose `spec.remove` has been cleared. */
  private clearedAt: string | undefined;
  /** The spec of the definition, with the API server's defaults. */
  private definitionSpec: unknown;

  constructor(client: ProviderClient) {
    const { informers, wake } = client.loop;
    this.client = client;
    this.recorder = new EventRecorder(client.api, { component: 'node-pool-controller' });
    this.pools = client.loop.watch<NodePool>(nodePools);
    this.definitions = informers.select(definitions, {
      fieldSelector: `metadata.name=${definitionName}`,
    });
    this.definitions.on({ updated: wake, deleted: wake });
  }

  private get stored(): NodePool | undefined {
    return this.pools().find(({ metadata }) => metadata.name === poolName);
  }

  /** Creates the definition and the pool. Call it before the informers start, which would back off. */
  *install(): Coroutine {
    for (const write of [createDefinition, createPool(this.spec)])
      while (![201, 409].includes((yield* this.client.write(write)).status)) yield* sleep(500);
  }

  /** Updates `spec`, and restores what is missing. */
  *read(): Coroutine {
    yield* this.keepDefinition();
    const pool = this.stored;
    if (pool !== undefined && isValidSpec(pool.spec)) {
      this.pool = pool;
      this.spec = pool.spec;
      return;
    }
    const write: ApiWrite =
      pool === undefined
        ? createPool(this.spec)
        : this.patch([{ op: 'add', path: '/spec', value: this.spec }], because, 'json');
    const response = yield* this.client.write(write);
    if (!isOk(response)) return;
    this.pool = response.body as unknown as NodePool;
    const message = "Restored the NodePool from the provider's records. No machine was changed";
    this.record({ type: 'Warning', reason: 'Restored', message });
    showNote(this.client.process, 'nodePoolRestored');
  }

  private *keepDefinition(): Coroutine {
    const found = this.definitions.store.get(definitionName) as { spec?: unknown } | undefined;
    this.definitionSpec ??= found?.spec;
    if (found === undefined) yield* this.client.write(createDefinition);
    else if (!isDeepEqual(found.spec, this.definitionSpec)) {
      const body = [{ op: 'add', path: '/spec', value: this.definitionSpec }];
      yield* this.client.write({ ...createDefinition, verb: 'patch', patch: 'json', body });
    }
  }

  /** Writes the status if it has changed, and clears `spec.remove`, which has had its effect. */
  *report(status: Required<Omit<NodePoolStatus, 'observedGeneration' | 'autoscaler'>>): Coroutine {
    if (this.pool === undefined || this.stored === undefined) return;
    const { metadata, spec, status: old } = this.pool;
    const complete = { ...status, observedGeneration: metadata.generation };
    if (spec.remove !== undefined && this.clearedAt !== metadata.resourceVersion) {
      this.clearedAt = metadata.resourceVersion;
      const { resourceVersion } = metadata;
      const body = { metadata: { resourceVersion }, spec: { remove: null } };
      const cleared = yield* this.client.write(
        this.patch(body, ['the node pool has chosen the nodes to remove']),
      );
      if (!isOk(cleared)) this.clearedAt = undefined;
    }
    if (isDeepEqual(old, { ...old, ...complete })) return;
    const count: Reason = ['{} of {} nodes of the pool are ready', status.ready, status.desired];
    yield* this.update({ ...this.patch({ status: complete }, count), subresource: 'status' });
  }

  /** Keeps the result of a write, unless it has a spec that has not been read yet. */
  private *update(write: ApiWrite): Coroutine {
    const response = yield* this.client.write(write);
    const pool = response.body as unknown as NodePool;
    if (isOk(response) && pool.metadata.generation === this.pool?.metadata.generation)
      this.pool = pool;
  }

  record(draft: EventDraft): void {
    if (this.pool !== undefined) this.recorder.record(this.pool, draft);
  }

  private patch(body: object, reason: Reason, patch: 'merge' | 'json' = 'merge'): ApiWrite {
    return { verb: 'patch', kind: nodePools, key: poolName, patch, body, because: reason };
  }
}
