/**
 * The connection to another member's peer port, which is redialled whenever it is lost. Messages
 * that cannot be sent are dropped, as Raft allows. Upstream:
 * server/etcdserver/api/rafthttp/peer.go.
 */
import type { CloseReason, Connection, ConnectionHandler, Process } from '../../host/index.ts';
import type { Logger } from './logger.ts';
import type { Message } from './raft/messages.ts';
import { dialError, peerEndpoint } from './urls.ts';

/** The first message on a peer connection, which identifies the sender. */
export interface PeerHello {
  readonly type: 'hello';
  readonly cluster: string;
  readonly from: string;
  readonly to: string;
  readonly url: string;
}

/** A message to a peer port. */
export type PeerFrame =
  | PeerHello
  | { readonly type: 'raft'; readonly message: Message }
  /** The leader rejects a proposal that a follower forwarded. */
  | { readonly type: 'declined'; readonly proposal: string; readonly why: string }
  /** Echoed back, to show that the connection is alive. */
  | { readonly type: 'link-heartbeat' }
  /** A member without data requests the member list. */
  | { readonly type: 'members' };

/** The response to a `PeerHello`. */
export type HelloResponse = 'welcome' | 'removed' | 'cluster ID mismatch' | 'to field mismatch';

/** The member on this side. */
export interface LocalMember {
  readonly process: Process;
  readonly log: Logger;
  readonly id: string;
  readonly cluster: string;
  readonly url: string;
  /** Called when a peer reports that this member was removed from the cluster. */
  onRemoved(): void;
}

/** A connection is closed after this long without a message (ConnReadTimeout). */
const readTimeoutMs = 5_000;
const dialTimeoutMs = 2_000;
const redialMs = 1_000;

export class Peer implements ConnectionHandler {
  readonly url: string;
  /** The time at which the peer became reachable; undefined while it is not. */
  activeSince: number | undefined;
  /** The last time at which the peer contacted this member. */
  lastContactAt: number;
  private readonly local: LocalMember;
  private readonly id: string;
  private connection: Connection | undefined;
  private askedAt = 0;
  private answeredAt = 0;
  private dialledAt = 0;
  private warnedAt = -Infinity;

  constructor(local: LocalMember, id: string, url: string) {
    this.local = local;
    this.id = id;
    this.url = url;
    this.lastContactAt = this.now;
    this.dial();
  }

  send(frame: PeerFrame, note: string): void {
    if (this.activeSince === undefined) return;
    this.connection?.send(frame, note);
  }

  /** Redials, times out or sends a link heartbeat, as needed. */
  tick(): void {
    const { now } = this;
    if (this.connection === undefined) {
      if (now - this.dialledAt >= redialMs) this.dial();
    } else if (now - Math.max(this.answeredAt, this.dialledAt) >= readTimeoutMs)
      this.closed('timeout');
    else if (now - this.askedAt >= readTimeoutMs / 3) {
      this.askedAt = now;
      this.send({ type: 'link-heartbeat' }, 'link heartbeat');
    }
  }

  /** Connects, unless already connected or connecting. */
  dial(): void {
    if (this.connection !== undefined) return;
    const { process, cluster, id, url } = this.local;
    const endpoint = peerEndpoint(process, this.url);
    this.dialledAt = this.now;
    if (endpoint === undefined) return this.closed(undefined);
    const options = { detail: 'brief', timeoutMs: dialTimeoutMs } as const;
    const hello: PeerHello = { type: 'hello', cluster, from: id, to: this.id, url };
    this.connection = process.net.connect(process, endpoint, this, options);
    this.connection.send(hello, 'GET /raft/stream');
  }

  received(payload: unknown): void {
    this.answeredAt = this.now;
    if ((payload as PeerFrame).type === 'link-heartbeat') return;
    const greeting = typeof payload === 'string' ? (payload as HelloResponse) : 'EOF';
    if (greeting === 'removed') return this.local.onRemoved();
    if (greeting !== 'welcome') return this.deactivate(greeting);
    const { log } = this.local;
    this.activeSince = this.now;
    log.info('rafthttp/peer_status.go:53', 'peer became active', { 'peer-id': this.id });
    const established = 'established TCP streaming connection with remote peer';
    log.info('rafthttp/stream.go:412', established, this.stream);
  }

  closed(reason: CloseReason | undefined): void {
    this.deactivate(dialError(this.url, reason));
  }

  close(): void {
    this.connection?.close();
    this.connection = undefined;
    this.activeSince = undefined;
  }

  private deactivate(error: string): void {
    const { log } = this.local;
    if (this.activeSince !== undefined) {
      const lost = 'lost TCP streaming connection with remote peer';
      log.warn('rafthttp/stream.go:421', lost, { ...this.stream, error });
      log.warn('rafthttp/peer_status.go:66', 'peer became inactive (message send to peer failed)', {
        'peer-id': this.id,
        error: `failed to read ${this.id} on stream Message (${error})`,
      });
    } else if (this.now - this.warnedAt >= readTimeoutMs) {
      this.warnedAt = this.now;
      log.warn('rafthttp/probing_status.go:68', 'prober detected unhealthy status', {
        'round-tripper-name': 'ROUND_TRIPPER_RAFT_MESSAGE',
        'remote-peer-id': this.id,
        rtt: '0s',
        error,
      });
    }
    this.close();
  }

  private get stream(): object {
    return {
      'stream-reader-type': 'stream Message',
      'local-member-id': this.local.id,
      'remote-peer-id': this.id,
    };
  }

  private get now(): number {
    return this.local.process.site.now;
  }
}
