/**
 * Registers the Node and keeps its status up to date. Upstream: pkg/kubelet/kubelet_node_status.go.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { goQuote } from '../../lib/go/text.ts';
import type { Json } from '../../lib/json.ts';
import type { Node, NodeStatus } from '../../api/types.gen.ts';
import type { ApiClient } from '../client/api-client.ts';
import type { EventDraft } from '../client/event-recorder.ts';
import { isOk } from '../client/network-failure.ts';
import type { ApiResponse } from '../client/wire.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import { CsiNodePublisher } from './csi/csi-node.ts';
import type { CsiVolumeManager } from './csi/volume-manager.ts';
import { events } from './events.ts';
import { formatRequestError } from './request-error.ts';
import { NodeLease } from './node-lease.ts';
import {
  newNode,
  nodeIpProblem,
  type NodeStatusInputs,
  nodeStatus,
  statusSources,
} from './node-status.ts';
import { responseErrorMessage } from './object-reader.ts';

interface ReporterContext extends NodeContext {
  readonly nodeStatusInputs: NodeStatusInputs;
  readonly watchedNode: Node | undefined;
  readonly csi: CsiVolumeManager | undefined;
  /** Writes an Event about the node. */
  recordNodeEvent(draft: EventDraft): void;
  /** Called once the Node is registered. */
  nodeRegistered(): void;
}

export class NodeStatusReporter {
  /** The Node from the last response. */
  node: Node | undefined;
  private readonly kubelet: ReporterContext;
  private readonly client: ApiClient;
  private readonly path: string;
  private readonly csiNode: CsiNodePublisher;
  private lease: NodeLease | undefined;
  private lastReportAt = -Infinity;
  private retryMs = 100;
  private isUpdating = false;
  private pressures: readonly string[] = [];
  /** The sources of the latest status, if there was nothing to report or to log. */
  private unchangedSources: readonly unknown[] = [];
  private wasReady: boolean | undefined;

  constructor(kubelet: ReporterContext, client: ApiClient) {
    this.kubelet = kubelet;
    this.client = client;
    this.csiNode = new CsiNodePublisher(kubelet.machine, client);
    this.path = `/api/v1/nodes/${kubelet.config.nodeName}`;
  }

  start(): void {
    this.register();
    this.lease = new NodeLease(this.kubelet, this.client, () => this.kubelet.watchedNode);
  }

  stop(): void {
    this.lease?.stop();
    this.csiNode.stop();
  }

  /** Reports the status at once if it has changed. */
  refresh(): void {
    if (this.node !== undefined) this.reportStatus();
  }

  private register(): void {
    const { kubelet } = this;
    const body = newNode(kubelet.nodeStatusInputs) as unknown as Json;
    this.client.request(
      { method: 'POST', path: '/api/v1/nodes', body, because: ['the kubelet started'] },
      (response) => {
        if (isOk(response)) return this.registered(response);
        if (response.status === 409) {
          this.client.request({ method: 'GET', path: this.path }, (existing) => {
            if (isOk(existing)) this.registered(existing);
            else this.retry(responseErrorMessage(existing));
          });
          return;
        }
        this.retry(responseErrorMessage(response));
      },
    );
  }

  /** Upstream: 100 ms, doubled up to 7 s. */
  private retry(error: string): void {
    const { config } = this.kubelet;
    const { ip, port } = config.server ?? { ip: '', port: 0 };
    const url = `Post "https://${ip}:${port}/api/v1/nodes": ${error}`;
    this.kubelet.log(
      'E',
      'kubelet_node_status.go:107',
      `"Unable to register node with API server" err=${goQuote(url)} node="${config.nodeName}"`,
    );
    this.kubelet.timers.after(this.retryMs, 'register node', () => this.register());
    this.retryMs = Math.min(this.retryMs * 2, 7_000);
  }

  private registered(response: ApiResponse): void {
    this.node = response.body as unknown as Node;
    const { kubelet } = this;
    kubelet.log(
      'I',
      'kubelet_node_status.go:78',
      `"Successfully registered node" node="${kubelet.config.nodeName}"`,
    );
    kubelet.recordNodeEvent(events.starting());
    kubelet.recordNodeEvent(events.node('NodeHasSufficientMemory', kubelet.config.nodeName));
    kubelet.recordNodeEvent(events.node('NodeHasNoDiskPressure', kubelet.config.nodeName));
    kubelet.recordNodeEvent(events.node('NodeHasSufficientPID', kubelet.config.nodeName));
    kubelet.recordNodeEvent(events.allocatable());
    const { bootID } = this.node.status?.nodeInfo ?? {};
    const now = nodeStatus(kubelet.nodeStatusInputs, this.node.status);
    if (bootID !== undefined && bootID !== now.nodeInfo?.bootID) {
      kubelet.recordNodeEvent(events.rebooted(kubelet.config.nodeName, now.nodeInfo?.bootID ?? ''));
    }
    this.wasReady = readyOf(this.node.status);
    this.csiNode.start(this.node);
    kubelet.nodeRegistered();
    this.reportStatus();
    this.tickLater();
  }

  private tickLater(): void {
    this.kubelet.timers.after(this.kubelet.config.nodeStatusUpdateMs, 'node status', () =>
      this.tick(),
    );
  }

