/**
 * Lease timers (server/lease/lessor.go). Only the leader expires leases. A new leader restarts
 * every lease with its full TTL, because it cannot know how much time has passed.
 */
import type { Process } from '../../host/index.ts';
import type { TimerHandle } from '../../kernel/index.ts';

export class Lessor {
  private readonly process: Process;
  private readonly expired: (lease: number) => void;
  private readonly tickets = new Map<number, TimerHandle>();

  constructor(process: Process, expired: (lease: number) => void) {
    this.process = process;
    this.expired = expired;
  }

  /**
   * Starts all timers when this member becomes leader.
   * @param leases TTL in seconds, by lease.
   */
  promote(leases: ReadonlyMap<number, number>): void {
    for (const [lease, ttl] of leases) this.grant(lease, ttl);
  }

  /** Stops all timers when this member becomes a follower. */
  demote(): void {
    for (const lease of this.tickets.keys()) this.forget(lease);
  }

  /** Starts or restarts a lease's timer. */
  grant(lease: number, ttlSeconds: number): void {
    this.forget(lease);
    this.tickets.set(lease, this.process.after(ttlSeconds * 1000, { type: 'lease', id: lease }));
  }

  forget(lease: number): void {
    const ticket = this.tickets.get(lease);
    if (ticket !== undefined) this.process.cancel(ticket);
    this.tickets.delete(lease);
  }

  /** Called when a lease's timer fires. */
  onExpired(lease: number): void {
    this.tickets.delete(lease);
    this.expired(lease);
  }
}
