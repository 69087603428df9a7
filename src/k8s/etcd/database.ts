/**
 * The state that results from the Raft log: keys, leases and members. Each member has its own copy
 * and applies the same commands in the same order. Upstream: server/etcdserver/apply.go.
 */
import { type ConfChange, type Membership, applyConfChange, withMember } from './membership.ts';
import { type EtcdAnswer, type Member, type StoreEvent, type Txn, etcdErrors } from './protocol.ts';
import { RevisionError, Store, type StoreImage } from './store.ts';

/** A command that is replicated through the Raft log. */
export type RaftCommand =
  | { readonly type: 'txn'; readonly txn: Txn }
  | { readonly type: 'compact'; readonly revision: number }
  | { readonly type: 'lease-grant'; readonly ttlSeconds: number }
  | { readonly type: 'lease-keepalive' | 'lease-revoke'; readonly lease: number }
  /** A started member announces its name and client URLs. */
  | ({ readonly type: 'publish' } & Pick<Member, 'id' | 'name' | 'clientUrls'>)
  | { readonly type: 'alarm-raise'; readonly member: string }
  | { readonly type: 'alarm-list' | 'alarm-disarm' }
  | { readonly type: 'conf-change'; readonly change: ConfChange };

/** A snapshot of a database, as plain data. */
export interface DatabaseImage {
  readonly store: StoreImage;
  readonly leases: readonly (readonly [number, number])[];
  readonly lastLease: number;
  readonly alarms: readonly string[];
  readonly membership: Membership;
}

export const errorAnswer = (message: string): EtcdAnswer => ({ type: 'error', message });

/** Runs a request, and converts a `RevisionError` into an error response. */
export function catchRevisionError(run: () => EtcdAnswer): EtcdAnswer {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof RevisionError)) throw error;
    const { message, compactRevision } = error;
    return compactRevision === 0
      ? errorAnswer(message)
      : { type: 'error', message, compactRevision };
  }
}

/** Whether the transaction puts a key, and so may need space. */
export const hasPut = ({ success }: Txn): boolean => success.some(({ op }) => op === 'put');

export class Database {
  readonly clusterId: string;
  readonly store: Store;
  /** The TTL in seconds of each granted lease. */
  readonly leases: Map<number, number>;
  membership: Membership;
  /** Members that have run out of space. Puts are rejected until the alarm is disarmed. */
  alarms: readonly string[];
  private lastLease: number;

  /** @param image provides the initial keys and leases. */
  constructor(clusterId: string, membership: Membership, image?: DatabaseImage) {
    this.clusterId = clusterId;
    this.membership = membership;
    this.store = image === undefined ? new Store() : Store.of(image.store);
    this.leases = new Map(image?.leases);
    this.lastLease = image?.lastLease ?? 0;
    this.alarms = image?.alarms ?? [];
  }

  get image(): DatabaseImage {
    const { store, leases, lastLease, alarms, membership } = this;
    return { store: store.image, leases: [...leases], lastLease, alarms, membership };
  }

  get memberList(): EtcdAnswer {
    return { type: 'members', clusterId: this.clusterId, members: this.membership.members };
  }

  /**
   * Applies a command.
   * @param publish receives the events of the changed keys.
   */
  apply(command: RaftCommand, publish: (events: readonly StoreEvent[]) => void): EtcdAnswer {
    switch (command.type) {
      case 'txn': {
        if (this.alarms.length > 0 && hasPut(command.txn)) return errorAnswer(etcdErrors.noSpace);
        const { result, events } = this.store.apply(command.txn);
        publish(events);
        return { type: 'txn', result };
      }
      case 'compact':
        this.store.compact(command.revision);
        return { type: 'compact' };
      case 'lease-grant':
        this.lastLease += 1;
        this.leases.set(this.lastLease, command.ttlSeconds);
        return { type: 'lease', lease: this.lastLease, ttlSeconds: command.ttlSeconds };
      case 'lease-keepalive':
      case 'lease-revoke': {
        const { lease } = command;
        const ttlSeconds = this.leases.get(lease);
        if (ttlSeconds === undefined) return errorAnswer(etcdErrors.leaseNotFound);
        if (command.type === 'lease-keepalive') return { type: 'lease', lease, ttlSeconds };
        this.leases.delete(lease);
        publish(this.store.revoke(lease));
        return { type: 'lease', lease, ttlSeconds: 0 };
      }
      case 'alarm-raise':
        this.alarms = [...new Set([...this.alarms, command.member])];
        return errorAnswer(etcdErrors.noSpace);
      case 'alarm-list':
      case 'alarm-disarm': {
        const { alarms } = this;
        if (command.type === 'alarm-disarm') this.alarms = [];
        return { type: 'alarms', alarms };
      }
      case 'publish': {
        const { id, name, clientUrls } = command;
        this.membership = withMember(this.membership, id, { name, clientUrls });
        return this.memberList;
      }
      case 'conf-change': {
        const next = applyConfChange(this.membership, command.change);
        if (typeof next === 'string') return errorAnswer(next);
        this.membership = next;
        return this.memberList;
      }
    }
  }
}
