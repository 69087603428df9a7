/**
 * Events expire an hour after their last change, because each is written with an etcd lease. As in
 * upstream's lease manager (apiserver pkg/storage/etcd3/lease_manager.go), all Events of one minute
 * share a lease, so they may expire slightly late.
 */
import { internalError, StatusError } from '../../api/status.ts';
import type { Site, Coroutine } from '../../kernel/index.ts';
import { callEtcd } from './request-context.ts';

const reuseMs = 60_000;
/** Upstream's limit on the number of keys for one lease. */
const keysMax = 1_000;

export class EventLeases {
  private readonly site: Site;
  private readonly ttlSeconds: number;
  private lease = 0;
  private grantedAt = -Infinity;
  private keys = 0;

  constructor(site: Site, ttlSeconds: number) {
    this.site = site;
    this.ttlSeconds = ttlSeconds;
  }

  /** Returns a lease for one more key. */
  *take(): Coroutine<number> {
    this.keys += 1;
    if (this.site.now - this.grantedAt <= reuseMs && this.keys <= keysMax) return this.lease;
    const ttlSeconds = this.ttlSeconds + reuseMs / 1000;
    const { answer } = yield* callEtcd({ type: 'lease-grant', ttlSeconds });
    if (answer.type !== 'lease') throw new StatusError(internalError('not a lease'));
    this.lease = answer.lease;
    this.grantedAt = this.site.now;
    this.keys = 1;
    return this.lease;
  }
}
