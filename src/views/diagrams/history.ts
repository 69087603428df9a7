/**
 * Keeps the recent trace entries that diagrams are drawn from. It runs from the first entry on,
 * so it only stores them.
 */
import type { ApiObject } from '../../api/object.ts';
import type { ImageBuildReport } from '../../host/runtime/build-report.ts';
import type { ImageTransferReport } from '../../host/runtime/image-transfer.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';

/** A list is cut to this length when it reaches twice as many entries. */
const keptEntries = 120;

export class DiagramHistory {
  /** The writes of each existing ConfigMap, by uid, oldest first. */
  readonly byObject = new Map<string, TraceEntry[]>();
  /** The reports on users' API requests, oldest first, each with the roles and bindings of its time. */
  readonly apiReports: (TraceEntry & { readonly rbac: ClusterState })[] = [];
  /** The reports on builds and pushes, oldest first. */
  readonly imageReports: (ImageBuildReport | ImageTransferReport)[] = [];
  /** The copy of each cluster's roles and bindings, until one of them changes. */
  private readonly rbac = new Map<ClusterState, ClusterState>();

  take(entry: TraceEntry, cluster: ClusterState): void {
    const { type, object, verb } = entry.record;
    if (type === 'api-report') {
      const rbac = this.rbac.get(cluster) ?? cluster.copyOf(/Role/);
      this.rbac.set(cluster, rbac);
      if (this.apiReports.push({ ...entry, rbac }) > 2 * keptEntries) this.apiReports.shift();
    }
    if (
      type === 'image-build' ||
      (type === 'image-transfer' && entry.record['direction'] === 'push')
    ) {
      const report = entry.record as unknown as ImageBuildReport | ImageTransferReport;
      if (this.imageReports.push(report) > 2 * keptEntries) this.imageReports.shift();
    }
    if (type !== 'write') return;
    const { kind, metadata } = object as ApiObject;
    if (kind.includes('Role')) this.rbac.clear();
    if (kind !== 'ConfigMap') return;
    if (verb === 'delete') this.byObject.delete(metadata.uid);
    else this.add(metadata.uid, entry);
  }

  private add(uid: string, entry: TraceEntry): void {
    const entries = this.byObject.get(uid) ?? [];
    this.byObject.set(uid, entries);
    if (entries.push(entry) === 2 * keptEntries) entries.splice(0, keptEntries);
  }
}
