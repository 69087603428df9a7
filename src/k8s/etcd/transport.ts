/**
 * Carries Raft messages between machines, on port 2380. Upstream: server/etcdserver/api/rafthttp.
 *
 * Simplified (etcd): Members use one connection in each direction for all messages.
 */
import type { Connection, ConnectionHandler } from '../../host/index.ts';
import type { MemberData } from './disk.ts';
import {
  type PeerFrame,
  type HelloResponse,
  type PeerHello,
  type LocalMember,
  Peer,
} from './peer.ts';
import type { Message } from './raft/messages.ts';

/**
 * How long to keep a connection to a peer that is not in the member list, after its last message.
 */
const unknownPeerTtlMs = 1_000;

export class Transport {
  private readonly local: LocalMember;
  private readonly data: MemberData;
  private readonly deliver: (frame: PeerFrame) => void;
  private readonly peers = new Map<string, Peer>();

  /** @param deliver receives the frames that other members of the same cluster send. */
  constructor(local: LocalMember, data: MemberData, deliver: (frame: PeerFrame) => void) {
    this.local = local;
    this.data = data;
    this.deliver = deliver;
  }

  send(message: Message): void {
    const { to, body } = message;
    const note = 'isRejected' in body && body.isRejected ? `${body.type} rejected` : body.type;
    this.peers.get(to)?.send({ type: 'raft', message }, note);
  }

  /** Reports to a follower why its proposal was rejected. */
  decline(to: string, proposal: string, why: string): void {
    this.peers.get(to)?.send({ type: 'declined', proposal, why }, '412 Precondition Failed');
  }

  /** Returns how long a member has been connected, or undefined if it is not. */
  connectedMs(id: string): number | undefined {
    if (id === this.local.id) return Infinity;
    const since = this.peers.get(id)?.activeSince;
    return since === undefined ? undefined : this.local.process.site.now - since;
  }

  /** Maintains a connection to every other member. */
  tick(): void {
    const { local, peers } = this;
    const { members } = this.data.database.membership;
    for (const { id, peerUrls } of members) {
      const url = peerUrls[0] ?? '';
      if (id === local.id || peers.get(id)?.url === url) continue;
      peers.get(id)?.close();
      peers.set(id, new Peer(local, id, url));
    }
    for (const [id, peer] of peers) {
      const isRecent = local.process.site.now - peer.lastContactAt < unknownPeerTtlMs;
      if (isRecent || members.some((member) => member.id === id)) peer.tick();
      else {
        peer.close();
        peers.delete(id);
      }
    }
  }

  /** Handles a new connection to the peer port. */
  accept(connection: Connection): ConnectionHandler {
    let caller: PeerHello | undefined;
    return {
      received: (payload) => {
        const frame = payload as PeerFrame;
        if (frame.type === 'members') return connection.send(this.data.database.memberList, '200');
        if (frame.type === 'hello') caller = frame;
        if (caller === undefined) return connection.close();
        const greeting = this.checkHello(caller);
        if (frame === caller || greeting !== 'welcome') connection.send(greeting, greeting);
        if (greeting !== 'welcome') return connection.close();
        const peer = this.peerFor(caller);
        peer.lastContactAt = this.local.process.site.now;
        if (frame === caller) peer.dial();
        else if (frame.type === 'link-heartbeat') connection.send(frame, 'link heartbeat');
        this.deliver(frame);
      },
    };
  }

  private checkHello({ cluster, from, to }: PeerHello): HelloResponse {
    const { local } = this;
    if (cluster !== local.cluster) {
      local.log.warn('rafthttp/http.go:500', 'request cluster ID mismatch', {
        'local-member-id': local.id,
        'local-member-cluster-id': local.cluster,
        'remote-peer-server-name': from,
        'remote-peer-cluster-id': cluster,
      });
      return 'cluster ID mismatch';
    }
    if (this.data.database.membership.removed.includes(from)) return 'removed';
    return to === local.id ? 'welcome' : 'to field mismatch';
  }

  /** Returns or creates the sender's peer. A lagging member may not know its leader yet. */
  private peerFor({ from, url }: PeerHello): Peer {
    let peer = this.peers.get(from);
    if (peer === undefined) this.peers.set(from, (peer = new Peer(this.local, from, url)));
    return peer;
  }
}
