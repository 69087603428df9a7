/**
 * Every five minutes, compacts etcd up to the revision of five minutes ago. Follows apiserver
 * pkg/storage/etcd3/compact.go.
 */
import type { Site, TimerHandle } from '../../kernel/index.ts';
import type { EtcdClient } from './etcd-client.ts';

const intervalMs = 300_000;

export class Compactor {
  private readonly site: Site;
  private readonly etcd: EtcdClient;
  private readonly address: number;
  private timer: TimerHandle;
  private revision = 0;

  constructor(site: Site, etcd: EtcdClient) {
    this.site = site;
    this.etcd = etcd;
    this.address = site.register(this);
    this.timer = site.after(intervalMs, this.address, { type: 'compact' });
  }

  stop(): void {
    this.site.cancel(this.timer);
    this.site.unregister(this.address);
  }

  /** Called by the kernel only. */
  receive(): void {
    const { etcd } = this;
    // Compact to the previous interval's revision. Another API server may already have done so.
    if (this.revision > 0 && etcd.isConnected) {
      etcd.request({ type: 'compact', revision: this.revision }, () => undefined);
    }
    this.revision = etcd.revision;
    this.timer = this.site.after(intervalMs, this.address, { type: 'compact' });
  }
}
