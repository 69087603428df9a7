/** Derives the state of the etcd cluster from the status of each member. */
import type { MachineView, RaftView } from '../../worker/protocol.ts';
import type { Status } from './shapes.ts';
import type { OverlayMessages } from './messages.ts';

export interface EtcdMember {
  /** Its machine's name, or its address if there is no such machine. */
  readonly name: string;
  readonly role: RaftView['role'] | 'down';
  /** Whether it is running and its cable is connected. */
  readonly isReachable: boolean;
  /** Absent until it has started. */
  readonly raft: RaftView | undefined;
}

export interface Quorum {
  readonly members: readonly EtcdMember[];
  readonly voters: number;
  /** The number of reachable voters, and the number needed for a quorum. */
  readonly up: number;
  readonly needed: number;
}

/** Returns the membership according to the most advanced member. Undefined for a single etcd. */
export function quorumOf(machines: readonly MachineView[]): Quorum | undefined {
  const runs = ({ components }: MachineView) =>
    components.some(({ name, isRunning }) => name === 'etcd' && isRunning);
  const newestOf = (some: readonly MachineView[]) =>
    some
      .flatMap(({ raft }) => (raft?.voters.length ? [raft] : []))
      .sort((a, b) => b.commitIndex - a.commitIndex)[0];
  const newest = newestOf(machines.filter(runs)) ?? newestOf(machines);
  if (newest === undefined) return undefined;
  const memberOf = ({ id, ip }: RaftView['voters'][number]): EtcdMember => {
    const machine = machines.find((each) => each.ip === ip);
    const raft = machine?.raft?.member === id ? machine.raft : undefined;
    const role = machine && raft && runs(machine) ? raft.role : 'down';
    return {
      name: machine?.name ?? ip,
      role,
      raft,
      isReachable: role !== 'down' && !machine?.isCableCut,
    };
  };
  const voters = newest.voters.map(memberOf);
  return {
    members: [...voters, ...newest.learners.map(memberOf)].sort((a, b) =>
      a.name < b.name ? -1 : 1,
    ),
    voters: voters.length,
    up: voters.filter(({ isReachable }) => isReachable).length,
    needed: Math.floor(voters.length / 2) + 1,
  };
}

/** Returns whether etcd can accept writes, as a status and as texts, longest first. */
export function quorumStatus(
  { members, up, voters, needed }: Quorum,
  messages: OverlayMessages,
): { readonly status: Status; readonly variants: readonly string[] } {
  const variants = messages.quorum(up, voters, needed);
  if (up < needed) return { status: 'bad', variants };
  const isLed = members.some(({ role, isReachable }) => role === 'leader' && isReachable);
  if (isLed) return { status: 'good', variants };
  return {
    status: 'warn',
    variants: [
      ...variants.map((variant) => `${variant} · ${messages.noLeader}`),
      messages.noLeader,
    ],
  };
}

/** Returns the CSS class for a role's colour. */
export const roleClass = (role: EtcdMember['role']): string =>
  ({
    leader: 'good',
    candidate: 'warn',
    'pre-candidate': 'warn',
    down: 'bad',
    follower: 'soft',
    learner: 'soft',
  })[role];
