/** Cluster membership and the rules for changing it. Upstream: server/etcdserver/api/membership. */
import { sha1 } from '../../lib/hashes/digests.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import type { Member, MemberChange } from './protocol.ts';
import type { Configuration } from './raft/messages.ts';
import { quorumOf } from './raft/state.ts';

export interface Membership {
  /** Sorted by ID. */
  readonly members: readonly Member[];
  /** The IDs of removed members, which can never rejoin. */
  readonly removed: readonly string[];
}

/** A membership change in the Raft log. A new member already has its ID here. */
export type ConfChange = MemberChange & { readonly member: string };

const idOf = (bytes: ArrayLike<number>): string => sha1(bytes).slice(0, 16).replace(/^0+/, '');
const padded = ({ id }: Member): string => id.padStart(16, '0');
const inOrder = (members: readonly Member[]): Member[] =>
  members.toSorted((a, b) => (padded(a) < padded(b) ? -1 : 1));

/** @param salt the cluster token for an initial member, or the time in seconds for a later one. */
export const memberId = (peerUrls: readonly string[], salt: string): string =>
  idOf(bytesOf(peerUrls.toSorted().join('') + salt));

/** Derives the cluster's permanent ID from its initial members. */
export const clusterId = (founders: readonly Member[]): string =>
  idOf((founders.map(padded).join('').match(/../g) ?? []).map((byte) => parseInt(byte, 16)));

/** Parses `a=https://…:2380,b=…` into members. */
export function initialMembers(initialCluster: string, token = 'etcd-cluster'): readonly Member[] {
  const urls = new Map<string, string[]>();
  for (const pair of initialCluster.split(',')) {
    const [name = '', url = ''] = pair.split('=');
    urls.set(name, [...(urls.get(name) ?? []), url]);
  }
  return inOrder(
    [...urls].map(([name, peerUrls]) => {
      return { id: memberId(peerUrls, token), name, peerUrls, clientUrls: [], isLearner: false };
    }),
  );
}

/** Returns `--initial-cluster` for the member that was just added at `url` and has no name yet. */
export const initialClusterOf = (members: readonly Member[], name: string, url: string): string =>
  members
    .flatMap(({ name: known, peerUrls }) =>
      peerUrls.map((each) => `${peerUrls.includes(url) ? name : known}=${each}`),
    )
    .join(',');

export const configurationOf = ({ members }: Membership): Configuration => ({
  voters: members.filter(({ isLearner }) => !isLearner).map(({ id }) => id),
  learners: members.filter(({ isLearner }) => isLearner).map(({ id }) => id),
});

/** Returns the membership with some fields of one member replaced. */
export const withMember = (
  before: Membership,
  id: string,
  fields: Partial<Member>,
): Membership => ({
  ...before,
  members: before.members.map((member) => (member.id === id ? { ...member, ...fields } : member)),
});

/** Returns the membership after a change, or an error message if the change is invalid. */
export function applyConfChange(before: Membership, change: ConfChange): Membership | string {
  const { members, removed } = before;
  const id = change.member;
  const known = members.find((member) => member.id === id);
  const others = members.filter((member) => member !== known);
  const taken = new Set(others.flatMap(({ peerUrls }) => peerUrls));
  if ('peerUrls' in change && change.peerUrls.some((url) => taken.has(url))) {
    return 'etcdserver: Peer URLs already exists';
  }
  if (change.type === 'member-add' && !removed.includes(id)) {
    const { peerUrls, isLearner } = change;
    if (known !== undefined) return 'etcdserver: member ID already exist';
    if (isLearner && members.some((member) => member.isLearner)) {
      return 'etcdserver: too many learner members in cluster';
    }
    const added = { id, name: '', peerUrls, clientUrls: [], isLearner };
    return { members: inOrder([...members, added]), removed };
  }
  if (known === undefined) return 'etcdserver: member not found';
  if (change.type === 'member-remove') return { members: others, removed: [...removed, id] };
  if (change.type === 'member-update') return withMember(before, id, { peerUrls: change.peerUrls });
  if (!known.isLearner) return 'etcdserver: can only promote a learner member';
  return withMember(before, id, { isLearner: false });
}

/** A peer is healthy once it has been connected for this long (etcdserver.HealthInterval). */
const healthyMs = 5_000;

/**
 * Returns an error message if a change would endanger the quorum (`--strict-reconfig-check`).
 *
 * @param connectedMs returns how long a member has been connected, or undefined if it is not.
 */
export function strictReconfigError(
  { members }: Membership,
  change: ConfChange,
  connectedMs: (id: string) => number | undefined,
): string | undefined {
  const tooFew = 'etcdserver: re-configuration failed due to not enough started members';
  const unhealthy = 'etcdserver: unhealthy cluster';
  const voters = members.filter(({ isLearner }) => !isLearner);
  const started = voters.filter(({ id, name }) => name !== '' && id !== change.member).length;
  const healthy = voters.filter(({ id }) => (connectedMs(id) ?? 0) >= healthyMs).length;
  if (change.type === 'member-add') {
    // Growing from one member to two is always allowed. The cluster stalls until the second starts.
    const isChecked = !change.isLearner && voters.length > 1;
    if (isChecked && started < quorumOf(voters.length + 1)) return tooFew;
    return healthy < voters.length ? unhealthy : undefined;
  }
  if (change.type !== 'member-remove' || !voters.some(({ id }) => id === change.member)) {
    return undefined;
  }
  const quorum = quorumOf(voters.length - 1);
  if (started < quorum) return tooFew;
  return connectedMs(change.member) !== undefined && healthy - 1 < quorum ? unhealthy : undefined;
}