  /** Reads the Node first, as upstream does: the control plane may have marked it unreachable. */
  private tick(): void {
    this.tickLater();
    if (!this.isUpdating) this.update(1);
  }

  private update(attempt: number): void {
    this.isUpdating = true;
    // Only the first attempt may be served from the API server's cache.
    const query = attempt === 1 ? { resourceVersion: '0' } : {};
    this.client.request({ method: 'GET', path: this.path, query }, (response) => {
      this.isUpdating = false;
      if (isOk(response)) {
        this.node = response.body as unknown as Node;
        this.csiNode.publish();
        return this.reportStatus();
      }
      const { kubelet } = this;
      const problem = formatRequestError(
        kubelet,
        'Get',
        this.path,
        response,
        attempt === 1 ? 'resourceVersion=0&' : '',
      );
      const error = goQuote(`error getting node "${kubelet.config.nodeName}": ${problem}`);
      const retrying = `"Error updating node status, will retry" err=${error}`;
      kubelet.log('E', 'kubelet_node_status.go:548', retrying);
      if (attempt < timing.nodeStatusUpdateRetry) return this.update(attempt + 1);
      const over = '"Unable to update node status" err="update node status exceeds retry count"';
      kubelet.log('E', 'kubelet_node_status.go:535', over);
    });
  }

  /** Reports changes at once, and an unchanged status every five minutes. */
  private reportStatus(): void {
    const { kubelet } = this;
    const { now } = kubelet.machine.site;
    const old = this.node?.status;
    const isDue = now - this.lastReportAt >= kubelet.config.nodeStatusReportMs;
    const sources = statusSources(kubelet.nodeStatusInputs, old);
    const inUse = kubelet.csi?.volumesInUse;
    const hasNewUse = inUse !== undefined && !isSameList(inUse, old?.volumesInUse ?? []);
    if (inUse !== undefined && !hasNewUse) kubelet.csi?.onReported(inUse);
    if (!isDue && !hasNewUse && isSameList(sources, this.unchangedSources)) return;
    this.unchangedSources = [];
    const status = nodeStatus(kubelet.nodeStatusInputs, old);
    this.recordReadinessChange(status);
    this.recordPressureChanges();
    const invalid = nodeIpProblem(kubelet);
    if (invalid !== undefined) {
      const error = goQuote(`failed to validate nodeIP: ${invalid}`);
      const fields = `err=${error} node="${kubelet.config.nodeName}"`;
      kubelet.log(
        'E',
        'kubelet_node_status.go:695',
        `"Failed to set some node status fields" ${fields}`,
      );
    }
    if (!isDue && !hasNewUse && !hasChanged(old, status)) {
      if (invalid === undefined) this.unchangedSources = sources;
      return;
    }
    this.lastReportAt = now;
    // A resource that is no longer advertised stays unless the patch removes it.
    const allocatable: Record<string, string | null> = { ...status.allocatable };
    for (const name in old?.allocatable) allocatable[name] ??= null;
    const volumes = hasNewUse ? { volumesInUse: inUse.length === 0 ? null : inUse } : {};
    this.client.request(
      {
        method: 'PATCH',
        path: `${this.path}/status`,
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { status: { ...status, allocatable, ...volumes } } as unknown as Json,
        because: isDue ? ['five minutes have passed'] : ['the node changed'],
      },
      (response) => {
        if (isOk(response)) this.node = response.body as unknown as Node;
        else this.lastReportAt = -Infinity;
        if (isOk(response) && hasNewUse) kubelet.csi?.onReported(inUse);
      },
    );
  }

  private recordPressureChanges(): void {
    const { kubelet } = this;
    const { pressures } = kubelet.nodeStatusInputs;
    for (const [type, begun, ended] of pressureReasons) {
      const isTrue = pressures.includes(type);
      if (isTrue !== this.pressures.includes(type))
        kubelet.recordNodeEvent(events.node(isTrue ? begun : ended, kubelet.config.nodeName));
    }
    this.pressures = pressures;
  }

  private recordReadinessChange(status: NodeStatus): void {
    const isReady = readyOf(status);
    if (isReady !== this.wasReady) {
      const reason = isReady ? 'NodeReady' : 'NodeNotReady';
      this.kubelet.recordNodeEvent(events.node(reason, this.kubelet.config.nodeName));
    }
    this.wasReady = isReady;
  }
}

const pressureReasons = [
  ['MemoryPressure', 'NodeHasInsufficientMemory', 'NodeHasSufficientMemory'],
  ['DiskPressure', 'NodeHasDiskPressure', 'NodeHasNoDiskPressure'],
] as const;

const isSameList = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item, index) => item === b[index]);

const readyOf = (status: NodeStatus | undefined): boolean =>
  status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';

/** Whether the status has changed, ignoring heartbeat times. */
function hasChanged(old: NodeStatus | undefined, status: NodeStatus): boolean {
  if (old === undefined) return true;
  for (const key of ['addresses', 'allocatable', 'capacity', 'images', 'nodeInfo'] as const) {
    if (!isDeepEqual(old[key], status[key])) return true;
  }
  return (status.conditions ?? []).some((condition) => {
    const before = old.conditions?.find(({ type }) => type === condition.type);
    return (
      before?.status !== condition.status ||
      before.reason !== condition.reason ||
      before.message !== condition.message
    );
  });
}
