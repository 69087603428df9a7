/** A leader's data about the other members, and the states of replication to them. */

export interface Peer {
  readonly id: string;
  isVoter: boolean;
  state: PeerState;
  /** The last index that the peer has confirmed. */
  confirmed: number;
  /** The index after which the next entries for the peer start. */
  assumed: number;
  /** The highest round of heartbeats that the peer has answered. */
  echoed: number;
  /** The number of its replies since the last quorum check. Joining counts as one. */
  replies: number;
}

/**
 * While a leader is unsure where a peer's log ends, it sends one probe and waits for the reply.
 * Once it knows, it streams entries without waiting. A `…Due` state lasts until the reconciler runs.
 */
type PeerState = 'unsure' | 'probeDue' | 'waiting' | 'streaming' | 'streamDue';

type Transition = Readonly<Partial<Record<PeerState, PeerState>>>;

/** The next state of a peer, by event and current state. A state that is not listed stays. */
export const transitions = {
  /** The leader's last index or commit index rose. */
  logAdvanced: { unsure: 'probeDue', streaming: 'streamDue' },
  foundBehind: { unsure: 'probeDue', waiting: 'probeDue', streaming: 'streamDue' },
  foundUpToDate: { waiting: 'unsure' },
  rejected: { unsure: 'probeDue', waiting: 'probeDue', streaming: 'probeDue' },
  confirmed: { unsure: 'streamDue', waiting: 'streamDue' },
  neededForHandover: { unsure: 'probeDue', streaming: 'streamDue' },
  entriesSent: { probeDue: 'waiting', streamDue: 'streaming' },
  snapshotWanted: { probeDue: 'waiting', streamDue: 'waiting' },
} as const satisfies Record<string, Transition>;

export function applyTransition(peer: Peer, transition: Transition): void {
  peer.state = transition[peer.state] ?? peer.state;
}
